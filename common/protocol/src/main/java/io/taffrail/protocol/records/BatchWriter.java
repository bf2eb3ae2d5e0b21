package io.taffrail.protocol.records;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A reusable builder of record batches. Records are collected uncompressed and compressed at the
 * end, so {@link #sizeInBytes} is exact for the uncompressed batch and limits its memory use.
 */
public final class BatchWriter {

    /** A larger record fills its buffer exactly, and a copy would double its memory. */
    private static final int COPIED_BYTES_MAX = 2 << 20;

    private final Compression compression;
    private final int batchBytesMax;

    private ByteBuffer buffer = ByteBuffer.allocate(1024).position(BatchHeader.SIZE_BYTES);
    private int recordCount;
    private int skippedOffsets;
    private long baseTimestamp;
    private long maxTimestamp;
    private long producerId;
    private short producerEpoch;
    private int baseSequence;
    private int attributes;

    /**
     * @param batchBytesMax the size above which {@link #append} rejects any record but the first
     */
    public BatchWriter(Compression compression, int batchBytesMax) {
        this.compression = compression;
        this.batchBytesMax = batchBytesMax;
        reset();
    }

    /** Starts an empty batch without a producer. */
    public BatchWriter reset() {
        buffer.clear().position(BatchHeader.SIZE_BYTES);
        recordCount = 0;
        skippedOffsets = 0;
        producerId = BatchHeader.NO_PRODUCER_ID;
        producerEpoch = BatchHeader.NO_PRODUCER_EPOCH;
        baseSequence = BatchHeader.NO_SEQUENCE;
        attributes = compression.id();
        return this;
    }

    /** Sets the fields of an idempotent producer. */
    public BatchWriter producer(long producerId, short producerEpoch, int baseSequence) {
        this.producerId = producerId;
        this.producerEpoch = producerEpoch;
        this.baseSequence = baseSequence;
        return this;
    }

    /** Marks the batch as transactional. */
    public BatchWriter transactional() {
        attributes |= 0x10;
        return this;
    }

    /** Marks the batch as a control batch, which applications do not see. */
    public BatchWriter control() {
        attributes |= 0x20;
        return this;
    }

    /** Leaves that many offsets of the batch without a record, before the first. */
    BatchWriter skipping(int offsets) {
        skippedOffsets = offsets;
        return this;
    }

    public boolean isEmpty() {
        return recordCount == 0;
    }

    public int recordCount() {
        return recordCount;
    }

    /** The batch's size so far, before compression. */
    public int sizeInBytes() {
        return buffer.position();
    }

    public boolean append(
            long timestampMs,
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<RecordHeader> headers) {
        return append(
                timestampMs,
                key == null ? null : ByteBuffer.wrap(key),
                value == null ? null : ByteBuffer.wrap(value),
                headers);
    }

    /**
     * Appends a record without changing its buffers.
     *
     * @return false, without appending, if the batch would exceed its limit. The first record is
     *     always accepted, because the log decides whether it is too large.
     */
    public boolean append(
            long timestampMs,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<RecordHeader> headers) {
        if (recordCount == 0) {
            baseTimestamp = timestampMs;
            maxTimestamp = timestampMs;
        }
        byte[][] names = new byte[headers.size()][];
        long timestampDelta = timestampMs - baseTimestamp;
        long bodyBytes =
                sizeWithoutHeaders(
                        timestampDelta,
                        skippedOffsets + recordCount,
                        key == null ? -1 : key.remaining(),
                        value == null ? -1 : value.remaining(),
                        headers.size());
        for (int i = 0; i < names.length; i++) {
            RecordHeader header = headers.get(i);
            names[i] = header.key().getBytes(StandardCharsets.UTF_8);
            bodyBytes += sizeOfBytes(names[i].length) + sizeOfBytes(length(header.value()));
        }
        long sizeAfter = buffer.position() + Varint.sizeOf(bodyBytes) + bodyBytes;
        if (sizeAfter > batchBytesMax && recordCount > 0) {
            return false;
        }
        ensureCapacity(Math.toIntExact(sizeAfter));
        maxTimestamp = Math.max(maxTimestamp, timestampMs);
        Varint.put(buffer, bodyBytes);
        buffer.put((byte) 0);
        Varint.put(buffer, timestampDelta);
        Varint.put(buffer, skippedOffsets + recordCount);
        putBytes(key);
        putBytes(value);
        Varint.put(buffer, names.length);
        for (int i = 0; i < names.length; i++) {
            byte[] headerValue = headers.get(i).value();
            putBytes(ByteBuffer.wrap(names[i]));
            putBytes(headerValue == null ? null : ByteBuffer.wrap(headerValue));
        }
        recordCount++;
        return true;
    }

    /**
     * Returns the finished batch in a new buffer, with base offset 0 and no leader epoch, and
     * resets the writer.
     */
    public ByteBuffer build() {
        ByteBuffer batch = compression == Compression.NONE ? copy() : compressed();
        int last = skippedOffsets + recordCount - 1;
        batch.putLong(0, 0L);
        batch.putInt(BatchHeader.LENGTH_AT, batch.limit() - BatchHeader.PREFIX_BYTES);
        batch.putInt(BatchHeader.LEADER_EPOCH_AT, -1);
        batch.put(BatchHeader.MAGIC_AT, BatchHeader.MAGIC);
        batch.putShort(BatchHeader.ATTRIBUTES_AT, (short) attributes);
        batch.putInt(BatchHeader.LAST_OFFSET_DELTA_AT, last);
        batch.putLong(BatchHeader.BASE_TIMESTAMP_AT, baseTimestamp);
        batch.putLong(BatchHeader.MAX_TIMESTAMP_AT, maxTimestamp);
        batch.putLong(BatchHeader.PRODUCER_ID_AT, producerId);
        batch.putShort(BatchHeader.PRODUCER_EPOCH_AT, producerEpoch);
        batch.putInt(BatchHeader.BASE_SEQUENCE_AT, baseSequence);
        batch.putInt(BatchHeader.RECORD_COUNT_AT, recordCount);
        new BatchHeader().wrap(batch, 0).updateCrc();
        reset();
        return batch;
    }

    private ByteBuffer copy() {
        buffer.flip();
        if (buffer.limit() == buffer.capacity() && buffer.limit() > COPIED_BYTES_MAX) {
            ByteBuffer full = buffer;
            buffer = ByteBuffer.allocate(BatchHeader.SIZE_BYTES);
            return full;
        }
        return ByteBuffer.allocate(buffer.limit()).put(buffer).flip();
    }

    private ByteBuffer compressed() {
        var packed = new ByteBufferOutputStream(Math.max(512, buffer.position() / 2));
        packed.position(BatchHeader.SIZE_BYTES);
        try (OutputStream stream = compression.compress(packed)) {
            stream.write(
                    buffer.array(),
                    BatchHeader.SIZE_BYTES,
                    buffer.position() - BatchHeader.SIZE_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return packed.buffer().flip();
    }

    private void ensureCapacity(int sizeBytes) {
        if (sizeBytes > buffer.capacity()) {
            int capacity =
                    (int)
                            Math.min(
                                    Integer.MAX_VALUE - 8L,
                                    Math.max(sizeBytes, 2L * buffer.capacity()));
            buffer = ByteBuffer.allocate(capacity).put(buffer.flip());
        }
    }

    private void putBytes(@Nullable ByteBuffer bytes) {
        if (bytes == null) {
            Varint.put(buffer, -1);
        } else {
            Varint.put(buffer, bytes.remaining());
            buffer.put(bytes.duplicate());
        }
    }

    /** The size of an uncompressed batch with only this record. */
    public static long sizeOfSingle(
            byte @Nullable [] key, byte @Nullable [] value, List<RecordHeader> headers) {
        return sizeOfSingle(length(key), length(value), headers);
    }

    /** The same from lengths, which are -1 for null. */
    public static long sizeOfSingle(int keyLength, int valueLength, List<RecordHeader> headers) {
        long bodyBytes = sizeWithoutHeaders(0, 0, keyLength, valueLength, headers.size());
        for (RecordHeader header : headers) {
            bodyBytes +=
                    sizeOfBytes(header.key().getBytes(StandardCharsets.UTF_8).length)
                            + sizeOfBytes(length(header.value()));
        }
        return BatchHeader.SIZE_BYTES + Varint.sizeOf(bodyBytes) + bodyBytes;
    }

    private static long sizeWithoutHeaders(
            long timestampDelta, int offsetDelta, int keyLength, int valueLength, int headerCount) {
        return 1L
                + Varint.sizeOf(timestampDelta)
                + Varint.sizeOf(offsetDelta)
                + sizeOfBytes(keyLength)
                + sizeOfBytes(valueLength)
                + Varint.sizeOf(headerCount);
    }

    private static int length(byte @Nullable [] bytes) {
        return bytes == null ? -1 : bytes.length;
    }

    private static long sizeOfBytes(int length) {
        return Varint.sizeOf(length) + Math.max(length, 0);
    }
}
