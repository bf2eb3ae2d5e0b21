package io.taffrail.gateway.transaction;

import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.nio.ByteBuffer;

/** The partitions, offsets and timestamps of a write's records, in the order of the write. */
public final class RecordPositions {

    private final int[] partitions;
    private final long[] offsets;
    private final long[] timestampsMs;

    public RecordPositions(int count) {
        partitions = new int[count];
        offsets = new long[count];
        timestampsMs = new long[count];
    }

    public void set(int record, int partition, long offset, long timestampMs) {
        partitions[record] = partition;
        offsets[record] = offset;
        timestampsMs[record] = timestampMs;
    }

    public int count() {
        return offsets.length;
    }

    public int partition(int record) {
        return partitions[record];
    }

    public long offset(int record) {
        return offsets[record];
    }

    public long timestampMs(int record) {
        return timestampsMs[record];
    }

    /** The positions in the log of records whose positions here are relative to their batch. */
    public RecordPositions inBatchAt(Produced batch) {
        var moved = new RecordPositions(count());
        for (int i = 0; i < count(); i++) {
            moved.set(
                    i,
                    partitions[i],
                    batch.baseOffset() + offsets[i],
                    batch.logAppendTimeMs() < 0 ? timestampsMs[i] : batch.logAppendTimeMs());
        }
        return moved;
    }

    /**
     * Encodes the record count, followed by runs of consecutive records with the same partition and
     * timestamp. A run is: length, partition, first offset, timestamp.
     */
    public byte[] toBytes() {
        var out = new FieldWriter();
        out.number(count());
        int from = 0;
        while (from < count()) {
            int to = from + 1;
            while (to < count() && isFollowing(to)) {
                to++;
            }
            out.number(to - from);
            out.number(partitions[from]);
            out.number(offsets[from]);
            out.number(timestampsMs[from]);
            from = to;
        }
        return out.toBytes();
    }

    private boolean isFollowing(int record) {
        return partitions[record] == partitions[record - 1]
                && offsets[record] == offsets[record - 1] + 1
                && timestampsMs[record] == timestampsMs[record - 1];
    }

    public static RecordPositions read(byte[] bytes) {
        var in = new FieldReader(ByteBuffer.wrap(bytes));
        var positions = new RecordPositions(in.integer());
        int record = 0;
        while (record < positions.count()) {
            int length = in.integer();
            int partition = in.integer();
            long offset = in.number();
            long timestampMs = in.number();
            for (int i = 0; i < length; i++) {
                positions.set(record++, partition, offset + i, timestampMs);
            }
        }
        in.end();
        return positions;
    }
}
