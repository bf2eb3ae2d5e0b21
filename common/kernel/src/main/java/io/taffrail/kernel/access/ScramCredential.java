package io.taffrail.kernel.access;

/**
 * The stored form of a password, from which the password cannot be recovered (RFC 5802). Binary
 * values are in Base64.
 *
 * @param mechanism {@code SCRAM-SHA-256} or {@code SCRAM-SHA-512}
 */
public record ScramCredential(
        String mechanism, String salt, String storedKey, String serverKey, int iterations) {

    /** Omits the keys, so that they are never logged. */
    @Override
    public String toString() {
        return mechanism + " with " + iterations + " iterations";
    }
}
