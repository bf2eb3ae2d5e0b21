package io.taffrail.kernel.access;

/**
 * A secret by which a program signs in over HTTP as a user.
 *
 * @param id shown to people, and the first part of the key
 * @param secretHash SHA-256 of the rest, in Base64; it is random, so that it needs no salt
 * @param expiresMs {@link #NEVER}, or when it ends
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

    /** As keys are stored below level 6. */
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

    /** It does not belong into logs either. */
    @Override
    public String toString() {
        return "key " + id + " of " + user;
    }
}
