package io.taffrail.gateway.idempotency;

import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Identifies a request with an idempotency key.
 *
 * @param key the hash of the key, its owner and its scope
 * @param fingerprint the hash of the request's content, which is the same for a retry
 */
public record IdempotencyKey(KeyHash key, KeyHash fingerprint) {

    /**
     * Collision-resistant, so that a client cannot craft a request that gets another request's
     * response.
     */
    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /** The first 128 bits of the digest. */
    public static KeyHash hash(MessageDigest digest) {
        ByteBuffer bytes = ByteBuffer.wrap(digest.digest());
        return new KeyHash(bytes.getLong(), bytes.getLong());
    }
}
