package io.taffrail.kernel.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ListenerSettingsTest {

    @Test
    void aNodeUsesPlaintextByDefault() {
        var settings = ListenerSettings.NONE;
        assertThat(settings.interBrokerListener()).isEqualTo("KAFKA");
        assertThat(settings.protocol("KAFKA")).isEqualTo(ListenerProtocol.PLAINTEXT);
        assertThat(settings.protocol(settings.controllerListener()))
                .isEqualTo(ListenerProtocol.PLAINTEXT);
    }

    @Test
    void aListenerIsNamedLikeItsProtocolOrHasAnEntryInTheMap() {
        var settings =
                new ListenerSettings(
                        Map.of("listener.security.protocol.map", "clients:sasl_ssl, KAFKA:SSL"));
        assertThat(settings.protocol("CLIENTS")).isEqualTo(ListenerProtocol.SASL_SSL);
        assertThat(settings.protocol("KAFKA")).isEqualTo(ListenerProtocol.SSL);
        assertThat(settings.protocol("SASL_PLAINTEXT")).isEqualTo(ListenerProtocol.SASL_PLAINTEXT);
    }

    @Test
    void anUnknownProtocolIsRejected() {
        var settings = new ListenerSettings(Map.of("listener.security.protocol.map", "A:TLS"));
        assertThatThrownBy(() -> settings.protocol("A"))
                .hasMessage(
                        "listener.security.protocol.map contains the unknown security protocol A:TLS: use one of"
                                + " [PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL]");
    }

    @Test
    void theMostSpecificNameOfASettingTakesPrecedence() {
        var settings =
                new ListenerSettings(
                        Map.of(
                                "connections.max.reauth.ms", "1",
                                "listener.name.clients.connections.max.reauth.ms", "2",
                                "listener.name.clients.plain.connections.max.reauth.ms", "3"));
        String name = ListenerConfigs.CONNECTIONS_MAX_REAUTH_MS;
        assertThat(settings.get("KAFKA", name)).isEqualTo("1");
        assertThat(settings.get("CLIENTS", name)).isEqualTo("2");
        assertThat(settings.get("CLIENTS", "SCRAM-SHA-256", name)).isEqualTo("2");
        assertThat(settings.get("CLIENTS", "PLAIN", name)).isEqualTo("3");
        assertThat(settings.nonDefaults("CLIENTS", "PLAIN", "connections."))
                .containsExactly(Map.entry(name, "3"));
    }

    @Test
    void listenerSettingsStayOnTheirNodeAndSecretsAreHidden() {
        var file =
                Map.of(
                        "num.partitions", "3",
                        "ssl.keystore.location", "/etc/keys.p12",
                        "ssl.keystore.password", "hidden",
                        "listener.name.clients.ssl.keystore.password", "hidden");

        assertThat(BrokerConfigs.ofCluster(file)).containsOnlyKeys("num.partitions");

        var effective = new EffectiveConfigs(MetadataImage.EMPTY, 1, file);
        assertThat(effective.brokerValue("ssl.keystore.location").value())
                .isEqualTo("/etc/keys.p12");
        assertThat(effective.brokerValue("ssl.keystore.password").value()).isEmpty();
    }

    @Test
    void listenerSettingsCannotBeChangedDynamically() {
        assertThat(
                        BrokerConfigs.dynamicChangeRejection(
                                        Map.of("listener.name.clients.ssl.client.auth", "none"))
                                .orElseThrow()
                                .message())
                .contains("cannot be changed dynamically");
    }
}
