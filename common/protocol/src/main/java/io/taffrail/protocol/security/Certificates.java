package io.taffrail.protocol.security;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Validates and describes a node's own certificate chains. */
public final class Certificates {

    static final String MISMATCH =
            "the private key does not match the certificate: replace both files";

    /** The key exchange that the JDK passes to a trust manager under TLS 1.3. */
    static final String ANY_KEY_EXCHANGE = "UNKNOWN";

    private static final Map<String, String> SIGNATURES =
            Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");

    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";

    private static final int DIGITAL_SIGNATURE = 0;
    private static final int KEY_ENCIPHERMENT = 2;
    private static final int SUBJECT_NAME = 1;

    /** dNSName and iPAddress (RFC 5280, section 4.2.1.6). */
    private static final Set<Object> HOST_NAME_TYPES = Set.of(2, 7);

    private Certificates() {}

    /**
     * Checks that each certificate is valid now and matches its key. The files are often replaced
     * one at a time, and Java reports a mismatch only to clients.
     *
     * @param isServer whether a listener presents the certificate
     * @throws IllegalArgumentException if the certificate cannot be used
     */
    public static void check(KeyStore store, char @Nullable [] password, boolean isServer)
            throws GeneralSecurityException {
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias)
                    && store.getKey(alias, password) instanceof PrivateKey key
                    && store.getCertificate(alias) instanceof X509Certificate own) {
                requireValidity(own);
                if (!matches(own, key)) {
                    throw new IllegalArgumentException(MISMATCH);
                }
            }
        }
        // A store may have separate entries for servers and clients.
        List<List<X509Certificate>> chains = chains(store);
        if (isServer
                && !chains.isEmpty()
                && chains.stream().noneMatch(chain -> isForServers(chain.getFirst()))) {
            throw new IllegalArgumentException(
                    ("the certificate of %s is not for TLS servers: request one with the key usage"
                                    + " digitalSignature and the extended key usage serverAuth")
                            .formatted(name(chains.getFirst().getFirst())));
        }
    }

    /**
     * A store with only the key entry that a web server presents.
     *
     * @param alias null for the first key entry, as in Tomcat
     */
    public static KeyStore selected(
            KeyStore store, @Nullable String alias, char @Nullable [] password)
            throws GeneralSecurityException {
        for (String each : alias == null ? Collections.list(store.aliases()) : List.of(alias)) {
            if (store.size() > 1
                    && store.getKey(each, password) instanceof PrivateKey key
                    && key.getEncoded() != null) {
                KeyStore one = KeyStore.getInstance(store.getType());
                try {
                    one.load(null, null);
                } catch (IOException e) {
                    throw new IllegalStateException("an empty store reads nothing", e);
                }
                one.setKeyEntry(each, key, password, store.getCertificateChain(each));
                return one;
            }
        }
        return store;
    }

    private static void requireValidity(X509Certificate own) {
        try {
            own.checkValidity();
        } catch (CertificateException e) {
            throw new IllegalArgumentException(
                    "the certificate of %s is valid only from %s to %s: renew it, or check the clock"
                            .formatted(
                                    name(own),
                                    own.getNotBefore().toInstant(),
                                    own.getNotAfter().toInstant()));
        }
    }

    private static boolean isForServers(X509Certificate own) {
        boolean[] usage = own.getKeyUsage();
        return (usage == null || usage[DIGITAL_SIGNATURE] || usage[KEY_ENCIPHERMENT])
                && hasUsage(own, SERVER_AUTH);
    }

    static boolean isForClients(X509Certificate own) {
        return hasUsage(own, CLIENT_AUTH);
    }

    private static boolean hasUsage(X509Certificate own, String wanted) {
        try {
            List<String> usages = own.getExtendedKeyUsage();
            return usages == null || usages.contains(wanted) || usages.contains(ANY_USAGE);
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    /** For an uncommon algorithm, it compares only the algorithms. */
    static boolean matches(Certificate certificate, PrivateKey key)
            throws GeneralSecurityException {
        if (!certificate.getPublicKey().getAlgorithm().equals(key.getAlgorithm())) {
            return false;
        }
        String algorithm = SIGNATURES.get(key.getAlgorithm());
        if (algorithm == null) {
            return true;
        }
        byte[] text = certificate.getEncoded();
        Signature checking = Signature.getInstance(algorithm);
        checking.initVerify(certificate.getPublicKey());
        checking.update(text);
        try {
            return checking.verify(sign(key, text));
        } catch (SignatureException | InvalidKeyException e) {
            // The keys differ in size or curve.
            return false;
        }
    }

    private static byte[] sign(PrivateKey key, byte[] text) throws GeneralSecurityException {
        Signature signing = Signature.getInstance(SIGNATURES.get(key.getAlgorithm()));
        signing.initSign(key);
        signing.update(text);
        return signing.sign();
    }

    /**
     * The key's certificate, followed by each one's issuer. Unrelated certificates are dropped.
     *
     * @param certificates in any order
     * @throws IllegalArgumentException if none of them matches the key
     */
    public static List<X509Certificate> chain(PrivateKey key, List<X509Certificate> certificates)
            throws GeneralSecurityException {
        var chain = new ArrayList<X509Certificate>();
        for (X509Certificate candidate : certificates) {
            if (chain.isEmpty() && matches(candidate, key)) {
                chain.add(candidate);
            }
        }
        if (chain.isEmpty()) {
            throw new IllegalArgumentException(MISMATCH);
        }
        while (true) {
            var issuerName = chain.getLast().getIssuerX500Principal();
            var issuer =
                    certificates.stream()
                            .filter(each -> each.getSubjectX500Principal().equals(issuerName))
                            .filter(each -> !chain.contains(each))
                            .findFirst();
            if (issuer.isEmpty()) {
                return chain;
            }
            chain.add(issuer.get());
        }
    }

    /**
     * Whether the certificate lacks the usage clientAuth, and a server with this trust store
     * rejects it. Java ignores the usage of a certificate that is itself in the trust store.
     */
    public static boolean isRejectedFromClients(KeyStore store, X509TrustManager trust) {
        return lacksClientAuth(store) && !isTrusted(store, trust, false);
    }

    /**
     * Like {@link #isRejectedFromClients}, but false if the trust store is meant for other
     * certificates.
     */
    static boolean isServerOnly(KeyStore store, X509TrustManager trust) {
        return isRejectedFromClients(store, trust) && isTrusted(store, trust, true);
    }

    static boolean lacksClientAuth(KeyStore store) {
        return chains(store).stream().noneMatch(chain -> isForClients(chain.getFirst()));
    }

    static boolean isTrusted(KeyStore store, X509TrustManager trust, boolean asServer) {
        return chains(store).stream().anyMatch(chain -> isTrusted(chain, trust, asServer));
    }

    private static boolean isTrusted(
            List<X509Certificate> chain, X509TrustManager trust, boolean asServer) {
        X509Certificate[] presented = chain.toArray(X509Certificate[]::new);
        try {
            if (asServer) {
                trust.checkServerTrusted(presented, ANY_KEY_EXCHANGE);
            } else {
                trust.checkClientTrusted(presented, ANY_KEY_EXCHANGE);
            }
            return true;
        } catch (CertificateException | RuntimeException e) {
            // An empty trust store causes a RuntimeException.
            return false;
        }
    }

    /**
     * @param store null for the JVM's default trust store
     */
    static X509ExtendedTrustManager trust(@Nullable KeyStore store) {
        try {
            var factory =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the trust store cannot be used", e);
        }
    }

    /** All certificates in the store's key chains, in PEM format. */
    static String asPem(KeyStore store) throws GeneralSecurityException {
        var encoder = Base64.getMimeEncoder(64, new byte[] {'\n'});
        var text = new StringBuilder();
        for (X509Certificate certificate : all(store)) {
            text.append("-----BEGIN CERTIFICATE-----\n")
                    .append(encoder.encodeToString(certificate.getEncoded()))
                    .append("\n-----END CERTIFICATE-----\n");
        }
        return text.toString();
    }

    /** The certificate's subject and expiry date, for log messages. */
    public static String describe(KeyStore store) {
        return all(store).stream()
                .findFirst()
                .map(own -> "%s, valid until %tF".formatted(name(own), own.getNotAfter()))
                .orElse("none");
    }

    /** The subject, or else the host names: some public CAs leave the subject empty. */
    static String name(X509Certificate certificate) {
        String subject = certificate.getSubjectX500Principal().toString();
        return subject.isEmpty() ? String.join(", ", hosts(certificate)) : subject;
    }

    /** The subject alternative names. */
    static List<String> hosts(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .filter(name -> HOST_NAME_TYPES.contains(name.getFirst()))
                            .map(name -> String.valueOf(name.get(SUBJECT_NAME)))
                            .toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }

    /** All certificates in the store's key chains. */
    public static List<X509Certificate> all(KeyStore store) {
        return chains(store).stream().flatMap(List::stream).toList();
    }

    static List<List<X509Certificate>> chains(KeyStore store) {
        var found = new ArrayList<List<X509Certificate>>();
        try {
            for (String alias : Collections.list(store.aliases())) {
                Certificate[] chain = store.getCertificateChain(alias);
                if (chain != null && chain.length > 0) {
                    found.add(Arrays.stream(chain).map(X509Certificate.class::cast).toList());
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key store is not loaded", e);
        }
        return found;
    }
}
