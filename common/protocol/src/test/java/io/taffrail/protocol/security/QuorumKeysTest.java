package io.taffrail.protocol.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which clients a controller accepts as another controller. */
@Tag("system")
class QuorumKeysTest {

    private static final List<String> HOSTS = List.of("c1.example.org", "c2.example.org");
    private static final String WILDCARD =
            "extendedKeyUsage=serverAuth subjectAltName=DNS:*.example.org";

    private final NodeSecret secret = NodeSecret.random();

    @TempDir Path directory;
    private Authority authority;
    private Path own;
    private QuorumKeys controller;

    @BeforeEach
    void createController() {
        authority = new Authority(directory);
        own = authority.issued("own", Authority.SEC1, WILDCARD);
        controller = keys(own, secret, HOSTS);
    }

    @Test
    void aCertificateForServersNeedsTheNodeSecret() throws CertificateException {
        Path other = authority.issued("other", Authority.SEC1, WILDCARD);
        X509Certificate[] proven = asClient(keys(other, secret, HOSTS));
        check(proven);

        assertRejected(Arrays.copyOf(proven, proven.length - 1), "has not proved the node secret");
        assertRejected(
                asClient(keys(other, NodeSecret.random(), HOSTS)), "the node secrets differ");
        assertThatThrownBy(() -> keys(other, null, HOSTS))
                .hasMessageContainingAll("clientAuth", "node-secret-file");
    }

    @Test
    void aProofIsValidOnlyForItsKeyAndIsNotShownToClients() {
        X509Certificate[] copied = asClient(controller);
        copied[0] =
                asClient(keys(authority.issued("web", Authority.SEC1, WILDCARD), secret, HOSTS))[0];
        assertRejected(copied, "the node secrets differ");

        var keys = (X509KeyManager) controller.own();
        assertThat(keys.getCertificateChain(keys.chooseServerAlias("EC", null, null)))
                .extracting(Certificates::name)
                .containsExactly("CN=own", "CN=intermediate");
    }

    @Test
    void theSecretDoesNotReplaceTheHostNameOrTheIssuer(@TempDir Path elsewhere) {
        Path broker =
                authority.issued(
                        "broker",
                        Authority.SEC1,
                        "extendedKeyUsage=serverAuth subjectAltName=DNS:b1.example.org");
        assertRejected(
                asClient(keys(broker, secret, List.of())), "matches none of the controller hosts");
        assertThatThrownBy(() -> keys(broker, secret, HOSTS))
                .hasMessageContaining("has the names [b1.example.org]");

        Path foreign = new Authority(elsewhere).issued("foreign", Authority.SEC1, WILDCARD);
        assertRejected(asClient(keys(foreign, secret, HOSTS)), "PKIX");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "extendedKeyUsage=serverAuth,clientAuth subjectAltName=DNS:*.example.org",
                "extendedKeyUsage=serverAuth,clientAuth subjectAltName=DNS:c2.example.org",
                "subjectAltName=DNS:*.example.org"
            })
    void aCertificateForClientsNeedsTheNodeSecretToo(String extensions)
            throws CertificateException {
        Path other = authority.issued("other", Authority.SEC1, extensions);

        check(asClient(keys(other, secret, HOSTS)));
        assertRejected(asClient(keys(other, null, HOSTS)), "has not proved the node secret");
        assertRejected(
                asClient(keys(other, NodeSecret.random(), HOSTS)), "the node secrets differ");
    }

    /** A key store may have separate entries for servers and clients. */
    @Test
    void aCertificateOnlyForClientsIsAcceptedWithTheNodeSecret() throws Exception {
        Path file =
                authority.issued(
                        "client",
                        Authority.SEC1,
                        "extendedKeyUsage=clientAuth subjectAltName=DNS:c2.example.org");
        var stores = TlsKeys.ofClient(Authority.settings(file, authority.certificate())).stores();
        var chain = Certificates.chains(stores.own()).getFirst().toArray(X509Certificate[]::new);

        check(SecretProof.append(chain, secret));
        assertRejected(chain, "has not proved the node secret");
        assertRejected(SecretProof.append(chain, NodeSecret.random()), "the node secrets differ");
    }

    @Test
    void anEmailNameIsNoHost() {
        Path user = authority.issued("user", Authority.SEC1, "subjectAltName=email:c1.example.org");

        assertRejected(
                asClient(keys(user, secret, List.of())), "matches none of the controller hosts");
    }

    private QuorumKeys keys(Path file, NodeSecret nodeSecret, List<String> knownHosts) {
        return new QuorumKeys(
                Authority.settings(file, authority.certificate()),
                nodeSecret,
                () -> HOSTS,
                knownHosts,
                false);
    }

    private static X509Certificate[] asClient(QuorumKeys quorum) {
        var keys = (X509KeyManager) quorum.own();
        return keys.getCertificateChain(keys.chooseClientAlias(new String[] {"EC"}, null, null));
    }

    private void check(X509Certificate[] chain) throws CertificateException {
        ((X509TrustManager) controller.trusted()).checkClientTrusted(chain, "EC");
    }

    private void assertRejected(X509Certificate[] chain, String reason) {
        assertThatThrownBy(() -> check(chain))
                .isInstanceOf(CertificateException.class)
                .hasMessageContaining(reason);
    }
}
