package io.taffrail.protocol.security;

import io.taffrail.certificate.FailureCauses;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A controller's key and trust managers for traffic between controllers. The transport library sets
 * up TLS itself and calls them for each connection, so it picks up reloaded files. Users may have
 * certificates from the same CA, so a controller's certificate must name a controller host. Other
 * servers may have one for such a name too, so a controller with a node secret adds a {@link
 * SecretProof}. Thread-safe.
 */
public final class QuorumKeys {

    /** The prefix of the alias under which a key is used by a client. */
    private static final String CLIENT = "taffrail-client:";

    private final TlsKeys keys;
    private final @Nullable NodeSecret secret;
    private final Supplier<Collection<String>> hosts;
    private final boolean isTransition;
    private final ConnectionFailures failures =
            new ConnectionFailures(LoggerFactory.getLogger(QuorumKeys.class));
    private @Nullable Opened opened;

    private record Opened(
            TlsKeys.Stores stores, X509ExtendedKeyManager own, X509ExtendedTrustManager trusted) {}

    /**
     * @param settings Kafka's settings that begin with {@code ssl.}
     * @param hosts the hosts of all controllers, as they address each other
     * @param knownHosts hosts of which the certificate must name one; empty if any may join later
     * @param isTransition whether some of them may not encrypt yet
     * @throws IllegalArgumentException if the other controllers would reject the certificate
     */
    QuorumKeys(
            Map<String, String> settings,
            @Nullable NodeSecret secret,
            Supplier<Collection<String>> hosts,
            Collection<String> knownHosts,
            boolean isTransition) {
        this.keys = TlsKeys.ofQuorum(settings, stores -> check(stores, secret != null, knownHosts));
        this.secret = secret;
        this.isTransition = isTransition;
        this.hosts = hosts;
    }

    private static void check(
            TlsKeys.Stores stores, boolean hasSecret, Collection<String> knownHosts) {
        KeyStore own = stores.own();
        if (own == null) {
            throw new IllegalArgumentException(
                    "there is no certificate: set ssl.keystore.location");
        }
        if (!hasSecret && Certificates.isServerOnly(own, Certificates.trust(stores.trusted()))) {
            throw new IllegalArgumentException(
                    "the certificate lacks the extended key usage clientAuth, and there is no node secret: set"
                            + " taffrail.security.node-secret-file to the same secret on all nodes");
        }
        if (!knownHosts.isEmpty()
                && Certificates.chains(own).stream()
                        .noneMatch(chain -> namesAny(chain.getFirst(), knownHosts))) {
            throw new IllegalArgumentException(
                    describeMismatch(Certificates.all(own).getFirst(), knownHosts)
                            + ": add this controller's host to its subject alternative names");
        }
    }

    TlsKeys keys() {
        return keys;
    }

    /** Whether some controllers may not encrypt yet. */
    public boolean isTransition() {
        return isTransition;
    }

    public KeyManager own() {
        return new OwnKeys();
    }

    public TrustManager trusted() {
        return new OtherControllers();
    }

    private synchronized Opened open() {
        TlsKeys.Stores stores = keys.stores();
        if (opened == null || opened.stores() != stores) {
            try {
                var factory =
                        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
                factory.init(stores.own(), stores.password());
                opened =
                        new Opened(
                                stores,
                                (X509ExtendedKeyManager) factory.getKeyManagers()[0],
                                Certificates.trust(stores.trusted()));
            } catch (GeneralSecurityException e) {
                throw unusable(e);
            }
        }
        return opened;
    }

    private static IllegalArgumentException unusable(GeneralSecurityException failure) {
        return new IllegalArgumentException(
                "controllers cannot use their certificates: " + failure.getMessage(), failure);
    }

    private static String describeMismatch(X509Certificate certificate, Collection<String> hosts) {
        return "the certificate of %s has the names %s, and matches none of the controller hosts %s"
                .formatted(
                        Certificates.name(certificate),
                        Certificates.hosts(certificate),
                        lowerCase(hosts));
    }

    private static Set<String> lowerCase(Collection<String> hosts) {
        return hosts.stream()
                .map(host -> host.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    private static boolean namesAny(X509Certificate certificate, Collection<String> hosts) {
        Set<String> names = lowerCase(Certificates.hosts(certificate));
        return lowerCase(hosts).stream()
                .anyMatch(host ->
                        names.contains(host)
                                || (host.indexOf('.') > 0
                                        && names.contains(
                                                "*" + host.substring(host.indexOf('.')))));
    }

    private final class OwnKeys extends CurrentKeys {

        OwnKeys() {
            super(() -> open().own());
        }

        /** Only a client sends the proof, because a server's chain is public. */
        @Override
        protected String clientAlias(String chosen) {
            return CLIENT + chosen;
        }

        @Override
        public X509Certificate @Nullable [] getCertificateChain(String alias) {
            X509Certificate[] chain = super.getCertificateChain(entry(alias));
            if (chain == null || secret == null || !alias.startsWith(CLIENT)) {
                return chain;
            }
            try {
                return SecretProof.append(chain, secret);
            } catch (GeneralSecurityException e) {
                throw unusable(e);
            }
        }

        @Override
        public @Nullable PrivateKey getPrivateKey(String alias) {
            return super.getPrivateKey(entry(alias));
        }

        private static String entry(String alias) {
            return alias.startsWith(CLIENT) ? alias.substring(CLIENT.length()) : alias;
        }
    }

    private interface Check {
        void run(X509ExtendedTrustManager trusted) throws CertificateException;
    }

    /** With the secret, a certificate for servers suffices. */
    private static void checkProven(
            X509Certificate[] presented, NodeSecret secret, X509ExtendedTrustManager trusted)
            throws CertificateException {
        trusted.checkServerTrusted(
                SecretProof.verify(presented, secret), Certificates.ANY_KEY_EXCHANGE);
    }

    private void checkServer(X509Certificate[] presented, Check usual) throws CertificateException {
        logged("the quorum connection to " + Certificates.name(presented[0]), usual);
    }

    /** The transport library logs only "ssl exception". */
    private void logged(String connection, Check check) throws CertificateException {
        try {
            check.run(open().trusted());
        } catch (CertificateException e) {
            failures.report(connection, FailureCauses.reason(e));
            throw e;
        }
    }

    private final class OtherControllers extends X509ExtendedTrustManager {

        private void checkClient(X509Certificate[] presented, Check usual)
                throws CertificateException {
            logged(
                    "the quorum connection from " + Certificates.name(presented[0]),
                    trusted -> {
                        // During a transition, the peers may have another secret or none.
                        if (secret != null && !isTransition) {
                            var _ = SecretProof.verify(presented, secret);
                        }
                        try {
                            usual.run(trusted);
                        } catch (CertificateException e) {
                            if (secret == null || !SecretProof.isIn(presented)) {
                                throw e;
                            }
                            checkProven(presented, secret, trusted);
                        }
                        Collection<String> controllers = hosts.get();
                        if (!namesAny(presented[0], controllers)) {
                            throw new CertificateException(
                                    describeMismatch(presented[0], controllers));
                        }
                    });
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            checkClient(chain, trusted -> trusted.checkClientTrusted(chain, type));
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checkClient(chain, trusted -> trusted.checkClientTrusted(chain, type, socket));
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checkClient(chain, trusted -> trusted.checkClientTrusted(chain, type, engine));
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            checkServer(chain, trusted -> trusted.checkServerTrusted(chain, type));
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checkServer(chain, trusted -> trusted.checkServerTrusted(chain, type, socket));
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checkServer(chain, trusted -> trusted.checkServerTrusted(chain, type, engine));
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return open().trusted().getAcceptedIssuers();
        }
    }
}
