package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.schema.DataDecoder;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.schema.format.LargeRecordLock;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Verifies fetched batches and splits their records by decoded size, in one pass that holds one
 * record at a time. A split may fall inside a batch.
 */
final class ChunkSplitter {

    /** What JSON adds to a record: its position, timestamp and field names. */
    private static final int JSON_BYTES = 160;

    /**
     * Few records come near their schema's maximum size, so only this fraction of it is counted.
     */
    private static final int GROWTH_PART = 8;

    private final Read.Records read;
    private final DataDecoder keys;
    private final DataDecoder values;
    private final long decodedBytesMax;
    private final int countMax;
    private final LargeRecordLock turn = new LargeRecordLock();
    private final List<Range> ranges = new ArrayList<>();

    // The range that is being filled.
    private RecordOffsets offsets = new RecordOffsets();
    private long firstOffset;
    private int begin;
    private long decodedBytes;

    /**
     * The records between two offsets.
     *
     * @param begin the position of the first batch in the fetched bytes
     * @param end the position after the last batch
     * @param wholeEnd the position after the last batch that has no records in the next range
     * @param decodedBytes the approximate size of the records as JSON
     */
    record Range(
            long firstOffset,
            long nextOffset,
            RecordOffsets offsets,
            int begin,
            int end,
            int wholeEnd,
            long decodedBytes) {}

    private ChunkSplitter(
            Read.Records read, KnownSchemas schemas, long decodedBytesMax, int countMax) {
        this.read = read;
        this.keys = DataDecoder.ofKeys(schemas, read.partition().topic());
        this.values = DataDecoder.ofValues(schemas, read.partition().topic());
        this.decodedBytesMax = decodedBytesMax;
        this.countMax = countMax;
        this.firstOffset = read.fromOffset();
    }

    /**
     * The first ranges of what was read, at least one.
     *
     * @param decodedBytesMax exceeded only by a range of one record
     */
    static List<Range> split(
            Read.Records read, KnownSchemas schemas, long decodedBytesMax, int countMax)
            throws CorruptBatchException {
        var splitter = new ChunkSplitter(read, schemas, decodedBytesMax, countMax);
        try (var _ = splitter.turn;
                var reader = Read.newReader()) {
            splitter.split(reader);
        }
        return splitter.ranges;
    }

    private void split(BatchReader reader) throws CorruptBatchException {
        ByteBuffer bytes = read.fetched().batches();
        var header = new BatchHeader();
        int at = bytes.position();
        begin = at;
        while (header.wrapIfComplete(bytes, at) && header.baseOffset() < read.nextOffset()) {
            int end = at + header.sizeInBytes();
            if (header.lastOffset() < read.fromOffset()) {
                begin = end;
            } else if (!header.isCrcValid()) {
                throw new CorruptBatchException(
                        header + " of " + read.partition() + " does not match its checksum");
            } else if (!header.isControl()) {
                reader.open(bytes, at);
                if (!addBatch(reader, at, end)) {
                    return;
                }
            }
            at = end;
        }
        finish(read.nextOffset(), at, at);
    }

    /**
     * @return false when there are enough ranges
     */
    private boolean addBatch(BatchReader reader, int at, int end) throws CorruptBatchException {
        boolean hasBegun = false;
        while (reader.next(turn::acquireFor)) {
            if (reader.offset() < firstOffset) {
                continue;
            }
            long jsonBytesMax =
                    keys.jsonBytesMax(reader.key(), reader)
                            + values.jsonBytesMax(reader.value(), reader);
            long size = JSON_BYTES + Math.max(reader.recordBytes(), jsonBytesMax / GROWTH_PART);
            if (offsets.count() > 0 && size > decodedBytesMax - decodedBytes) {
                finish(reader.offset(), hasBegun ? end : at, at);
                if (ranges.size() == countMax) {
                    return false;
                }
            }
            offsets.add(reader.offset());
            decodedBytes += size;
            hasBegun = true;
        }
        return true;
    }

    private void finish(long nextOffset, int end, int wholeEnd) {
        ranges.add(new Range(firstOffset, nextOffset, offsets, begin, end, wholeEnd, decodedBytes));
        offsets = new RecordOffsets();
        firstOffset = nextOffset;
        begin = wholeEnd;
        decodedBytes = 0;
    }
}
