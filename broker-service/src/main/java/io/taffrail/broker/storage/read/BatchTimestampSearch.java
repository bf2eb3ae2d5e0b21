package io.taffrail.broker.storage.read;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Searches the records of one batch on disk. Separate from {@link LogView}, which never
 * decompresses records.
 */
public final class BatchTimestampSearch {

    private static final int RECORD_BYTES_MAX = 64 << 20;
    private static final long DECOMPRESSED_BYTES_MAX = 256L << 20;

    private BatchTimestampSearch() {}

    /** The batch's first record with at least that timestamp and offset, or null. */
    public static @Nullable TimestampOffset firstNotOlder(
            ReadableFile file, long position, BatchHeader header, long timestamp, long fromOffset)
            throws IOException {
        int leaderEpoch = header.partitionLeaderEpoch();
        long baseOffset = header.baseOffset();
        ByteBuffer batch = readBatch(file, position, header.sizeInBytes(), baseOffset);
        try (var reader = new BatchReader(RECORD_BYTES_MAX, DECOMPRESSED_BYTES_MAX)) {
            reader.open(batch, 0);
            while (reader.next()) {
                if (reader.timestamp() >= timestamp && reader.offset() >= fromOffset) {
                    return new TimestampOffset(reader.offset(), reader.timestamp(), leaderEpoch);
                }
            }
            return null;
        } catch (CorruptBatchException e) {
            throw DamagedLogException.unlessCodecMissing(file.path(), position, baseOffset, e);
        }
    }

    /** The largest timestamp of the batch's records from that offset on, or -1. */
    public static long largestFrom(
            ReadableFile file, long position, BatchHeader header, long fromOffset)
            throws IOException {
        long baseOffset = header.baseOffset();
        ByteBuffer batch = readBatch(file, position, header.sizeInBytes(), baseOffset);
        try (var reader = new BatchReader(RECORD_BYTES_MAX, DECOMPRESSED_BYTES_MAX)) {
            reader.open(batch, 0);
            long largest = -1;
            while (reader.next()) {
                largest =
                        reader.offset() < fromOffset
                                ? largest
                                : Math.max(largest, reader.timestamp());
            }
            return largest;
        } catch (CorruptBatchException e) {
            throw DamagedLogException.unlessCodecMissing(file.path(), position, baseOffset, e);
        }
    }

    private static ByteBuffer readBatch(
            ReadableFile file, long position, int sizeBytes, long baseOffset) throws IOException {
        var batch = ByteBuffer.allocate(sizeBytes);
        file.read(batch, position);
        batch.flip();
        if (batch.limit() < sizeBytes || !new BatchHeader().wrap(batch, 0).isCrcValid()) {
            throw new DamagedLogException(
                    file.path(), position, baseOffset, "the batch's checksum does not match");
        }
        return batch;
    }
}
