package io.taffrail.gateway.inbound;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.SignatureException;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** An algorithm of the JDK that checks signatures with a configured key. Immutable. */
sealed interface SignatureScheme {

    /** Receives the signed content in parts. */
    interface Check {
        void update(byte[] part) throws GeneralSecurityException;

        boolean matches() throws GeneralSecurityException;
    }

    /**
     * @throws GeneralSecurityException if the key is invalid
     */
    Check begin(byte[] key, List<byte[]> signatures) throws GeneralSecurityException;

    static SignatureScheme of(String name) {
        return switch (name) {
            case "ecdsa" -> new PublicKeyScheme("EC", "SHA256withECDSA", "");
            // The key is bare, and gets the header of RFC 8410.
            case "ed25519" -> new PublicKeyScheme("Ed25519", "Ed25519", "302a300506032b6570032100");
            default ->
                    new Hmac(
                            Stream.of(name.split("-or-"))
                                    .map(hash -> "Hmac" + hash.toUpperCase(Locale.ROOT))
                                    .toList());
        };
    }

    static Mac mac(String algorithm, byte[] key) throws GeneralSecurityException {
        Mac mac = Mac.getInstance(algorithm);
        mac.init(new SecretKeySpec(key, algorithm));
        return mac;
    }

    /** Any of the signatures can match, with any of the algorithms. */
    record Hmac(List<String> algorithms) implements SignatureScheme {
        @Override
        public Check begin(byte[] key, List<byte[]> signatures) throws GeneralSecurityException {
            List<Mac> macs = new ArrayList<>();
            for (String algorithm : algorithms) {
                macs.add(mac(algorithm, key));
            }
            return new Check() {
                @Override
                public void update(byte[] part) {
                    macs.forEach(each -> each.update(part));
                }

                @Override
                public boolean matches() {
                    return macs.stream()
                            .map(Mac::doFinal)
                            .anyMatch(expected ->
                                    signatures.stream()
                                            .anyMatch(
                                                    each -> MessageDigest.isEqual(expected, each)));
                }
            };
        }
    }

    /** Only the first signature counts, because each check is expensive. */
    record PublicKeyScheme(String keyType, String algorithm, String keyPrefix)
            implements SignatureScheme {
        @Override
        public Check begin(byte[] key, List<byte[]> signatures) throws GeneralSecurityException {
            var verifier = java.security.Signature.getInstance(algorithm);
            byte[] encoded = HexFormat.of().parseHex(keyPrefix + HexFormat.of().formatHex(key));
            verifier.initVerify(
                    KeyFactory.getInstance(keyType)
                            .generatePublic(new X509EncodedKeySpec(encoded)));
            return new Check() {
                @Override
                public void update(byte[] part) throws GeneralSecurityException {
                    verifier.update(part);
                }

                @Override
                public boolean matches() {
                    try {
                        return verifier.verify(signatures.getFirst());
                    } catch (SignatureException malformed) {
                        return false;
                    }
                }
            };
        }
    }
}
