package io.taffrail.broker.partition;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** Reads from other replicas as a consumer, and therefore only below the high watermark. */
@FunctionalInterface
public interface PeerRecords {

    /**
     * @param leaderEpoch the epoch in which both are replicas
     * @return batches from the offset on, or empty if the peer has none; completes on any thread,
     *     and fails if the peer is unreachable or rejects the request
     */
    CompletableFuture<ByteBuffer> read(int brokerId, PartitionId id, int leaderEpoch, long offset);

    /**
     * Reads only completed transactions and omits aborted ones. For a compacted log that may have
     * dropped the markers of records that the peer still has.
     */
    default CompletableFuture<ByteBuffer> readCommitted(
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
