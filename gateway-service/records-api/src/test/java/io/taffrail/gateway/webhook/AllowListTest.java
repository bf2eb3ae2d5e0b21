package io.taffrail.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.webhook.AllowList.BlockedAddress;
import io.taffrail.gateway.webhook.AllowList.Resolver;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing here opens a socket or uses a name server. */
class AllowListTest {

    private static final String PUBLIC = "203.0.113.7";

    private static Resolver resolvingTo(String... addresses) {
        return _ -> Stream.of(addresses).map(InetAddress::ofLiteral).toList();
    }

    private static String rejection(String entries, String url, String... addresses) {
        return new AllowList(List.of(entries.split(" ")))
                .violation(AllowList.parse(url), resolvingTo(addresses));
    }

    @Test
    void anEmptyListRejectsEveryUrlWithoutResolvingIt() {
        Resolver unused =
                host -> {
                    throw new AssertionError("resolved " + host);
                };

        assertThat(
                        new AllowList(List.of())
                                .violation(AllowList.parse("https://example.com/T0KEN"), unused))
                .contains("https://example.com ", "taffrail.gateway.webhook-targets")
                .doesNotContain("T0KEN");
    }

    @ParameterizedTest
    @CsvSource({
        "https://a.example, https://a.example/x?y=1, true",
        "https://A.example/, https://a.EXAMPLE:443, true",
        "https://a.example, http://a.example:443, false",
        "https://a.example, https://a.example:8443, false",
        "https://a.example, https://b.a.example, false",
        "https://a.example, https://a.example.b.example, false",
        "https://*.a.example, https://c.b.a.example, true",
        "https://*.a.example, https://a.example, false",
        "https://*.a.example, https://ba.example, false",
        "https://*, https://b.example, true",
        "http://a_b:81, http://A_b:81/x, true",
        "http://a_b:81, http://a_b, false",
        "https://*, https://b.example:22, false",
        "http://a.example:*, http://a.example:3000, true",
        "203.0.113.0/24, http://203.0.113.7, false",
    })
    void anOriginMustMatchInSchemeHostAndPort(String entry, String url, boolean isAllowed) {
        assertThat(rejection(entry, url, PUBLIC) == null).isEqualTo(isAllowed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.0.0.0",
                "10.1.2.3",
                "100.64.0.1",
                "127.0.0.1",
                "169.254.1.1",
                "172.31.255.255",
                "192.168.0.1",
                "224.0.0.1",
                "255.255.255.255",
                "::",
                "::1",
                "fe80::1",
                "fe80::1%1",
                "fd00::1",
                "ff02::1",
                "::ffff:10.1.2.3",
                "::10.1.2.3",
                "64:ff9b::a01:203",
                "2002:a01:203::1",
                "2001::1"
            })
    void oneInternalAddressBlocksAnAllowedHost(String address) {
        assertThat(rejection("https://*", "https://a.example", PUBLIC, address))
                .contains("internal address", AllowList.SETTING);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {PUBLIC, "172.32.0.1", "100.128.0.1", "2001:db8::1", "64:ff9b::cb00:7107"})
    void publicAddressesNeedNoRange(String address) {
        assertThat(rejection("https://*", "https://a.example", address)).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "http://billing 10.20.0.0/16, http://billing, 10.20.3.4, true",
        "http://billing 10.20.0.0/16, http://billing, 10.21.3.4, false",
        "http://billing fd00::/8, http://billing, fd00::7, true",
        "http://10.1.2.3:81, http://10.1.2.3:81, 10.1.2.3, true",
        "http://[::1]:81, http://[::1]:81, ::1, true",
        "http://localhost:3000, http://localhost:3000, 127.0.0.1, true",
        "http://localhost:3000, http://localhost:3000, 10.1.2.3, false",
        "http://localhost:3000 http://*, http://localhost, 127.0.0.1, false",
        "http://*, http://10.1.2.3, 10.1.2.3, false",
    })
    void anInternalAddressNeedsARangeOrAnEntryThatNamesIt(
            String entries, String url, String address, boolean isAllowed) {
        assertThat(rejection(entries, url, address) == null).isEqualTo(isAllowed);
    }

    @Test
    void eachConnectionChecksTheAddressesThatTheNameHasThen() throws UnknownHostException {
        var list = new AllowList(List.of("https://a.example"));
        var responses = List.of(PUBLIC, "10.1.2.3").iterator();
        Resolver changing = _ -> List.of(InetAddress.ofLiteral(responses.next()));

        assertThat(list.addresses("a.example", 443, changing))
                .containsExactly(InetAddress.ofLiteral(PUBLIC));
        assertThatThrownBy(() -> list.addresses("a.example", 443, changing))
                .isInstanceOf(BlockedAddress.class);
    }

    @Test
    void aHostNeedNotExistYet() {
        Resolver unknown =
                host -> {
                    throw new UnknownHostException(host);
                };

        assertThat(
                        new AllowList(List.of("https://*"))
                                .violation(AllowList.parse("https://a.example"), unknown))
                .isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*",
                "a.example",
                "10.1.2.3",
                "10.0.0.0/33",
                "ftp://a",
                "https://a/b",
                "https://a*",
                "http://a:65536"
            })
    void anInvalidEntryIsNamed(String entry) {
        assertThatThrownBy(() -> new AllowList(List.of(entry)))
                .hasMessageContainingAll(AllowList.SETTING, entry);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/T0KEN",
                "file:///T0KEN",
                "http://T0KEN@a_b",
                "http://a_b:70000/T0KEN",
                "https://T0KEN@a.example",
                "https://a.example/#T0KEN",
                "https://a.example/T0KEN\r\nX: 1",
                "https://a.example:0/T0KEN",
                "https://a.example:70000/T0KEN"
            })
    void anInvalidUrlIsRejectedWithoutBeingRepeated(String url) {
        assertThatThrownBy(() -> AllowList.parse(url))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("T0KEN");
    }
}
