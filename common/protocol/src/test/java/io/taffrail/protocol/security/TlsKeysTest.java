package io.taffrail.protocol.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class TlsKeysTest {

    @TempDir Path directory;
    private Authority authority;
    private Path pem;

    @BeforeEach
    void sign() {
        authority = new Authority(directory);
        pem = authority.signed("node", "/CN=first");
    }

    @Test
    void aReplacedCertificateIsPresentedToLaterClients() throws IOException {
        TlsKeys keys = TlsKeys.ofListener("KAFKA", settings(), true);
        assertThat(keys.subject()).contains("CN=first");

        Files.copy(
                authority.signed("next", "/CN=second"), pem, StandardCopyOption.REPLACE_EXISTING);
        keys.refresh();

        assertThat(keys.subject()).contains("CN=second");
    }

    @Test
    void aSigningRequestInTheFileIsIgnoredButADamagedCertificateIsNot() throws IOException {
        String intact = Files.readString(pem);
        String block = "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n";

        Files.writeString(pem, block.formatted("CERTIFICATE REQUEST", "AAAA") + intact);
        assertThat(TlsKeys.ofListener("KAFKA", settings(), true).subject()).contains("CN=first");

        Files.writeString(pem, intact + block.formatted("CERTIFICATE", "AA!A"));
        assertThatThrownBy(() -> TlsKeys.ofListener("KAFKA", settings(), true))
                .hasMessageContaining("is damaged");
    }

    @Test
    void aBrokenFileKeepsThePreviousCertificate() throws IOException {
        TlsKeys keys = TlsKeys.ofListener("KAFKA", settings(), true);

        Files.writeString(pem, "-----BEGIN");
        keys.refresh();
        assertThat(keys.subject()).contains("CN=first");

        Files.delete(pem);
        keys.refresh();
        assertThat(keys.subject()).contains("CN=first");

        Files.copy(authority.signed("next", "/CN=second"), pem);
        keys.refresh();
        assertThat(keys.subject()).contains("CN=second");
    }

    @Test
    void aCertificateThatIsNotValidYetIsLoadedOnceItIs() throws IOException {
        Path store = directory.resolve("node.p12");
        Files.copy(authority.converted(pem, "PKCS12"), store);
        TlsKeys keys =
                TlsKeys.ofListener(
                        "KAFKA",
                        Map.of(
                                "ssl.keystore.type",
                                "PKCS12",
                                "ssl.keystore.location",
                                store.toString(),
                                "ssl.keystore.password",
                                Authority.PASSWORD),
                        false);
        authority.run(
                "rm node.p12; %s/bin/keytool -genkeypair -keyalg EC -dname CN=second -startdate +5S -keystore node.p12 -storepass %s",
                System.getProperty("java.home"), Authority.PASSWORD);

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> {
                    keys.refresh();
                    assertThat(keys.subject()).contains("CN=second");
                });
    }

    @Test
    void aKeyOfAnotherCertificateIsRejected() throws IOException {
        authority.signed("other", "/CN=other");
        Files.writeString(
                pem,
                Files.readString(directory.resolve("other.key"))
                        + Files.readString(directory.resolve("node.crt")));

        assertThatThrownBy(() -> TlsKeys.ofListener("KAFKA", settings(), true))
                .hasMessage(
                        "listener KAFKA cannot use its certificates: %s: the private key does not match the certificate:"
                                + " replace both files",
                        pem);
    }

    @Test
    void anInvalidFileIsReportedWithItsName() {
        Map<String, String> wrong = new HashMap<>(settings());
        wrong.put("ssl.keystore.location", "/no/such.pem");
        assertThatThrownBy(() -> TlsKeys.ofListener("KAFKA", wrong, true))
                .hasMessageContaining("/no/such.pem")
                .hasMessageContaining("NoSuchFileException");

        Path store = authority.converted(pem, "PKCS12");
        assertThatThrownBy(() ->
                        TlsKeys.ofListener(
                                "KAFKA",
                                Map.of(
                                        "ssl.keystore.type", "PKCS12",
                                        "ssl.keystore.location", store.toString(),
                                        "ssl.keystore.password", "wrong"),
                                true))
                .hasMessageContaining(store.toString())
                .hasMessageContaining("password was incorrect")
                .hasMessageNotContaining("wrong");

        assertThatThrownBy(() -> TlsKeys.ofListener("KAFKA", Map.of(), true))
                .hasMessageContaining("listener KAFKA requires TLS but has no certificate");
    }

    private Map<String, String> settings() {
        return Authority.settings(pem, authority.certificate());
    }
}
