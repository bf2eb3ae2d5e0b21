package io.taffrail.protocol.records;

import java.nio.ByteBuffer;

/**
 * Marks a batch from which compaction has removed an expired tombstone or transaction marker. A
 * replica that copies such a batch has missed that record, so its older records may be wrong. The
 * mark is a delete horizon of 0, which clients ignore.
 */
public final class ExpiryMark {

    public static final long HORIZON_MS = 0;

    private ExpiryMark() {}

    public static boolean isOn(BatchHeader batch) {
        return batch.hasDeleteHorizon() && batch.baseTimestamp() == HORIZON_MS;
    }

    /** Whether one of the complete batches from the buffer's position on has the mark. */
    public static boolean isOnAny(ByteBuffer batches) {
        var header = new BatchHeader();
        for (int at = batches.position(); batches.limit() - at >= BatchHeader.SIZE_BYTES; ) {
            int sizeBytes = header.wrap(batches, at).sizeInBytes();
            if (sizeBytes < BatchHeader.SIZE_BYTES || sizeBytes > batches.limit() - at) {
                return false;
            }
            if (isOn(header)) {
                return true;
            }
            at += sizeBytes;
        }
        return false;
    }

    /** Puts the mark on a {@link GapBatch}, if it is due. */
    public static ByteBuffer putIf(boolean isDue, ByteBuffer empty) {
        if (isDue) {
            empty.putShort(BatchHeader.ATTRIBUTES_AT, (short) BatchHeader.DELETE_HORIZON_FLAG);
            empty.putLong(BatchHeader.BASE_TIMESTAMP_AT, HORIZON_MS);
            new BatchHeader().wrap(empty, 0).updateCrc();
        }
        return empty;
    }
}
