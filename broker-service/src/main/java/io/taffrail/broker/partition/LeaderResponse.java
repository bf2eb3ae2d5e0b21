package io.taffrail.broker.partition;

import io.taffrail.broker.replication.Divergence.EpochEnd;
import io.taffrail.kernel.fault.Rejection;
import java.nio.ByteBuffer;

/** The leader's fetch response for one partition. */
public sealed interface LeaderResponse {

    /**
     * The logs match, and these batches come next.
     *
     * @param batches as stored in the leader's log; empty if there is nothing new
     */
    record Records(ByteBuffer batches, long highWatermark, long logStartOffset)
            implements LeaderResponse {}

    /** The follower's last epoch ended earlier in the leader's log. */
    record Diverges(EpochEnd leaderEpochEnd) implements LeaderResponse {}

    /** The follower's fetch offset is outside the leader's log. */
    record OutOfRange(long logStartOffset) implements LeaderResponse {}

    /**
     * The same for a tiered partition, whose follower continues after the uploaded records.
     *
     * @param producers a snapshot of the producers at that offset
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Uploaded(long endOffset, byte[] producers) implements LeaderResponse {}

    /** The leader returned an error. */
    record Rejected(Rejection reason) implements LeaderResponse {}
}
