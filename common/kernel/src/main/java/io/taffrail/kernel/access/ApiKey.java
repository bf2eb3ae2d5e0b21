package io.taffrail.kernel.access;

/**
 * A secret with which a program authenticates as a user over HTTP.
 *
 * @param id the public first part of the key
 * @param secretHash the SHA-256 of the rest in Base64, which needs no salt because the secret is
 *     random
 * @param expiresMs the expiry time, or {@link #NEVER}
 * @param lastUsedMs 0 if unknown; updated at most once an hour
 */
public record ApiKey(
        String id,
        String user,
        String secretHash,
        long createdMs,
        long expiresMs,
        String label,
        Origin origin,
        long lastUsedMs) {

    public static final long NEVER = Long.MAX_VALUE;

    /** A key as it is stored below feature level 6. */
    public ApiKey(String id, String user, String secretHash, long createdMs, long expiresMs) {
        this(id, user, secretHash, createdMs, expiresMs, "", Origin.NONE, 0);
    }

    /** Without the fields that need level 6. */
    public ApiKey plain() {
        return new ApiKey(id, user, secretHash, createdMs, expiresMs);
    }

    public ApiKey with(String newLabel, Origin newOrigin) {
        return new ApiKey(
                id, user, secretHash, createdMs, expiresMs, newLabel, newOrigin, lastUsedMs);
    }

    public ApiKey usedAt(long nowMs) {
        return new ApiKey(id, user, secretHash, createdMs, expiresMs, label, origin, nowMs);
    }

    /** Omits the hash, which must not be logged. */
    @Override
    public String toString() {
        return "key " + id + " of " + user;
    }
}
