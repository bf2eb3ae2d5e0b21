package io.taffrail.protocol.security;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A controller's key and trust managers for traffic between controllers. The transport library sets
 * up TLS itself and calls them for each connection, so it picks up reloaded files. Users may have
 * certificates from the same CA, so a controller's certificate must name a controller host.
 * Thread-safe.
 */
public final class QuorumKeys {

    private static final int SUBJECT_NAME = 1;

    private final TlsKeys keys;
    private final Supplier<Collection<String>> hosts;
    private final boolean isTransition;
    private volatile @Nullable Opened opened;

    private record Opened(
            TlsKeys.Stores stores, X509ExtendedKeyManager own, X509ExtendedTrustManager trusted) {}

    /**
     * @param hosts the hosts of all controllers, as they address each other
     * @param isTransition whether some of them may not encrypt yet
     */
    QuorumKeys(TlsKeys keys, Supplier<Collection<String>> hosts, boolean isTransition) {
        this.keys = keys;
        this.isTransition = isTransition;
        this.hosts = hosts;
        open();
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

    private Opened open() {
        TlsKeys.Stores stores = keys.stores();
        Opened known = opened;
        if (known == null || known.stores() != stores) {
            known = new Opened(stores, own(stores), trusted(stores.trusted()));
            opened = known;
        }
        return known;
    }

    private static X509ExtendedKeyManager own(TlsKeys.Stores stores) {
        try {
            KeyManagerFactory factory =
                    KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(stores.own(), stores.password());
            return first(factory.getKeyManagers(), X509ExtendedKeyManager.class);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "controllers cannot use their certificate: " + e.getMessage(), e);
        }
    }

    private static X509ExtendedTrustManager trusted(@Nullable KeyStore store) {
        try {
            TrustManagerFactory factory =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return first(factory.getTrustManagers(), X509ExtendedTrustManager.class);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "controllers cannot use their trusted certificates: " + e.getMessage(), e);
        }
    }

    private static <T> T first(Object[] managers, Class<T> type) {
        return Arrays.stream(managers)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    private void requireController(X509Certificate[] chain) throws CertificateException {
        Collection<List<?>> names = chain[0].getSubjectAlternativeNames();
        boolean isController =
                names != null
                        && names.stream()
                                .map(name -> String.valueOf(name.get(SUBJECT_NAME)))
                                .anyMatch(this::isHost);
        if (!isController) {
            throw new CertificateException(
                    "the certificate of %s matches none of the controller hosts %s"
                            .formatted(chain[0].getSubjectX500Principal(), hosts()));
        }
    }

    private Set<String> hosts() {
        return hosts.get().stream()
                .map(host -> host.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    private boolean isHost(String name) {
        String wanted = name.toLowerCase(Locale.ROOT);
        return wanted.startsWith("*.")
                ? hosts().stream()
                        .anyMatch(host ->
                                host.indexOf('.') > 0
                                        && host.substring(host.indexOf('.'))
                                                .equals(wanted.substring(1)))
                : hosts().contains(wanted);
    }

    private final class OwnKeys extends X509ExtendedKeyManager {

        @Override
        public String @Nullable [] getClientAliases(String type, Principal[] issuers) {
            return open().own().getClientAliases(type, issuers);
        }

        @Override
        public @Nullable String chooseClientAlias(
                String[] types, Principal[] issuers, Socket socket) {
            return open().own().chooseClientAlias(types, issuers, socket);
        }

        @Override
        public @Nullable String chooseEngineClientAlias(
                String[] types, Principal[] issuers, SSLEngine engine) {
            return open().own().chooseEngineClientAlias(types, issuers, engine);
        }

        @Override
        public String @Nullable [] getServerAliases(String type, Principal[] issuers) {
            return open().own().getServerAliases(type, issuers);
        }

        @Override
        public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            return open().own().chooseServerAlias(type, issuers, socket);
        }

        @Override
        public @Nullable String chooseEngineServerAlias(
                String type, Principal[] issuers, SSLEngine engine) {
            return open().own().chooseEngineServerAlias(type, issuers, engine);
        }

        @Override
        public X509Certificate @Nullable [] getCertificateChain(String alias) {
            return open().own().getCertificateChain(alias);
        }

        @Override
        public @Nullable PrivateKey getPrivateKey(String alias) {
            return open().own().getPrivateKey(alias);
        }
    }

    private final class OtherControllers extends X509ExtendedTrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            open().trusted().checkClientTrusted(chain, type);
            requireController(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            open().trusted().checkClientTrusted(chain, type, socket);
            requireController(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            open().trusted().checkClientTrusted(chain, type, engine);
            requireController(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            open().trusted().checkServerTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            open().trusted().checkServerTrusted(chain, type, socket);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            open().trusted().checkServerTrusted(chain, type, engine);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return open().trusted().getAcceptedIssuers();
        }
    }
}
