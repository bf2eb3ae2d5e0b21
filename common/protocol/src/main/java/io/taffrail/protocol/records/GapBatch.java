package io.taffrail.protocol.records;

import java.nio.ByteBuffer;

/**
 * A batch without records, which stands where compaction has left none. So each offset of a log
 * still lies in exactly one batch, and one that lies in none is damage, as ever. Clients know such
 * batches from Kafka's own compaction: they go on behind its last offset.
 */
public final class GapBatch {

    private GapBatch() {}

    /**
     * @param newestMs the newest timestamp of what was there, by which a log's age is told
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
     * The same batch without its records, which still tells the last sequence of its producer. Its
     * transaction is over, so it is a part of none any more.
     */
    public static ByteBuffer emptied(BatchHeader full) {
        ByteBuffer batch =
                of(full.baseOffset(), full.lastOffset(), full.partitionLeaderEpoch(), -1);
        batch.putLong(BatchHeader.PRODUCER_ID_AT, full.producerId());
        batch.putShort(BatchHeader.PRODUCER_EPOCH_AT, full.producerEpoch());
        batch.putInt(BatchHeader.BASE_SEQUENCE_AT, full.baseSequence());
        return finished(batch, full.maxTimestamp());
    }

    /** What a gap holds from an offset on: a log may end within one that its leader has. */
    public static ByteBuffer from(long firstOffset, BatchHeader gap) {
        return ExpiryMark.putIf(
                ExpiryMark.isOn(gap),
                of(firstOffset, gap.lastOffset(), gap.partitionLeaderEpoch(), gap.maxTimestamp()));
    }

    private static ByteBuffer finished(ByteBuffer batch, long newestMs) {
        batch.putInt(BatchHeader.LENGTH_AT, BatchHeader.SIZE_BYTES - BatchHeader.PREFIX_BYTES);
        batch.putLong(BatchHeader.BASE_TIMESTAMP_AT, newestMs);
        batch.putLong(BatchHeader.MAX_TIMESTAMP_AT, newestMs);
        new BatchHeader().wrap(batch, 0).updateCrc();
        return batch;
    }

    /** Whether nothing is known of what was there, not even its producer. */
    public static boolean isGap(BatchHeader header) {
        return header.recordCount() == 0 && !header.hasProducerId();
    }
}
