package io.taffrail.gateway.rest;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.runtime.Backoff;

/**
 * Waits for open transactions that hide what a conditional write depends on. The leader compares
 * with all records that it has, and whether one of an open transaction counts is not known yet.
 */
final class OpenTransactions {

    /** Together more than a second, in which most transactions end. */
    private static final int ATTEMPTS_MAX = 8;

    private static final Backoff BACKOFF = new Backoff(5, 1_000);

    private final PartitionReader reader;

    OpenTransactions(PartitionReader reader) {
        this.reader = reader;
    }

    /**
     * Returns when no open transaction keeps readers from that offset.
     *
     * @throws ProblemException when one still does after a moment
     */
    void awaitEnd(TopicPartition partition, long offset) throws InterruptedException {
        if (endInTime(partition, offset)) {
            return;
        }
        throw new ProblemException(
                new Problem(
                        409,
                        409,
                        "open-transaction",
                        "Transaction open",
                        "a transaction that is still open hides the records of "
                                + partition
                                + " from offset "
                                + end(partition, Isolation.COMMITTED)
                                + " on, and the key may have a new one there: try again when the"
                                + " transaction has ended",
                        true));
    }

    /** Waits in the same way, and returns whether readers can reach the offset. */
    boolean endInTime(TopicPartition partition, long offset) throws InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            long stableOffset = end(partition, Isolation.COMMITTED);
            if (stableOffset > offset || stableOffset == end(partition, Isolation.UNCOMMITTED)) {
                return true;
            }
            reader.sleeper().sleep(BACKOFF.delayMs(attempt + 1));
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        return false;
    }

    private long end(TopicPartition partition, Isolation isolation) {
        return ReadEndpoint.orProblem(
                reader.offset(partition, PartitionReader.LATEST, isolation).join());
    }
}
