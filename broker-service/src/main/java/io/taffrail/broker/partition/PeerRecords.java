package io.taffrail.broker.partition;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** Reads what other replicas hold, as a consumer would: only what is replicated. */
@FunctionalInterface
public interface PeerRecords {

    /**
     * @param leaderEpoch the epoch in which both are replicas
     * @return batches from the offset on, none when the other has none to show; completes on any
     *     thread, and fails when it cannot be reached or refuses
     */
    CompletableFuture<ByteBuffer> read(int brokerId, PartitionId id, int leaderEpoch, long offset);

    /**
     * The same without transactions: only what has ended, and nothing of those that were aborted.
     * For a compacted log that may have lost the markers of what another one still has.
     */
    default CompletableFuture<ByteBuffer> readEnded(
            int brokerId, PartitionId id, int leaderEpoch, long offset) {
        return read(brokerId, id, leaderEpoch, offset);
    }

    /** A read has failed because the other replica's log starts after the offset. */
    final class Deleted extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final long logStartOffset;

        public Deleted(int brokerId, long logStartOffset) {
            super(
                    "broker %d has deleted the records before offset %d"
                            .formatted(brokerId, logStartOffset));
            this.logStartOffset = logStartOffset;
        }
    }
}
