package io.taffrail.protocol.security;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;

/**
 * Proves that a controller has the node secret. The proof is an HMAC of the certificate's public
 * key, so it is useless without the private key. Ratis authenticates only with TLS, so the proof is
 * the subject of an unsigned certificate at the end of the client's chain.
 */
final class SecretProof {

    private static final X500Principal ISSUER = new X500Principal("CN=Taffrail node secret");
    private static final String PURPOSE = "taffrail quorum key";
    private static final byte[] SERIAL_NUMBER = Der.ofHex("020101");
    private static final byte[] SHA256_WITH_RSA = Der.ofHex("300d06092a864886f70d01010b0500");
    private static final byte[] NO_SIGNATURE = Der.ofHex("03020000");

    private SecretProof() {}

    static X509Certificate[] append(X509Certificate[] chain, NodeSecret secret)
            throws GeneralSecurityException {
        byte[] content =
                Der.sequence(
                        SERIAL_NUMBER,
                        SHA256_WITH_RSA,
                        ISSUER.getEncoded(),
                        Der.sequence(time("19700101000000Z"), time("99991231235959Z")),
                        subject(chain[0], secret).getEncoded(),
                        chain[0].getPublicKey().getEncoded());
        X509Certificate[] extended = Arrays.copyOf(chain, chain.length + 1);
        var encoded =
                new ByteArrayInputStream(Der.sequence(content, SHA256_WITH_RSA, NO_SIGNATURE));
        extended[chain.length] =
                (X509Certificate)
                        CertificateFactory.getInstance("X.509").generateCertificate(encoded);
        return extended;
    }

    static boolean isIn(X509Certificate[] chain) {
        return chain.length > 1 && chain[chain.length - 1].getIssuerX500Principal().equals(ISSUER);
    }

    /**
     * Verifies the proof at the end of a client's chain.
     *
     * @return the chain without it, which the caller must verify
     */
    static X509Certificate[] verify(X509Certificate[] chain, NodeSecret secret)
            throws CertificateException {
        if (!isIn(chain)) {
            throw new CertificateException(
                    "it has not proved the node secret: upgrade that controller, and set its taffrail.security.node-secret-file");
        }
        if (!MessageDigest.isEqual(
                chain[chain.length - 1].getSubjectX500Principal().getEncoded(),
                subject(chain[0], secret).getEncoded())) {
            throw new CertificateException(
                    "the node secrets differ: set taffrail.security.node-secret-file to the same secret on all controllers");
        }
        return Arrays.copyOf(chain, chain.length - 1);
    }

    private static X500Principal subject(X509Certificate own, NodeSecret secret) {
        byte[] mac = secret.mac(PURPOSE, own.getPublicKey().getEncoded());
        return new X500Principal("CN=" + HexFormat.of().formatHex(mac));
    }

    private static byte[] time(String text) {
        return Der.value(Der.GENERALIZED_TIME, text.getBytes(StandardCharsets.US_ASCII));
    }
}
