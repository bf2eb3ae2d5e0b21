package io.taffrail.protocol.records;

import java.nio.ByteBuffer;

/**
 * A batch without records that covers the offsets from which compaction removed all records. Every
 * offset of a log thus belongs to exactly one batch, and a missing offset always indicates
 * corruption. Kafka's compaction also leaves empty batches, so clients accept them.
 */
public final class GapBatch {

    private GapBatch() {}

    /**
     * @param newestMs the latest timestamp of the removed records, which determines the log's age
     */
    public static ByteBuffer of(long firstOffset, long lastOffset, int leaderEpoch, long newestMs) {
        ByteBuffer batch = ByteBuffer.allocate(BatchHeader.SIZE_BYTES);
        batch.putLong(0, firstOffset);
        batch.putInt(BatchHeader.LEADER_EPOCH_AT, leaderEpoch);
        batch.put(BatchHeader.MAGIC_AT, BatchHeader.MAGIC);
        batch.putInt(BatchHeader.LAST_OFFSET_DELTA_AT, Math.toIntExact(lastOffset - firstOffset));
        batch.putLong(BatchHeader.PRODUCER_ID_AT, BatchHeader.NO_PRODUCER_ID);
        batch.putShort(BatchHeader.PRODUCER_EPOCH_AT, BatchHeader.NO_PRODUCER_EPOCH);
        batch.putInt(BatchHeader.BASE_SEQUENCE_AT, BatchHeader.NO_SEQUENCE);
        return finished(batch, newestMs);
    }

    /**
     * The batch without its records, which preserves its producer's last sequence. Its transaction
     * has ended, so it is not transactional.
     */
    public static ByteBuffer emptied(BatchHeader full) {
        ByteBuffer batch =
                of(full.baseOffset(), full.lastOffset(), full.partitionLeaderEpoch(), -1);
        batch.putLong(BatchHeader.PRODUCER_ID_AT, full.producerId());
        batch.putShort(BatchHeader.PRODUCER_EPOCH_AT, full.producerEpoch());
        batch.putInt(BatchHeader.BASE_SEQUENCE_AT, full.baseSequence());
        return finished(batch, full.maxTimestamp());
    }

    /** Like {@link #emptied}, but it still belongs to its transaction, which may be open. */
    public static ByteBuffer inTransactionOf(BatchHeader full) {
        ByteBuffer batch = emptied(full);
        var header = new BatchHeader().wrap(batch, 0);
        header.attributes(full.attributes() & BatchHeader.TRANSACTIONAL_FLAG);
        header.updateCrc();
        return batch;
    }

    /**
     * The part of a gap from an offset on. A follower's log may end inside one of its leader's
     * gaps.
     */
    public static ByteBuffer from(long firstOffset, BatchHeader gap) {
        return ExpiryMark.putIf(
                ExpiryMark.isOn(gap),
                of(firstOffset, gap.lastOffset(), gap.partitionLeaderEpoch(), gap.maxTimestamp()));
    }

    /**
     * The empty batch as a commit marker at its last offset, without a producer. It has a delete
     * horizon, like a marker that compaction has rewritten, so it still counts as compacted.
     */
    public static ByteBuffer asMarker(BatchHeader empty) {
        ByteBuffer batch =
                new TransactionMarker(true, 0)
                        .batch(
                                BatchHeader.NO_PRODUCER_ID,
                                BatchHeader.NO_PRODUCER_EPOCH,
                                empty.maxTimestamp(),
                                empty.lastOffsetDelta());
        var header = new BatchHeader().wrap(batch, 0);
        header.baseOffset(empty.baseOffset());
        header.partitionLeaderEpoch(empty.partitionLeaderEpoch());
        header.attributes(header.attributes() | BatchHeader.DELETE_HORIZON_FLAG);
        header.updateCrc();
        return batch;
    }

    private static ByteBuffer finished(ByteBuffer batch, long newestMs) {
        batch.putInt(BatchHeader.LENGTH_AT, BatchHeader.SIZE_BYTES - BatchHeader.PREFIX_BYTES);
        batch.putLong(BatchHeader.BASE_TIMESTAMP_AT, newestMs);
        batch.putLong(BatchHeader.MAX_TIMESTAMP_AT, newestMs);
        new BatchHeader().wrap(batch, 0).updateCrc();
        return batch;
    }

    /** Whether the batch has neither records nor a producer. */
    public static boolean isGap(BatchHeader header) {
        return header.recordCount() == 0 && !header.hasProducerId();
    }
}
