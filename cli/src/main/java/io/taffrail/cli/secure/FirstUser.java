package io.taffrail.cli.secure;

import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * Formats a cluster's initial user for its controllers. Each mechanism has one line with the user,
 * the mechanism, the iterations, and the salt and two keys in Base64. The password cannot be
 * derived from them.
 */
final class FirstUser {

    /** Kafka's minimum. Clients have to compute these iterations too. */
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
