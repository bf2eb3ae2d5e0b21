package io.taffrail.kernel.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * An API key as a program sends it, {@code ID.SECRET}: letters, digits, {@code -} and {@code _} on
 * both sides of the dot. A user who makes it shows it once; of the secret only a hash is kept.
 */
public record KeyText(String id, String secret) {

    private static final int ID_BYTES = 9;
    private static final int SECRET_BYTES = 33;
    private static final String FORM = "[A-Za-z0-9_-]+\\.[A-Za-z0-9_-]+";

    /**
     * @param random which no one can foresee, such as a {@link java.security.SecureRandom}
     */
    public static KeyText make(RandomGenerator random) {
        return new KeyText(text(random, ID_BYTES), text(random, SECRET_BYTES));
    }

    /** Null for a text that is no key. */
    public static @Nullable KeyText parse(String text) {
        if (!text.matches(FORM)) {
            return null;
        }
        int dot = text.indexOf('.');
        return new KeyText(text.substring(0, dot), text.substring(dot + 1));
    }

    /** What the cluster keeps of it. */
    public ApiKey kept(String user, long createdMs, long expiresMs) {
        return new ApiKey(id, user, secretHash(), createdMs, expiresMs);
    }

    /** Whether it is the key that was kept, and has not ended. */
    public boolean opens(ApiKey kept, long nowMs) {
        boolean isRight =
                MessageDigest.isEqual(bytes(secretHash()), bytes(kept.secretHash()))
                        && id.equals(kept.id());
        return isRight && nowMs < kept.expiresMs();
    }

    private String secretHash() {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(bytes(secret));
            return Base64.getEncoder().encodeToString(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(RandomGenerator random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** What a client sends. */
    public String text() {
        return id + "." + secret;
    }

    /** Without the secret, which does not belong into logs. */
    @Override
    public String toString() {
        return "key " + id;
    }
}
