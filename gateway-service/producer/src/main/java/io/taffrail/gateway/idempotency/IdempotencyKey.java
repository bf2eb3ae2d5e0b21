package io.taffrail.gateway.idempotency;

import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * What stands for a request with an idempotency key.
 *
 * @param key stands for the key, whose it is and what it is good for
 * @param fingerprint stands for all that the request says: a repetition has the same
 */
public record IdempotencyKey(KeyHash key, KeyHash fingerprint) {

    /** Of these hashes no one can make two that are alike, to get the answer of another request. */
    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /** The first half of what the digest has taken. */
    public static KeyHash hash(MessageDigest digest) {
        ByteBuffer bytes = ByteBuffer.wrap(digest.digest());
        return new KeyHash(bytes.getLong(), bytes.getLong());
    }
}
