package io.taffrail.protocol.records;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import org.apache.kafka.common.utils.ByteBufferOutputStream;

/**
 * Writes batches again with some of their records. What stays keeps its offset, timestamp, key,
 * value and headers; the batch keeps its first and last offset, its producer and its codec.
 *
 * <p>A batch is read once to choose and once more to write, and its records flow from one stream to
 * the other: however far a batch unpacks, it is in memory only as it is stored.
 *
 * <p>Not safe for several threads: it reuses its buffers.
 */
public final class BatchSieve implements AutoCloseable {

    private static final int COPY_BYTES = 8 * 1024;

    private final BatchReader reader;
    private final BatchHeader header = new BatchHeader();
    private final ByteBuffer start = ByteBuffer.allocate(2 * Varint.BYTES_MAX + 1);
    private final byte[] copy = new byte[COPY_BYTES];

    // Of the batch that was read last: which of its records stay, by their number.
    private final BitSet kept = new BitSet();
    private int recordsRead;
    private boolean hasTombstones;
    private long maxTimestamp;

    /** Says of each record whether it stays; asked in their order. */
    @FunctionalInterface
    public interface Choice {
        boolean isKept(BatchReader record);
    }

    /**
     * @param recordBytesMax the longest single record that is unpacked
     * @param decompressedBytesMax the most that one batch may unpack to
     */
    public BatchSieve(int recordBytesMax, long decompressedBytesMax) {
        this.reader = new BatchReader(recordBytesMax, decompressedBytesMax);
    }

    /** Goes through the batch at that position; {@link #rewritten} then gives what stays. */
    public void sieve(ByteBuffer batch, int position, Choice choice) throws CorruptBatchException {
        kept.clear();
        recordsRead = 0;
        hasTombstones = false;
        maxTimestamp = BatchHeader.NO_TIMESTAMP;
        reader.open(batch, position);
        while (reader.next()) {
            if (choice.isKept(reader)) {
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

    /** Whether a record without a value is among those that stay. */
    public boolean hasTombstones() {
        return hasTombstones;
    }

    /** The batch that was read last with the records that stay, in memory of its own. */
    public ByteBuffer rewritten(ByteBuffer batch, int position) throws CorruptBatchException {
        header.wrap(batch, position);
        return rewritten(batch, position, header.baseTimestamp(), header.attributes());
    }

    /**
     * The same, marked with the time from which its tombstones may go. Kafka keeps that time where
     * the base timestamp was, so the records' own are written anew.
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
        // With room for longer timestamps: growing would hold a large batch once more.
        long roomBytes =
                Math.min((long) Varint.BYTES_MAX * recordsKept(), header.sizeInBytes() / 2);
        var target =
                new ByteBufferOutputStream(
                        Math.toIntExact(512L + header.sizeInBytes() + roomBytes));
        target.write(batch.slice(position, BatchHeader.SIZE_BYTES));
        try (OutputStream packing = codec.compress(target)) {
            reader.open(batch, position);
            for (int i = 0; reader.next(); i++) {
                if (kept.get(i)) {
                    write(packing, reader.timestamp() - baseTimestamp);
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

    private void write(OutputStream packing, long timestampDelta) throws IOException {
        ByteBuffer rest = reader.behindTimestamp();
        start.clear();
        Varint.put(start, 1L + Varint.sizeOf(timestampDelta) + rest.remaining());
        start.put((byte) 0);
        Varint.put(start, timestampDelta);
        packing.write(start.array(), 0, start.position());
        if (rest.hasArray()) {
            packing.write(rest.array(), rest.arrayOffset() + rest.position(), rest.remaining());
            return;
        }
        while (rest.hasRemaining()) {
            int length = Math.min(copy.length, rest.remaining());
            rest.get(copy, 0, length);
            packing.write(copy, 0, length);
        }
    }

    @Override
    public void close() {
        reader.close();
    }
}
