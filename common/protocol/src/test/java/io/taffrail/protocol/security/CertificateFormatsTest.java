package io.taffrail.protocol.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys and chains as openssl writes them. */
@Tag("system")
class CertificateFormatsTest {

    private static final String SERVER =
            "extendedKeyUsage=serverAuth subjectAltName=DNS:*.example.org";

    @TempDir Path directory;
    private Authority authority;

    @BeforeEach
    void createAuthority() {
        authority = new Authority(directory);
    }

    @ParameterizedTest
    @CsvSource({
        "genrsa -traditional 2048, BEGIN RSA PRIVATE KEY",
        "genrsa 2048, BEGIN PRIVATE KEY",
        "ecparam -name prime256v1 -genkey, BEGIN EC PARAMETERS",
        "ecparam -name secp384r1 -genkey -noout, BEGIN EC PRIVATE KEY",
        "genpkey -algorithm ed25519, BEGIN PRIVATE KEY"
    })
    void everyKeyFormatLoadsWithItsChainInAnyOrder(String key, String label) throws IOException {
        assertThat(authority.issued("node", key, SERVER)).content().contains(label);
        for (String order :
                List.of(
                        "node.key node.crt intermediate.crt ca.pem",
                        "ca.pem intermediate.crt node.crt node.key",
                        "intermediate.crt node.key ca.pem node.crt node.crt")) {
            Path file = authority.joined("joined.pem", order);
            Files.writeString(file, Files.readString(file).replace("\n", "\r\n"));
            assertThat(chain(settings(file)))
                    .containsExactly("CN=node", "CN=intermediate", "CN=authority");
        }
    }

    @Test
    void aKeyAndAChainInSettingsMayBeOnOneLine() throws IOException {
        authority.issued("node", Authority.SEC1, SERVER);
        Path reversed = authority.joined("chain.pem", "intermediate.crt", "node.crt");
        assertThat(
                        chain(
                                Map.of(
                                        "ssl.keystore.type", "PEM",
                                        "ssl.keystore.key",
                                                Files.readString(directory.resolve("node.key"))
                                                        .replace('\n', ' '),
                                        "ssl.keystore.certificate.chain",
                                                Files.readString(reversed).replace('\n', ' '))))
                .containsExactly("CN=node", "CN=intermediate");
    }

    @Test
    void anEncryptedKeyNeedsItsPassword() {
        authority.issued("node", Authority.SEC1, SERVER);
        authority.run("openssl pkcs8 -topk8 -in node.key -passout pass:right -out locked.key");
        var settings = settings(authority.joined("locked.pem", "locked.key", "node.crt"));
        assertRejected(settings, "is encrypted: set ssl.key.password");
        settings.put("ssl.key.password", "other");
        assertRejected(settings, "cannot be decrypted");
        settings.put("ssl.key.password", "right");
        assertThat(chain(settings)).containsExactly("CN=node");

        authority.run("openssl ec -in node.key -aes256 -passout pass:right -out legacy.key");
        assertRejected(
                settings(authority.joined("legacy.pem", "legacy.key", "node.crt")),
                "openssl pkcs8 -topk8");
    }

    @Test
    void aCertificateThatCannotWorkIsRejectedWithTheReason() {
        assertRejected(
                settings(authority.issued("client", Authority.SEC1, "extendedKeyUsage=clientAuth")),
                "serverAuth");
        assertRejected(
                settings(authority.issued("signer", Authority.SEC1, "keyUsage=keyCertSign")),
                "digitalSignature");
        assertRejected(settings(directory.resolve("client.crt")), "there are 0 private keys");
        assertRejected(settings(directory.resolve("client.key")), "there is no certificate");
        assertRejected(
                settings(authority.joined("two.pem", "client.key", "signer.key", "signer.crt")),
                "there are 2 private keys");
        authority.issued("rsa", "genrsa -traditional 2048", SERVER);
        assertRejected(
                settings(authority.joined("mixed.pem", "rsa.key", "signer.crt")), "does not match");
        authority.run(
                "%s/bin/keytool -genkeypair -keyalg EC -dname CN=old -startdate -3d -validity 1 -keystore old.p12 -storepass changeit",
                System.getProperty("java.home"));
        assertRejected(
                Map.of(
                        "ssl.keystore.type",
                        "PKCS12",
                        "ssl.keystore.location",
                        directory.resolve("old.p12").toString(),
                        "ssl.keystore.password",
                        "changeit"),
                "CN=old is valid only from");
    }

    @Test
    void aRenewalThatOtherNodesWouldRejectIsNotLoaded() {
        Path file = authority.issued("node", Authority.SEC1, SERVER);
        TlsKeys ofNodes = TlsKeys.ofListener("KAFKA", settings(file), true);
        TlsKeys ofClients = TlsKeys.ofListener("EXTERNAL", settings(file), false);
        authority.issued("renewed", Authority.SEC1, SERVER);

        authority.joined("node.pem", "renewed.key", "renewed.crt");
        ofNodes.refresh();
        ofClients.refresh();
        assertThat(ofNodes.subject()).contains("CN=node");
        assertThat(ofClients.subject()).contains("CN=renewed");

        authority.joined("node.pem", "renewed.key", "renewed.crt", "intermediate.crt");
        ofNodes.refresh();
        assertThat(ofNodes.subject()).contains("CN=renewed");
    }

    @Test
    void mutualTlsBetweenNodesNeedsTheUsageClientAuth() {
        var settings = settings(authority.issued("node", Authority.SEC1, SERVER));
        settings.put("ssl.client.auth", "required");
        assertThatThrownBy(() -> TlsKeys.ofClient(settings)).hasMessageContaining("clientAuth");
    }

    private Map<String, String> settings(Path file) {
        return new HashMap<>(Authority.settings(file, authority.certificate()));
    }

    private static List<String> chain(Map<String, String> settings) {
        return Certificates.all(TlsKeys.ofListener("KAFKA", settings, false).stores().own())
                .stream()
                .map(Certificates::name)
                .toList();
    }

    private static void assertRejected(Map<String, String> settings, String reason) {
        assertThatThrownBy(() -> chain(settings))
                .hasMessageStartingWith("listener KAFKA cannot use its certificates")
                .hasMessageContaining(reason);
    }
}
