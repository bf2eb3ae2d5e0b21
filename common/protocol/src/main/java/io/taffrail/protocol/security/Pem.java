package io.taffrail.protocol.security;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.pem.PemContent;

/**
 * Builds a key store from PEM text with Spring Boot's parser. Kafka's reader accepts only PKCS #8
 * keys, and only chains that begin with the key's certificate.
 */
final class Pem {

    private static final Pattern KEY_START =
            Pattern.compile("-----BEGIN [A-Z0-9 ]*PRIVATE KEY-----");

    /** The parser would also take a signing request for one, and skip a damaged one. */
    private static final Pattern CERTIFICATE =
            Pattern.compile("(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----");

    private static final String CONVERT = "convert it with `openssl pkcs8 -topk8`";

    private Pem() {}

    /**
     * A store with the key and its chain. Both texts may be the same.
     *
     * @param password decrypts the key if it is encrypted, and protects it in the store
     * @throws IllegalArgumentException if the key is missing or matches no certificate
     */
    static KeyStore keyStore(String keyText, String chainText, char @Nullable [] password)
            throws GeneralSecurityException, IOException {
        List<X509Certificate> certificates = certificates(chainText);
        PrivateKey key = key(keyText, password);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "node",
                key,
                password,
                Certificates.chain(key, certificates).toArray(X509Certificate[]::new));
        return store;
    }

    private static List<X509Certificate> certificates(String text) {
        List<X509Certificate> certificates = new ArrayList<>();
        for (MatchResult block : CERTIFICATE.matcher(text).results().toList()) {
            try {
                certificates.addAll(content(block.group()).getCertificates());
            } catch (IllegalStateException e) {
                throw new IllegalArgumentException(
                        "certificate %d is damaged: replace it".formatted(certificates.size() + 1),
                        e);
            }
        }
        if (certificates.isEmpty()) {
            throw new IllegalArgumentException(
                    "there is no certificate in PEM format (BEGIN CERTIFICATE)");
        }
        return certificates;
    }

    private static PrivateKey key(String text, char @Nullable [] password) {
        // The parser would choose one of several keys silently.
        long count = KEY_START.matcher(text).results().count();
        if (count != 1) {
            throw new IllegalArgumentException(
                    "there are %d private keys: provide exactly one, in PEM format"
                            .formatted(count));
        }
        try {
            return Objects.requireNonNull(
                    content(text).getPrivateKey(password == null ? null : new String(password)));
        } catch (IllegalStateException e) {
            if (!text.contains("BEGIN ENCRYPTED PRIVATE KEY")) {
                throw new IllegalArgumentException(
                        "the private key is damaged, or in an unsupported format such as OpenSSL's legacy encryption: "
                                + CONVERT);
            }
            throw new IllegalArgumentException(
                    password == null
                            ? "the private key is encrypted: set ssl.key.password"
                            : "the private key cannot be decrypted: check ssl.key.password, and if its cipher is not AES, "
                                    + CONVERT);
        }
    }

    /** Kafka's settings can have PEM on one line, but the parser requires line breaks. */
    private static PemContent content(String text) {
        return Objects.requireNonNull(
                PemContent.of(
                        text.replaceAll("(-----(?:BEGIN|END) [A-Z0-9 ]+-----)|\\s+", "\n$1\n")));
    }
}
