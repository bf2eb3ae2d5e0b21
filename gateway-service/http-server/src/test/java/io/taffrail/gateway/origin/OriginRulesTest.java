package io.taffrail.gateway.origin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OriginRulesTest {

    private static final int PORT = 8080;
    private static final String APP = "https://app.example.com";

    private final OriginRules local =
            new OriginRules(AllowedOrigins.of(List.of(APP + "/")), true, "log.example.org");
    private final OriginRules open = new OriginRules(AllowedOrigins.of(List.of()), false, null);

    @Test
    void nonBrowserClientsAreAccepted() {
        assertThat(local.decide(change(null, "localhost:8080"))).isEqualTo(OriginDecision.WELCOME);
        // The form in which webhook senders identify themselves.
        assertThat(local.decide(change("events.example.com", "localhost:8080")))
                .isEqualTo(OriginDecision.WELCOME);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://page.example",
                "http://localhost:3000",
                "https://localhost",
                "http://localhost.page.example:8080",
                "http://app.example.com",
                "null",
                "file://"
            })
    void aCrossOriginPageCannotMakeChanges(String origin) {
        assertThat(local.decide(change(origin, "localhost:8080")))
                .isEqualTo(OriginDecision.REJECTED);
        assertThat(open.decide(change(origin, "localhost:8080")))
                .isEqualTo(OriginDecision.REJECTED);
    }

    @Test
    void aSameOriginPageMayMakeChanges() {
        assertThat(local.decide(change("http://localhost:8080", "localhost:8080")))
                .isEqualTo(OriginDecision.WELCOME);
        assertThat(local.decide(change("http://[::1]:8080", "[::1]:8080")))
                .isEqualTo(OriginDecision.WELCOME);
        assertThat(open.decide(change("http://gateway_1:8080", "Gateway_1:8080")))
                .isEqualTo(OriginDecision.WELCOME);
        assertThat(open.decide(change("https://log.example.net", "log.example.net")))
                .isEqualTo(OriginDecision.WELCOME);
    }

    @Test
    void anAllowedOriginGetsCorsHeaders() {
        assertThat(local.decide(change(APP, "localhost:8080"))).isEqualTo(OriginDecision.ALLOWED);
        assertThat(local.decide(change(APP + ":443", "localhost:8080")))
                .isEqualTo(OriginDecision.ALLOWED);
    }

    @Test
    void theAddressThatAProxyReportsIsTheSameOrigin() {
        Authority told = Authority.parse("kafka.example.net");
        Authority own = Authority.parse("127.0.0.1:8080");
        assertThat(
                        local.decide(
                                new RequestOrigin(
                                        "https://kafka.example.net", null, own, told, true, true)))
                .isEqualTo(OriginDecision.WELCOME);
        assertThat(
                        local.decide(
                                new RequestOrigin(
                                        "https://page.example", null, own, told, true, true)))
                .isEqualTo(OriginDecision.REJECTED);
    }

    @Test
    void secFetchSiteSameOriginNeedsNoProxyHeader() {
        Authority own = Authority.parse("127.0.0.1:8080");
        String page = "https://kafka.example.net";
        assertThat(local.decide(new RequestOrigin(page, "same-origin", own, null, false, true)))
                .isEqualTo(OriginDecision.WELCOME);
        assertThat(local.decide(new RequestOrigin(null, "cross-site", own, null, false, true)))
                .isEqualTo(OriginDecision.REJECTED);
        assertThat(local.decide(new RequestOrigin(null, "none", own, null, false, true)))
                .isEqualTo(OriginDecision.WELCOME);
    }

    @Test
    void crossOriginReadsAreLeftToTheBrowser() {
        Authority own = Authority.parse("localhost:8080");
        assertThat(
                        local.decide(
                                new RequestOrigin(
                                        "http://page.example", null, own, null, false, false)))
                .isEqualTo(OriginDecision.UNREADABLE);
    }

    @Test
    void aRebindingHostNameIsNotTrusted() {
        assertThat(isStrange(local, "page.example:8080")).isTrue();
        assertThat(isStrange(local, "page.example..:8080")).isTrue();
        assertThat(local.decide(change("http://page.example", "page.example")))
                .isEqualTo(OriginDecision.REJECTED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost:8080",
                "127.0.0.1:8080",
                "[::1]:8080",
                "192.168.1.5:8080",
                "gateway-1:8080",
                "host.docker.internal:8080",
                "taffrail.default.svc.cluster.local:8080",
                "log.example.org:8080",
                "app.example.com:8080",
                "kafka.example.net"
            })
    void commonLocalHostNamesAreTrusted(String host) {
        assertThat(isStrange(local, host)).isFalse();
        assertThat(isStrange(open, "page.example:8080")).isFalse();
    }

    @Test
    void anInvalidOriginInTheSettingIsRejected() {
        assertThatThrownBy(() -> AllowedOrigins.of(List.of("app.example.com")))
                .hasMessageContaining("taffrail.gateway.allowed-origins app.example.com")
                .hasMessageContaining("https://app.example.com");
        assertThatThrownBy(() -> AllowedOrigins.of(List.of(APP + "/page")))
                .hasMessageContaining("without a path");
    }

    private static boolean isStrange(OriginRules rules, String host) {
        return rules.mayBeRebinding(Authority.parse(host), PORT);
    }

    private static RequestOrigin change(@Nullable String origin, String host) {
        return new RequestOrigin(origin, null, Authority.parse(host), null, false, true);
    }
}
