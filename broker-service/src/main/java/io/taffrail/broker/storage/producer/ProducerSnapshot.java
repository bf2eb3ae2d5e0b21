package io.taffrail.broker.storage.producer;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * The producer state at an offset, in a file named after that offset. With it, recovery reads only
 * the log after that offset.
 *
 * <pre>
 * 0  version              int16   2 if any producer has had a marker, else 1
 * 2  crc                  uint32  CRC-32C of everything after this field
 * 6  producer count       int32
 *    per producer
 *    0  producer id            int64
 *    8  epoch                  int16
 *   10  last append, ms        int64   by the broker's clock
 *   18  open transaction from  int64   -1 for none
 *       coordinator epoch      int32   of its last marker, -1 for none; in version 2 only
 *   26  batch count            int32   0 to 5; at position 30 in version 2
 *       per batch: first sequence int32, last sequence int32, first offset int64, last offset int64
 * </pre>
 *
 * Crash safety: the file is not synced separately. If a snapshot is missing or fails its checksum,
 * recovery uses the previous one and reads more of the log.
 */
public final class ProducerSnapshot {

    private static final short VERSION = 1;
    private static final short VERSION_WITH_COORDINATOR_EPOCH = 2;
    private static final int CRC_AT = 2;
    private static final int BODY_AT = 6;
    private static final int PRODUCER_BYTES = 30;
    private static final int BATCH_BYTES = 24;

    private ProducerSnapshot() {}

    public static void write(Disk disk, Path path, ProducerStates states) throws IOException {
        disk.delete(path);
        try (var file = disk.open(path)) {
            file.append(ByteBuffer.wrap(toBytes(states)));
        }
    }

    public static byte[] toBytes(ProducerStates states) {
        int sizeBytes = BODY_AT + 4;
        // Releases without transaction support can read only version 1.
        short version = VERSION;
        for (ProducerEntry entry : states.entries()) {
            sizeBytes += PRODUCER_BYTES + BATCH_BYTES * entry.batchCount();
            if (entry.coordinatorEpoch() != ProducerEntry.NO_COORDINATOR) {
                version = VERSION_WITH_COORDINATOR_EPOCH;
            }
        }
        sizeBytes += version == VERSION ? 0 : Integer.BYTES * states.size();
        var bytes = ByteBuffer.allocate(sizeBytes).position(BODY_AT).putInt(states.size());
        for (ProducerEntry entry : states.entries()) {
            bytes.putLong(entry.producerId())
                    .putShort(entry.epoch())
                    .putLong(entry.lastAppendMs())
                    .putLong(entry.txnFirstOffset());
            if (version == VERSION_WITH_COORDINATOR_EPOCH) {
                bytes.putInt(entry.coordinatorEpoch());
            }
            bytes.putInt(entry.batchCount());
            for (int slot = 0; slot < entry.batchCount(); slot++) {
                bytes.putInt(entry.firstSequences()[slot])
                        .putInt(entry.lastSequences()[slot])
                        .putLong(entry.firstOffsets()[slot])
                        .putLong(entry.lastOffsets()[slot]);
            }
        }
        bytes.flip();
        bytes.putShort(0, version).putInt(CRC_AT, crcOf(bytes));
        return bytes.array();
    }

    /**
     * Replaces the state with that of the snapshot.
     *
     * @return false, with the state empty, if the file is not an intact snapshot
     */
    public static boolean read(Disk disk, Path path, ProducerStates states) throws IOException {
        return read(Checkpoint.readAll(disk, path), states);
    }

    public static boolean isIntact(byte[] snapshot) {
        var bytes = ByteBuffer.wrap(snapshot);
        return snapshot.length >= BODY_AT + 4
                && (bytes.getShort(0) == VERSION
                        || bytes.getShort(0) == VERSION_WITH_COORDINATOR_EPOCH)
                && bytes.getInt(CRC_AT) == crcOf(bytes);
    }

    /** Like {@link #read(Disk, Path, ProducerStates)}, for the content of such a file. */
    public static boolean read(byte[] snapshot, ProducerStates states) {
        states.clear();
        if (!isIntact(snapshot)) {
            return false;
        }
        var bytes = ByteBuffer.wrap(snapshot);
        boolean hasCoordinatorEpoch = bytes.getShort(0) == VERSION_WITH_COORDINATOR_EPOCH;
        bytes.position(BODY_AT);
        for (int left = bytes.getInt(); left > 0; left--) {
            states.put(readEntry(bytes, hasCoordinatorEpoch));
        }
        return true;
    }

    private static ProducerEntry readEntry(ByteBuffer bytes, boolean hasCoordinatorEpoch) {
        long producerId = bytes.getLong();
        short epoch = bytes.getShort();
        long lastAppendMs = bytes.getLong();
        long txnFirstOffset = bytes.getLong();
        int coordinatorEpoch = hasCoordinatorEpoch ? bytes.getInt() : ProducerEntry.NO_COORDINATOR;
        int count = bytes.getInt();
        int[] firstSequences = new int[count];
        int[] lastSequences = new int[count];
        long[] firstOffsets = new long[count];
        long[] lastOffsets = new long[count];
        for (int slot = 0; slot < count; slot++) {
            firstSequences[slot] = bytes.getInt();
            lastSequences[slot] = bytes.getInt();
            firstOffsets[slot] = bytes.getLong();
            lastOffsets[slot] = bytes.getLong();
        }
        return new ProducerEntry(
                producerId,
                epoch,
                count,
                firstSequences,
                lastSequences,
                firstOffsets,
                lastOffsets,
                lastAppendMs,
                txnFirstOffset,
                coordinatorEpoch);
    }

    private static int crcOf(ByteBuffer bytes) {
        var crc = new CRC32C();
        crc.update(bytes.slice(BODY_AT, bytes.limit() - BODY_AT));
        return (int) crc.getValue();
    }
}
