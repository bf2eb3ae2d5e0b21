package io.taffrail.cli.secure;

import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * The user that a cluster begins with, as its controllers read it: a line for each mechanism, with
 * the user, the mechanism, the iterations, and in Base64 the salt and two keys, from which the
 * password cannot be told.
 */
final class FirstUser {

    /** What Kafka asks for at least, and clients compute too. */
    private static final int ITERATIONS = 4096;

    private FirstUser() {}

    static String lines(String name, String password) {
        var lines = new StringBuilder();
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            ScramCredential made = credential(mechanism, password);
            lines.append(name)
                    .append(' ')
                    .append(mechanism.mechanismName())
                    .append(' ')
                    .append(made.iterations())
                    .append(' ')
                    .append(text(made.salt()))
                    .append(' ')
                    .append(text(made.storedKey()))
                    .append(' ')
                    .append(text(made.serverKey()))
                    .append('\n');
        }
        return lines.toString();
    }

    private static ScramCredential credential(ScramMechanism mechanism, String password) {
        try {
            return new ScramFormatter(mechanism).generateCredential(password, ITERATIONS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This Java runtime does not support " + mechanism, e);
        }
    }

    private static String text(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
