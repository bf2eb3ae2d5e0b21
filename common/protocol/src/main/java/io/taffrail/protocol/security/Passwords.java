package io.taffrail.protocol.security;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.runtime.Clock;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.jspecify.annotations.Nullable;

/**
 * Creates SCRAM credentials and verifies passwords against them. Verification is deliberately slow
 * (milliseconds), and HTTP clients send the password with every request, so a correct password is
 * cached for a few minutes. Thread-safe.
 */
public final class Passwords {

    /** The SCRAM minimum, as in {@code kafka-configs}. Clients must compute the iterations too. */
    private static final int ITERATIONS = 4_096;

    private static final long CACHE_MS = 300_000;
    private static final int CACHE_ENTRIES_MAX = 10_000;

    /** Checked for unknown users, so that rejecting them takes as long as a wrong password. */
    private static final ScramCredential DUMMY_CREDENTIAL =
            credential(ScramMechanism.SCRAM_SHA_256.mechanismName(), "nobody");

    private final Clock clock;

    /** Limits hashing to half of the CPUs, so that password guessing cannot starve other work. */
    private final Semaphore hashingPermits =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

    private final byte[] key = formatter(ScramMechanism.SCRAM_SHA_256).secureRandomBytes();

    /** Verified passwords by credential, with the most recently used last. */
    private final Map<ScramCredential, CacheEntry> verified = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * @param digest an HMAC of the password, with a key that only this process has
     */
    private record CacheEntry(byte[] digest, long untilMs) {}

    public Passwords(Clock clock) {
        this.clock = clock;
    }

    /** Whether that user exists and has that password. */
    public boolean isCorrect(AccessImage users, String user, String password) {
        return matching(users, user, password).isPresent();
    }

    /** The credential that the password matches. A user can have one for each mechanism. */
    Optional<ScramCredential> matching(AccessImage users, String user, String password) {
        Map<String, ScramCredential> credentials = users.credentials(user);
        if (credentials.isEmpty() || password.isEmpty()) {
            matches(DUMMY_CREDENTIAL, "somebody");
            return Optional.empty();
        }
        byte[] digest = digest(password);
        return credentials.values().stream()
                .filter(credential -> isCached(credential, digest))
                .findFirst()
                .or(() -> computed(credentials, password, digest));
    }

    private Optional<ScramCredential> computed(
            Map<String, ScramCredential> credentials, String password, byte[] digest) {
        Optional<ScramCredential> found =
                credentials.values().stream()
                        .filter(credential -> matches(credential, password))
                        .findFirst();
        found.ifPresent(credential -> cache(credential, digest));
        return found;
    }

    /**
     * Derives the credential to store for a new password.
     *
     * @param mechanism {@code SCRAM-SHA-256} or {@code SCRAM-SHA-512}
     * @throws IllegalArgumentException for another mechanism or an empty password
     */
    public static ScramCredential credential(String mechanism, String password) {
        if (!ScramMechanism.isScram(mechanism)) {
            throw new IllegalArgumentException(
                    "passwords cannot be stored for mechanism %s: use one of %s"
                            .formatted(mechanism, ScramMechanism.mechanismNames()));
        }
        if (password.isEmpty()) {
            throw new IllegalArgumentException("the password must not be empty");
        }
        var made =
                formatter(ScramMechanism.forMechanismName(mechanism))
                        .generateCredential(password, ITERATIONS);
        return new ScramCredential(
                mechanism,
                text(made.salt()),
                text(made.storedKey()),
                text(made.serverKey()),
                made.iterations());
    }

    /** Compares in constant time. */
    static boolean areSame(@Nullable String known, String given) {
        return known != null
                && MessageDigest.isEqual(
                        ScramFormatter.toBytes(known), ScramFormatter.toBytes(given));
    }

    private boolean matches(ScramCredential credential, String password) {
        ScramFormatter formatter =
                formatter(ScramMechanism.forMechanismName(credential.mechanism()));
        hashingPermits.acquireUninterruptibly();
        try {
            byte[] salted =
                    formatter.saltedPassword(
                            password, bytes(credential.salt()), credential.iterations());
            return MessageDigest.isEqual(
                    formatter.storedKey(formatter.clientKey(salted)),
                    bytes(credential.storedKey()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        } finally {
            hashingPermits.release();
        }
    }

    private byte[] digest(String password) {
        try {
            return formatter(ScramMechanism.SCRAM_SHA_256)
                    .hmac(key, ScramFormatter.toBytes(password));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private boolean isCached(ScramCredential credential, byte[] digest) {
        synchronized (verified) {
            CacheEntry known = verified.get(credential);
            return known != null
                    && clock.stopwatchMs() < known.untilMs()
                    && MessageDigest.isEqual(known.digest(), digest);
        }
    }

    private void cache(ScramCredential credential, byte[] digest) {
        synchronized (verified) {
            verified.put(credential, new CacheEntry(digest, clock.stopwatchMs() + CACHE_MS));
            if (verified.size() > CACHE_ENTRIES_MAX) {
                verified.remove(verified.keySet().iterator().next());
            }
        }
    }

    private static ScramFormatter formatter(ScramMechanism mechanism) {
        try {
            return new ScramFormatter(mechanism);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + mechanism, e);
        }
    }

    static org.apache.kafka.common.security.scram.ScramCredential toKafka(
            ScramCredential credential) {
        return new org.apache.kafka.common.security.scram.ScramCredential(
                bytes(credential.salt()),
                bytes(credential.storedKey()),
                bytes(credential.serverKey()),
                credential.iterations());
    }

    private static String text(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static byte[] bytes(String text) {
        return Base64.getDecoder().decode(text);
    }
}
