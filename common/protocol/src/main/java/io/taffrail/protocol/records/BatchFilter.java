package io.taffrail.protocol.records;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/**
 * Rewrites batches with a subset of their records. A retained record keeps its offset, timestamp,
 * key, value and headers; the batch keeps its first and last offset, its producer and its codec.
 *
 * <p>A batch is read once to select records and again to write them. Records are streamed, so a
 * batch is held in memory only in its stored form.
 *
 * <p>Not thread-safe, because it reuses its buffers.
 */
public final class BatchFilter implements AutoCloseable {

    private static final int COPY_BYTES = 8 * 1024;

    private final BatchReader reader;
    private final BatchHeader header = new BatchHeader();
    private final ByteBuffer start = ByteBuffer.allocate(2 * Varint.BYTES_MAX + 1);
    private final byte[] copy = new byte[COPY_BYTES];

    // The retained records of the last batch that was read, by index.
    private final BitSet kept = new BitSet();
    private int recordsRead;
    private boolean hasTombstones;
    private long maxTimestamp;

    /** Decides whether to retain a record. Called for each record in order. */
    @FunctionalInterface
    public interface RecordSelector {
        boolean isKept(BatchReader record);
    }

    /**
     * @param recordBytesMax the maximum size of a decompressed record
     * @param decompressedBytesMax the maximum size of a decompressed batch
     */
    public BatchFilter(int recordBytesMax, long decompressedBytesMax) {
        this.reader = new BatchReader(recordBytesMax, decompressedBytesMax);
    }

    /** Selects records of the batch at that position; {@link #rewritten} then returns them. */
    public void filter(ByteBuffer batch, int position, RecordSelector selector)
            throws CorruptBatchException {
        kept.clear();
        recordsRead = 0;
        hasTombstones = false;
        maxTimestamp = BatchHeader.NO_TIMESTAMP;
        reader.open(batch, position);
        while (reader.next()) {
            if (selector.isKept(reader)) {
                kept.set(recordsRead);
                hasTombstones |= reader.valueLength() < 0;
                maxTimestamp = Math.max(maxTimestamp, reader.timestamp());
            }
            recordsRead++;
        }
    }

    public int recordsRead() {
        return recordsRead;
    }

    public int recordsKept() {
        return kept.cardinality();
    }

    /** Whether any retained record is a tombstone. */
    public boolean hasTombstones() {
        return hasTombstones;
    }

    /** The last batch that was read, with only its retained records, in a new buffer. */
    public ByteBuffer rewritten(ByteBuffer batch, int position) throws CorruptBatchException {
        header.wrap(batch, position);
        return rewritten(batch, position, header.baseTimestamp(), header.attributes());
    }

    /**
     * Also sets the delete horizon, after which its tombstones may be removed. Kafka stores it in
     * the base timestamp field, so the records' timestamp deltas are rewritten.
     */
    public ByteBuffer rewritten(ByteBuffer batch, int position, long deleteHorizonMs)
            throws CorruptBatchException {
        header.wrap(batch, position);
        int attributes = header.attributes() | BatchHeader.DELETE_HORIZON_FLAG;
        return rewritten(batch, position, deleteHorizonMs, attributes);
    }

    private ByteBuffer rewritten(ByteBuffer batch, int position, long baseTimestamp, int attributes)
            throws CorruptBatchException {
        long newestMs = header.isLogAppendTime() ? header.maxTimestamp() : maxTimestamp;
        Compression codec = Compression.forId(header.compressionId());
        if (codec == null) {
            throw new CorruptBatchException(
                    "unknown compression type " + header.compressionId() + ": expected 0 to 4");
        }
        // Leave room for longer timestamp deltas, because growing the buffer would copy a large
        // batch.
        long roomBytes =
                Math.min((long) Varint.BYTES_MAX * recordsKept(), header.sizeInBytes() / 2);
        var target =
                new ByteBufferOutputStream(
                        Math.toIntExact(512L + header.sizeInBytes() + roomBytes));
        target.write(batch.slice(position, BatchHeader.SIZE_BYTES));
        try (OutputStream compressor = codec.compress(target)) {
            reader.open(batch, position);
            for (int i = 0; reader.next(); i++) {
                if (kept.get(i)) {
                    write(compressor, reader.timestamp() - baseTimestamp);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        ByteBuffer result = target.buffer().flip();
        result.putInt(BatchHeader.LENGTH_AT, result.limit() - BatchHeader.PREFIX_BYTES);
        result.putShort(BatchHeader.ATTRIBUTES_AT, (short) attributes);
        result.putLong(BatchHeader.BASE_TIMESTAMP_AT, baseTimestamp);
        result.putLong(BatchHeader.MAX_TIMESTAMP_AT, newestMs);
        result.putInt(BatchHeader.RECORD_COUNT_AT, recordsKept());
        new BatchHeader().wrap(result, 0).updateCrc();
        return result;
    }

    private void write(OutputStream compressor, long timestampDelta) throws IOException {
        ByteBuffer rest = reader.afterTimestamp();
        start.clear();
        Varint.put(start, 1L + Varint.sizeOf(timestampDelta) + rest.remaining());
        start.put((byte) 0);
        Varint.put(start, timestampDelta);
        compressor.write(start.array(), 0, start.position());
        if (rest.hasArray()) {
            compressor.write(rest.array(), rest.arrayOffset() + rest.position(), rest.remaining());
            return;
        }
        while (rest.hasRemaining()) {
            int length = Math.min(copy.length, rest.remaining());
            rest.get(copy, 0, length);
            compressor.write(copy, 0, length);
        }
    }

    @Override
    public void close() {
        reader.close();
    }
}
