package io.taffrail.protocol.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.protocol.security.Authority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import javax.security.auth.login.Configuration;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's own client against each kind of listener. */
@Tag("system")
class SecuredListenerTest extends SecuredListener {

    @ParameterizedTest
    @CsvSource({
        "SASL_PLAINTEXT,PLAIN",
        "SASL_PLAINTEXT,SCRAM-SHA-256",
        "SASL_SSL,SCRAM-SHA-512",
        "SASL_SSL,PLAIN"
    })
    void aUserAuthenticatesWithAPassword(String protocol, String mechanism) throws Exception {
        listen(encrypted(protocol));
        try (Admin admin = user(protocol, mechanism, "alice", "wonderland")) {
            assertThat(nameOf(admin)).isEqualTo("User:alice");
        }
        try (Admin admin = user(protocol, mechanism, "alice", "nonsense")) {
            assertThatThrownBy(() -> nameOf(admin))
                    .hasCauseInstanceOf(SaslAuthenticationException.class)
                    .hasMessageNotContaining("nonsense");
        }
        assertThat(observer.rejectedSignIns).hasPositiveValue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PEM", "PKCS12", "JKS"})
    void aListenerPresentsItsCertificateFromEachFormat(String type) throws Exception {
        var settings = encrypted("SSL");
        if (!type.equals("PEM")) {
            settings.put("ssl.keystore.type", type);
            settings.put(
                    "ssl.keystore.location", authority.converted(certificate, type).toString());
            settings.put("ssl.keystore.password", Authority.PASSWORD);
        }
        listen(settings);
        try (Admin admin = client("SSL")) {
            assertThat(nameOf(admin)).isEqualTo("User:ANONYMOUS");
        }
    }

    @Test
    void anInlineCertificateNeedsNoFile() throws Exception {
        listen(
                Map.of(
                        "listener.security.protocol.map",
                        "KAFKA:SSL",
                        "ssl.keystore.type",
                        "PEM",
                        "ssl.keystore.key",
                        Files.readString(directory.resolve("node.key")),
                        "ssl.keystore.certificate.chain",
                        Files.readString(directory.resolve("node.crt"))));
        try (Admin admin = client("SSL")) {
            assertThat(nameOf(admin)).isEqualTo("User:ANONYMOUS");
        }
    }

    @Test
    void aClientCertificateIsMappedToAPrincipalByTheRules() throws Exception {
        var settings = encrypted("SSL");
        settings.put("ssl.client.auth", "required");
        settings.put("ssl.principal.mapping.rules", "RULE:^CN=(.*?),.*$/$1/U,DEFAULT");
        listen(settings);
        Path own = authority.signed("bob", "/O=shop/CN=bob");
        try (Admin admin =
                        client(
                                "SSL",
                                "ssl.keystore.type",
                                "PEM",
                                "ssl.keystore.location",
                                own.toString());
                Admin stranger = client("SSL")) {
            assertThat(nameOf(admin)).isEqualTo("User:BOB");
            assertThatThrownBy(() -> nameOf(stranger))
                    .hasCauseInstanceOf(SslAuthenticationException.class);
        }
    }

    @Test
    void usersInKafkasJaasSettingsAuthenticateOnlyWithPlain() throws Exception {
        var settings = encrypted("SASL_PLAINTEXT");
        settings.put(
                "listener.name.kafka.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required user_bob=\"builder\" user_eve=\"apple\";");
        listen(settings);
        try (Admin plain = user("SASL_PLAINTEXT", "PLAIN", "bob", "builder");
                Admin scram = user("SASL_PLAINTEXT", "SCRAM-SHA-256", "bob", "builder")) {
            assertThat(nameOf(plain)).isEqualTo("User:bob");
            assertThatThrownBy(() -> nameOf(scram))
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
    }

    @Test
    void usersCanBeListedInTheJaasFileOfKafkasImages() throws Exception {
        Path file =
                Files.writeString(
                        directory.resolve("jaas.conf"),
                        """
                        KafkaServer {
                          org.apache.kafka.common.security.plain.PlainLoginModule required
                          username="broker" password="x" user_broker="x" user_dora="explorer";
                        };
                        """);
        System.setProperty("java.security.auth.login.config", file.toString());
        // Java reads it once.
        Configuration.setConfiguration(null);
        try {
            listen(encrypted("SASL_PLAINTEXT"));
        } finally {
            System.clearProperty("java.security.auth.login.config");
            Configuration.setConfiguration(null);
        }
        try (Admin plain = user("SASL_PLAINTEXT", "PLAIN", "dora", "explorer")) {
            assertThat(nameOf(plain)).isEqualTo("User:dora");
        }
    }

    @Test
    void aMechanismThatIsNotEnabledIsReportedToTheClient() throws Exception {
        var settings = encrypted("SASL_PLAINTEXT");
        settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-512");
        listen(settings);
        try (Admin admin = user("SASL_PLAINTEXT", "PLAIN", "alice", "wonderland")) {
            assertThatThrownBy(() -> nameOf(admin))
                    .hasCauseInstanceOf(UnsupportedSaslMechanismException.class)
                    .hasMessageContaining("SCRAM-SHA-512");
        }
    }

    @Test
    void aClientWithTheWrongProtocolIsDisconnectedImmediately() throws Exception {
        listen(encrypted("SASL_SSL"));
        try (Admin admin =
                client(
                        "PLAINTEXT",
                        "default.api.timeout.ms",
                        "2000",
                        "request.timeout.ms",
                        "1000")) {
            assertThatThrownBy(() -> nameOf(admin)).isInstanceOf(ExecutionException.class);
        }
        assertThat(observer.rejectedSignIns).hasPositiveValue();
    }

    @Test
    void aListenerWithoutSaslReportsThatToSaslClients() throws Exception {
        listen(Map.of());
        try (Admin admin = user("SASL_PLAINTEXT", "PLAIN", "alice", "wonderland")) {
            assertThatThrownBy(() -> nameOf(admin))
                    .hasRootCauseInstanceOf(
                            org.apache.kafka.common.errors.IllegalSaslStateException.class);
        }
    }

    @Test
    void aPasswordChangeClosesTheConnectionsOfTheOldPassword() throws Exception {
        listen(encrypted("SASL_PLAINTEXT"));
        try (Admin byPlain = user("SASL_PLAINTEXT", "PLAIN", "alice", "wonderland");
                Admin byScram = user("SASL_PLAINTEXT", "SCRAM-SHA-256", "alice", "wonderland")) {
            nameOf(byPlain);
            nameOf(byScram);
            int connected = observer.connected.get();
            users = AccessImage.EMPTY;

            await().atMost(Duration.ofSeconds(10))
                    .until(() -> observer.disconnected.get() >= connected);
            assertThatThrownBy(() -> nameOf(byScram))
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
    }

    @Test
    void aClientReauthenticatesOnTheSameConnectionBeforeItsSessionExpires() throws Exception {
        var settings = encrypted("SASL_PLAINTEXT");
        settings.put("connections.max.reauth.ms", "400");
        listen(settings);
        try (Admin admin = user("SASL_PLAINTEXT", "SCRAM-SHA-256", "alice", "wonderland")) {
            nameOf(admin);
            int connected = observer.connected.get();
            int signedIn = observer.tokens.get();
            await().atMost(Duration.ofSeconds(20))
                    .until(() ->
                            nameOf(admin).equals("User:alice")
                                    && observer.tokens.get() >= signedIn + 4);
            assertThat(observer.connected).hasValue(connected);
        }
    }
}
