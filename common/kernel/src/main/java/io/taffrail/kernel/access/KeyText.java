package io.taffrail.kernel.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * An API key as a client sends it: {@code ID.SECRET}, with letters, digits, {@code -} and {@code _}
 * on both sides of the dot. It is shown once when it is created, and only a hash of the secret is
 * stored.
 */
public record KeyText(String id, String secret) {

    private static final int ID_BYTES = 9;
    private static final int SECRET_BYTES = 33;
    private static final String FORM = "[A-Za-z0-9_-]+\\.[A-Za-z0-9_-]+";

    /**
     * @param random an unpredictable source, such as a {@link java.security.SecureRandom}
     */
    public static KeyText generate(RandomGenerator random) {
        return new KeyText(text(random, ID_BYTES), text(random, SECRET_BYTES));
    }

    /** Returns null if the text is not a key. */
    public static @Nullable KeyText parse(String text) {
        if (!text.matches(FORM)) {
            return null;
        }
        int dot = text.indexOf('.');
        return new KeyText(text.substring(0, dot), text.substring(dot + 1));
    }

    /** The form in which the cluster stores the key. */
    public ApiKey toStored(String user, long createdMs, long expiresMs) {
        return new ApiKey(id, user, secretHash(), createdMs, expiresMs);
    }

    /** Whether this key matches the stored one, and has not expired. */
    public boolean matches(ApiKey stored, long nowMs) {
        boolean isMatch =
                MessageDigest.isEqual(bytes(secretHash()), bytes(stored.secretHash()))
                        && id.equals(stored.id());
        return isMatch && nowMs < stored.expiresMs();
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

    /** The key as a client sends it. */
    public String text() {
        return id + "." + secret;
    }

    /** Omits the secret, which must not be logged. */
    @Override
    public String toString() {
        return "key " + id;
    }
}
