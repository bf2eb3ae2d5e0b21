package io.taffrail.broker.tier;

import io.taffrail.broker.storage.read.BatchTimestampSearch;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.read.TimestampOffset;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.kernel.disk.SharedChannel;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive batches, and the aborted transactions with records in them: the unit of a download
 * (docs/formats/tiered-storage.md). Readers use it like a segment's file. Immutable.
 */
final class Block implements ReadableFile {
    static final int HEADER_BYTES = 9;
    private static final int ABORTED_BYTES = 24;

    private final Extent extent;
    private final ByteBuffer batches;
    private final List<AbortedTransaction> aborted;

    private Block(Extent extent, ByteBuffer batches, List<AbortedTransaction> aborted) {
        this.extent = extent;
        this.batches = batches;
        this.aborted = aborted;
    }

    static long sizeBytes(int batchBytes, int abortedCount) {
        return HEADER_BYTES + batchBytes + (long) ABORTED_BYTES * abortedCount;
    }

    /** Completes a block whose batches are already behind its header, and advances the buffer. */
    static void finish(ByteBuffer target, int batchBytes, List<AbortedTransaction> aborted) {
        target.put((byte) TierIndex.VERSION).putInt(batchBytes).putInt(aborted.size());
        target.position(target.position() + batchBytes);
        for (AbortedTransaction each : aborted) {
            target.putLong(each.producerId())
                    .putLong(each.firstOffset())
                    .putLong(each.lastOffset());
        }
    }

    static void verify(Extent extent, List<byte[]> parts) throws IOException {
        var crc = new CRC32C();
        parts.forEach(crc::update);
        if (Chunks.sizeOf(parts) != extent.length() || (int) crc.getValue() != extent.crc()) {
            throw new IOException(
                    "the checksum of offsets %d to %d does not match"
                            .formatted(extent.startOffset(), extent.endOffset() - 1));
        }
        TierIndex.requireVersion(parts.getFirst()[0]);
    }

    /** Decodes bytes that have passed {@link #verify}. */
    static Block of(Extent extent, byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes).position(1);
        int batchBytes = in.getInt();
        int count = in.getInt();
        in.position(HEADER_BYTES + batchBytes);
        var aborted = new ArrayList<AbortedTransaction>(count);
        for (int i = 0; i < count; i++) {
            aborted.add(new AbortedTransaction(in.getLong(), in.getLong(), in.getLong(), -1));
        }
        return new Block(extent, in.slice(HEADER_BYTES, batchBytes), aborted);
    }

    Extent extent() {
        return extent;
    }

    /**
     * Like {@link ReadableLog#read}, for an offset in this block.
     *
     * @param skipsEmpty see {@link ReadableLog#readRecords}
     */
    LogSlice slice(
            long startOffset,
            int maxBytes,
            long upToOffset,
            boolean minOneBatch,
            boolean skipsEmpty) {
        var header = new BatchHeader();
        int first = 0;
        while (header.wrap(batches, first).lastOffset() < startOffset) {
            first += header.sizeInBytes();
        }
        for (int at = first;
                skipsEmpty
                        && header.wrapIfComplete(batches, at)
                        && header.lastOffset() < upToOffset;
                at += header.sizeInBytes()) {
            if (header.recordCount() > 0) {
                first = at;
                break;
            }
        }
        int end = first;
        while (header.wrapIfComplete(batches, end)
                && header.lastOffset() < upToOffset
                && (end + header.sizeInBytes() - first <= maxBytes
                        || (minOneBatch && end == first))) {
            end += header.sizeInBytes();
        }
        header.wrap(batches, first);
        long availableBytes = header.lastOffset() < upToOffset ? LogSlice.MORE_SEGMENTS : 0;
        return end == first
                ? LogSlice.empty(startOffset, availableBytes)
                : new LogSlice(
                        this,
                        first,
                        end - first,
                        header.baseOffset(),
                        header.recordCount() == 0,
                        availableBytes);
    }

    /** The aborted transactions that have not ended before the offset. */
    List<AbortedTransaction> abortedFrom(long offset) {
        return aborted.stream().filter(each -> each.lastOffset() >= offset).toList();
    }

    /** The first record with at least that timestamp and offset, or null. */
    @Nullable TimestampOffset firstNotOlder(long timestamp, long fromOffset) throws IOException {
        var header = new BatchHeader();
        for (int at = 0; header.wrapIfComplete(batches, at); at += header.sizeInBytes()) {
            if (header.maxTimestamp() >= timestamp && header.lastOffset() >= fromOffset) {
                TimestampOffset found =
                        BatchTimestampSearch.firstNotOlder(this, at, header, timestamp, fromOffset);
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    /** The largest timestamp of the records from the offset on, or -1. */
    long maxTimestampFrom(long offset) throws IOException {
        long largest = -1;
        var header = new BatchHeader();
        for (int at = 0; header.wrapIfComplete(batches, at); at += header.sizeInBytes()) {
            if (header.baseOffset() >= offset) {
                largest = Math.max(largest, header.maxTimestamp());
            } else if (header.lastOffset() >= offset) {
                largest =
                        Math.max(
                                largest,
                                BatchTimestampSearch.largestFrom(this, at, header, offset));
            }
        }
        return largest;
    }

    @Override
    public ByteBuffer bytes(long position, int sizeBytes) {
        return batches.slice((int) position, sizeBytes);
    }

    @Override
    public int read(ByteBuffer target, long position) {
        int from = (int) Math.min(position, batches.limit());
        int count = Math.min(target.remaining(), batches.limit() - from);
        target.put(batches.slice(from, count));
        return count;
    }

    long size() {
        return batches.limit();
    }

    @Override
    public Path path() {
        return Path.of(extent.object().toString());
    }

    @Override
    public @Nullable SharedChannel channelOrNull() {
        return null;
    }
}
