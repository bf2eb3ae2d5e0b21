package io.taffrail.service;

import io.taffrail.certificate.FailureCauses;
import io.taffrail.protocol.security.Certificates;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.ssl.PemSslBundleProperties;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/**
 * Spring's SSL bundles, with the rules of the Kafka listeners for the HTTP server's: its chain may
 * be in any order, and a certificate that cannot work is rejected. Thread-safe.
 */
final class CheckedBundles extends DefaultSslBundleRegistry {

    private static final Logger LOG = LoggerFactory.getLogger(CheckedBundles.class);

    private final @Nullable String served;
    private final Map<String, PemSslBundleProperties> pemFiles;

    /**
     * @param served the name of the HTTP server's bundle; null if it uses none
     */
    CheckedBundles(@Nullable String served, Map<String, PemSslBundleProperties> pemFiles) {
        this.served = served;
        this.pemFiles = pemFiles;
    }

    @Override
    public void registerBundle(String name, SslBundle bundle) {
        super.registerBundle(
                name, name.equals(served) ? checkedAtStart(bundle, pemFiles.get(name)) : bundle);
    }

    /** Replaces the HTTP server's bundle, or throws if the new one cannot work. */
    void reload(String name, SslBundle bundle) throws GeneralSecurityException {
        updateBundle(name, checked(bundle, pemFiles.get(name)));
    }

    /**
     * @param files null unless the bundle is in PEM format
     * @throws IllegalArgumentException if the certificate cannot work
     */
    private static SslBundle checkedAtStart(
            SslBundle bundle, @Nullable PemSslBundleProperties files) {
        try {
            return checked(bundle, files);
        } catch (RuntimeException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "the HTTPS listener cannot use its certificates: " + FailureCauses.reason(e));
        }
    }

    private static SslBundle checked(SslBundle given, @Nullable PemSslBundleProperties files)
            throws GeneralSecurityException {
        SslBundle bundle = files == null ? given : inOrder(given, files.getKeystore());
        // Spring reads a store at its first use, which must not be after the bundle is replaced.
        var _ = bundle.getStores().getTrustStore();
        KeyStore own = presented(bundle);
        if (own != null) {
            Certificates.check(own, password(bundle), true);
            LOG.info("the HTTPS listener uses the certificate of {}", Certificates.describe(own));
        }
        return bundle;
    }

    /** The key entry that the server presents. The store may have others, such as expired ones. */
    static @Nullable KeyStore presented(SslBundle bundle) {
        KeyStore all = bundle.getStores().getKeyStore();
        try {
            return all == null
                    ? null
                    : Certificates.selected(all, bundle.getKey().getAlias(), password(bundle));
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the key cannot be read", e);
        }
    }

    private static char @Nullable [] password(SslBundle bundle) {
        String password = bundle.getKey().getPassword();
        if (password == null) {
            password = bundle.getStores().getKeyStorePassword();
        }
        return password == null ? null : password.toCharArray();
    }

    /** Reads the files again, because Spring's key store fails unless the chain is in order. */
    private static SslBundle inOrder(SslBundle given, PemSslBundleProperties.Store files)
            throws GeneralSecurityException {
        PemSslStore read =
                PemSslStore.load(
                        new PemSslStoreDetails(
                                files.getType(),
                                files.getCertificate(),
                                files.getPrivateKey(),
                                files.getPrivateKeyPassword()));
        PrivateKey key = read == null ? null : read.privateKey();
        List<X509Certificate> certificates = read == null ? null : read.certificates();
        if (key == null || certificates == null) {
            throw new IllegalArgumentException(
                    "the certificate or its key is missing: set server.ssl.certificate and server.ssl.certificate-private-key");
        }
        PemSslStore ordered =
                PemSslStore.of(
                        files.getType(),
                        given.getKey().getAlias(),
                        given.getKey().getPassword(),
                        Certificates.chain(key, certificates),
                        key);
        var stores =
                SslStoreBundle.of(
                        new PemSslStoreBundle(ordered, null).getKeyStore(),
                        given.getStores().getKeyStorePassword(),
                        given.getStores().getTrustStore());
        return SslBundle.of(stores, given.getKey(), given.getOptions(), given.getProtocol());
    }
}
