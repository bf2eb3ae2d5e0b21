package io.taffrail.broker.storage.read;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.scheduler.DiskWork;
import io.taffrail.broker.storage.segment.BatchBody;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.RecordTimes;
import java.io.BufferedInputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Searches the records of one batch on disk, without holding the batch in memory. Separate from
 * {@link LogView}, which never decompresses records.
 */
public final class BatchTimestampSearch {

    /** A codec holds a block or a window, which can have many megabytes, so workers take turns. */
    private static final Object WORKERS_CODEC = new Object();

    private interface Search<T extends @Nullable Object> {
        T in(RecordTimes records) throws IOException, CorruptBatchException;
    }

    private BatchTimestampSearch() {}

    /** The batch's first record with at least that timestamp and offset, or null. */
    public static @Nullable TimestampOffset firstNotOlder(
            ReadableFile file, long position, BatchHeader header, long timestamp, long fromOffset)
            throws IOException {
        Search<@Nullable TimestampOffset> first =
                records -> {
                    while (records.next()) {
                        if (records.timestamp() >= timestamp && records.offset() >= fromOffset) {
                            return new TimestampOffset(
                                    records.offset(),
                                    records.timestamp(),
                                    header.partitionLeaderEpoch());
                        }
                    }
                    return null;
                };
        return search(file, position, header, first);
    }

    /** The largest timestamp of the batch's records from that offset on, or -1. */
    public static long largestFrom(
            ReadableFile file, long position, BatchHeader header, long fromOffset)
            throws IOException {
        return search(
                file,
                position,
                header,
                records -> {
                    long largest = -1;
                    while (records.next()) {
                        if (records.offset() >= fromOffset) {
                            largest = Math.max(largest, records.timestamp());
                        }
                    }
                    return largest;
                });
    }

    private static <T extends @Nullable Object> T search(
            ReadableFile file, long position, BatchHeader header, Search<T> search)
            throws IOException {
        if (!new BatchBody().isIntact(file, position, header.sizeInBytes())) {
            throw new DamagedLogException(
                    file.path(),
                    position,
                    header.baseOffset(),
                    "the batch's checksum does not match");
        }
        DiskWork<T> scan = () -> scan(file, position, header, search);
        if (DiskActivity.current() == null || header.compressionId() == Compression.NONE.id()) {
            return scan.call();
        }
        synchronized (WORKERS_CODEC) {
            // The checksum has loaded the pages. If one is evicted, the lock must not wait for a
            // turn.
            return DiskActivity.TAIL_READ.call(scan);
        }
    }

    private static <T extends @Nullable Object> T scan(
            ReadableFile file, long position, BatchHeader header, Search<T> search)
            throws IOException {
        var body =
                new FileRangeStream(
                        file, position + BatchHeader.SIZE_BYTES, position + header.sizeInBytes());
        try (var records = new RecordTimes(header, new BufferedInputStream(body))) {
            return search.in(records);
        } catch (CorruptBatchException e) {
            throw DamagedLogException.unlessCodecMissing(
                    file.path(), position, header.baseOffset(), e);
        }
    }
}
