package io.taffrail.gateway.app.signin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * What all nodes of the cluster know and no one else does. Each use has a key of its own that
 * follows from it (RFC 5869), so any gateway accepts what another one has signed.
 */
public final class ClusterSecret {

    /** The setting that nodes have for proving to each other that they are nodes. */
    public static final String SETTING = "taffrail.security.node-secret-file";

    private static final int BYTES = 32;

    private final byte[] secret;
    private final boolean isShared;

    private ClusterSecret(byte[] secret, boolean isShared) {
        this.secret = secret;
        this.isShared = isShared;
    }

    /**
     * @param file null for a gateway that shares nothing: what it signs ends with it
     * @throws IllegalArgumentException naming a file that cannot be used
     */
    public static ClusterSecret read(@Nullable Path file) {
        if (file == null) {
            byte[] own = new byte[BYTES];
            new SecureRandom().nextBytes(own);
            return new ClusterSecret(own, false);
        }
        try {
            String text = Files.readString(file, StandardCharsets.UTF_8).strip();
            if (text.isEmpty()) {
                throw new IllegalArgumentException(SETTING + " " + file + " is empty");
            }
            return new ClusterSecret(text.getBytes(StandardCharsets.UTF_8), true);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    SETTING + " " + file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Whether other gateways accept what this one signs, and this one after its next start. */
    public boolean isShared() {
        return isShared;
    }

    /** A key for HMAC-SHA-256. */
    SecretKey key(String use) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveKey(
                            "HmacSHA256",
                            HKDFParameterSpec.ofExtract()
                                    .addIKM(secret)
                                    .thenExpand(use.getBytes(StandardCharsets.UTF_8), BYTES));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support key derivation", e);
        }
    }
}
