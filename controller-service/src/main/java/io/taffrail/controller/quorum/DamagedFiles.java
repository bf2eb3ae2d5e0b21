package io.taffrail.controller.quorum;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.apache.ratis.io.CorruptedFileException;
import org.apache.ratis.protocol.exceptions.ChecksumException;

/**
 * A corrupt log or snapshot. Distinct from other startup failures, such as a port in use or an
 * unreadable directory, after which the log is intact and must stay in place.
 *
 * @param description a description of the damage
 */
record DamagedFiles(String description) {

    /**
     * Classifies a failure to open the log, and returns it if it is damage that the other
     * controllers can repair.
     *
     * @throws IOException if the failure is not damage, or there are no other controllers
     */
    static DamagedFiles in(QuorumConfig config, Exception failure) throws IOException {
        String description =
                "controller %d has a damaged metadata log in %s (%s)"
                        .formatted(config.nodeId(), config.directory(), cause(failure));
        if (isDamage(failure) && !config.isAlone()) {
            return new DamagedFiles(description);
        }
        if (isDamage(failure)) {
            throw new IOException(
                    description
                            + ", and there is no other controller to copy it from: restore the newest copy of the"
                            + " directory (docs/guides/recover-controllers.md)",
                    failure);
        }
        if (failure instanceof IOException io) {
            throw io;
        }
        if (failure instanceof RuntimeException unchecked) {
            throw unchecked;
        }
        throw new CompletionException(failure);
    }

    private static boolean isDamage(Throwable failure) {
        Throwable cause = cause(failure);
        return cause instanceof ChecksumException || cause instanceof CorruptedFileException;
    }

    /** The first cause that describes the corruption, or else the root cause. */
    private static Throwable cause(Throwable failure) {
        Throwable cause = failure;
        while (!(cause instanceof ChecksumException || cause instanceof CorruptedFileException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
