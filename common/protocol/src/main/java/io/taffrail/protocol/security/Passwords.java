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
 * Checks a password against what the metadata keep of it, and makes that. To tell a password from a
 * credential takes milliseconds on purpose, and HTTP sends it with every request, so a right one is
 * recognized for some minutes. Any thread.
 */
public final class Passwords {

    /** As {@code kafka-configs} does: what SCRAM asks for at least, and a client computes too. */
    private static final int ITERATIONS = 4_096;

    private static final long REMEMBERED_MS = 300_000;
    private static final int REMEMBERED_MAX = 10_000;

    /** For users that do not exist, so that they are refused as late as others. */
    private static final ScramCredential NOBODYS =
            credential(ScramMechanism.SCRAM_SHA_256.mechanismName(), "nobody");

    private final Clock clock;

    /** Half of the processors compute, so that guesses do not take them from everybody else. */
    private final Semaphore places =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

    private final byte[] key = formatter(ScramMechanism.SCRAM_SHA_256).secureRandomBytes();

    /** Right passwords by their credentials, the one that was used last at the end. */
    private final Map<ScramCredential, Remembered> right = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * @param mark of the password, made with a key that this process alone has
     */
    private record Remembered(byte[] mark, long untilMs) {}

    public Passwords(Clock clock) {
        this.clock = clock;
    }

    /** Whether that user exists and has that password. */
    public boolean isRight(AccessImage users, String user, String password) {
        return matching(users, user, password).isPresent();
    }

    /** The credential that the password is right for; a user can have one for each mechanism. */
    Optional<ScramCredential> matching(AccessImage users, String user, String password) {
        Map<String, ScramCredential> credentials = users.credentials(user);
        if (credentials.isEmpty() || password.isEmpty()) {
            isOf(NOBODYS, "somebody");
            return Optional.empty();
        }
        byte[] mark = mark(password);
        return credentials.values().stream()
                .filter(credential -> isRemembered(credential, mark))
                .findFirst()
                .or(() -> computed(credentials, password, mark));
    }

    private Optional<ScramCredential> computed(
            Map<String, ScramCredential> credentials, String password, byte[] mark) {
        Optional<ScramCredential> found =
                credentials.values().stream()
                        .filter(credential -> isOf(credential, password))
                        .findFirst();
        found.ifPresent(credential -> remember(credential, mark));
        return found;
    }

    /**
     * What to keep of a new password.
     *
     * @param mechanism {@code SCRAM-SHA-256} or {@code SCRAM-SHA-512}
     * @throws IllegalArgumentException for another mechanism or no password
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

    /** In a time that does not tell how much of it is right. */
    static boolean areSame(@Nullable String known, String given) {
        return known != null
                && MessageDigest.isEqual(
                        ScramFormatter.toBytes(known), ScramFormatter.toBytes(given));
    }

    private boolean isOf(ScramCredential credential, String password) {
        ScramFormatter formatter =
                formatter(ScramMechanism.forMechanismName(credential.mechanism()));
        places.acquireUninterruptibly();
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
            places.release();
        }
    }

    private byte[] mark(String password) {
        try {
            return formatter(ScramMechanism.SCRAM_SHA_256)
                    .hmac(key, ScramFormatter.toBytes(password));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private boolean isRemembered(ScramCredential credential, byte[] mark) {
        synchronized (right) {
            Remembered known = right.get(credential);
            return known != null
                    && clock.nowMs() < known.untilMs()
                    && MessageDigest.isEqual(known.mark(), mark);
        }
    }

    private void remember(ScramCredential credential, byte[] mark) {
        synchronized (right) {
            right.put(credential, new Remembered(mark, clock.nowMs() + REMEMBERED_MS));
            if (right.size() > REMEMBERED_MAX) {
                right.remove(right.keySet().iterator().next());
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

    static org.apache.kafka.common.security.scram.ScramCredential kafkas(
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
