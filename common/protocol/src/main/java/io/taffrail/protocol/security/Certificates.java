package io.taffrail.protocol.security;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates and describes a node's own certificate chains. */
final class Certificates {

    private static final Map<String, String> SIGNATURES =
            Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA");

    private Certificates() {}

    /**
     * Checks that each key matches its certificate. The files are often replaced one at a time, and
     * Java reports a mismatch only to clients.
     *
     * @throws IllegalArgumentException if the certificate cannot be used
     */
    static void check(KeyStore store, char @Nullable [] password) {
        try {
            for (String alias : Collections.list(store.aliases())) {
                if (store.isKeyEntry(alias)
                        && store.getKey(alias, password) instanceof PrivateKey key) {
                    check(store.getCertificate(alias), key);
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
        }
    }

    private static void check(Certificate certificate, PrivateKey key)
            throws GeneralSecurityException {
        if (certificate instanceof X509Certificate known) {
            known.checkValidity();
        }
        String algorithm = SIGNATURES.get(key.getAlgorithm());
        if (algorithm == null) {
            return;
        }
        byte[] text = certificate.getEncoded();
        Signature signing = Signature.getInstance(algorithm);
        signing.initSign(key);
        signing.update(text);
        byte[] signature = signing.sign();
        boolean matchesCertificate = false;
        if (certificate.getPublicKey().getAlgorithm().equals(key.getAlgorithm())) {
            Signature checking = Signature.getInstance(algorithm);
            checking.initVerify(certificate.getPublicKey());
            checking.update(text);
            matchesCertificate = checking.verify(signature);
        }
        if (!matchesCertificate) {
            throw new IllegalArgumentException(
                    "the private key does not match the certificate: replace both files");
        }
    }

    /** All certificates in the store's key chains, in PEM format. */
    static String asPem(KeyStore store) throws GeneralSecurityException {
        var encoder = Base64.getMimeEncoder(64, new byte[] {'\n'});
        var text = new StringBuilder();
        for (X509Certificate certificate : chains(store)) {
            text.append("-----BEGIN CERTIFICATE-----\n")
                    .append(encoder.encodeToString(certificate.getEncoded()))
                    .append("\n-----END CERTIFICATE-----\n");
        }
        return text.toString();
    }

    /** The certificate's subject and expiry date, for log messages. */
    static String describe(KeyStore store) {
        try {
            return chains(store).stream()
                    .findFirst()
                    .map(own ->
                            "%s, valid until %tF"
                                    .formatted(own.getSubjectX500Principal(), own.getNotAfter()))
                    .orElse("none");
        } catch (GeneralSecurityException e) {
            return e.toString();
        }
    }

    private static List<X509Certificate> chains(KeyStore store) throws GeneralSecurityException {
        var found = new ArrayList<X509Certificate>();
        for (String alias : Collections.list(store.aliases())) {
            Certificate[] chain = store.getCertificateChain(alias);
            if (chain != null) {
                for (Certificate each : chain) {
                    if (each instanceof X509Certificate known) {
                        found.add(known);
                    }
                }
            }
        }
        return found;
    }
}
