package io.taffrail.protocol.records;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Down-converts batches to uncompressed messages of magic 0 or 1, each with its own offset. As in
 * Kafka, whatever the old format cannot represent is dropped: headers, transaction markers, and in
 * magic 0 the timestamps. {@link MessageSetReader} shows the layout.
 */
public final class MessageSetWriter {

    private static final int RECORD_BYTES_MAX = 64 << 20;
    private static final long BATCH_BYTES_MAX = 256L << 20;

    private final byte magic;
    private final int decompressedBytesMax;
    private final CRC32 crc = new CRC32();

    /**
     * The converted messages and the offset to continue from.
     *
     * @param nextOffset the offset after all processed data, even if it yielded no messages
     */
    public record Messages(ByteBuffer bytes, long nextOffset) {}

    /**
     * @param magic 0 or 1
     * @param decompressedBytesMax the limit for one record of a compressed batch
     */
    public MessageSetWriter(int magic, int decompressedBytesMax) {
        this.decompressedBytesMax = decompressedBytesMax;
        this.magic = (byte) magic;
    }

    /**
     * Converts the batches from an offset on.
     *
     * @param batches from position to limit; an incomplete last batch is skipped
     * @param bytesMax the maximum number of bytes to write
     * @param atLeastOne whether to write the first message even if it exceeds the limit
     */
    public Messages write(ByteBuffer batches, long fromOffset, int bytesMax, boolean atLeastOne)
            throws CorruptBatchException {
        int initialBytes = Math.min(1024, batches.remaining());
        var set = new Set(ByteBuffer.allocate(initialBytes), fromOffset, bytesMax, atLeastOne);
        var header = new BatchHeader();
        try (var reader =
                new BatchReader(RECORD_BYTES_MAX, BATCH_BYTES_MAX, decompressedBytesMax)) {
            int at = batches.position();
            while (!set.isFull && batches.limit() - at >= BatchHeader.SIZE_BYTES) {
                header.wrap(batches, at);
                int sizeBytes = header.sizeInBytes();
                boolean isTorn = sizeBytes > batches.limit() - at;
                if (isTorn) {
                    break;
                }
                try {
                    // Checks that the size is at least that of a header.
                    reader.open(batches, at);
                    set.add(reader, header);
                } catch (CorruptBatchException unreadable) {
                    if (!unreadable.isTooLarge() || set.bytes.position() == 0) {
                        throw unreadable;
                    }
                    // The consumer gets the records before it, and the error with its next fetch.
                    break;
                }
                at += sizeBytes;
            }
        }
        return new Messages(set.bytes.flip(), set.nextOffset);
    }

    /** A message set that is being built. */
    private final class Set {
        private final int bytesMax;
        private final boolean atLeastOne;
        private ByteBuffer bytes;
        private long nextOffset;
        private boolean isFull;

        Set(ByteBuffer bytes, long fromOffset, int bytesMax, boolean atLeastOne) {
            this.bytes = bytes;
            this.nextOffset = fromOffset;
            this.bytesMax = bytesMax;
            this.atLeastOne = atLeastOne;
        }

        void add(BatchReader reader, BatchHeader header) throws CorruptBatchException {
            while (!header.isControl() && reader.next()) {
                // A batch is read from its start, even if only its end is requested.
                if (reader.offset() >= nextOffset) {
                    if (!fits(reader)) {
                        isFull = true;
                        return;
                    }
                    put(reader, header.isLogAppendTime());
                    nextOffset = reader.offset() + 1;
                }
            }
            nextOffset = Math.max(nextOffset, header.nextOffset());
        }

        private boolean fits(BatchReader record) {
            long sizeAfter = bytes.position() + messageBytes(record);
            return sizeAfter <= bytesMax || (atLeastOne && bytes.position() == 0);
        }

        private long messageBytes(BatchReader record) {
            return MessageSetReader.ATTRIBUTES_AT
                    + 1L
                    + (magic == 0 ? 0 : Long.BYTES)
                    + 2 * Integer.BYTES
                    + Math.max(0, record.keyLength())
                    + Math.max(0, record.valueLength());
        }

        private void put(BatchReader record, boolean isLogAppendTime) {
            int messageBytes = Math.toIntExact(messageBytes(record));
            ensureRoom(messageBytes);
            int start = bytes.position();
            bytes.putLong(record.offset());
            bytes.putInt(messageBytes - MessageSetReader.PREFIX_BYTES);
            bytes.putInt(0);
            bytes.put(magic);
            boolean hasAppendTimeFlag = magic > 0 && isLogAppendTime;
            bytes.put((byte) (hasAppendTimeFlag ? MessageSetReader.LOG_APPEND_TIME_FLAG : 0));
            if (magic > 0) {
                bytes.putLong(record.timestamp());
            }
            put(record.key());
            put(record.value());
            int crcStart = start + MessageSetReader.MAGIC_AT;
            crc.reset();
            crc.update(bytes.slice(crcStart, bytes.position() - crcStart));
            bytes.putInt(start + MessageSetReader.CRC_AT, (int) crc.getValue());
        }

        private void put(@Nullable ByteBuffer field) {
            if (field == null) {
                bytes.putInt(-1);
            } else {
                bytes.putInt(field.remaining());
                bytes.put(field);
            }
        }

        private void ensureRoom(int more) {
            if (more > bytes.remaining()) {
                long wanted = Math.max(2L * bytes.capacity(), (long) bytes.position() + more);
                int capacity = (int) Math.min(wanted, Integer.MAX_VALUE - 8L);
                bytes = ByteBuffer.allocate(capacity).put(bytes.flip());
            }
        }
    }
}
