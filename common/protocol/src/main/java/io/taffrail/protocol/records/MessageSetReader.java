package io.taffrail.protocol.records;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts a legacy message set of magic 0 or 1 into one record batch of version 2. A message whose
 * attributes name a codec is a wrapper around a nested set. The offsets that producers write,
 * absolute or relative (KIP-31), are ignored: only the order counts.
 *
 * <pre>
 *  0  offset      int64
 *  8  length      int32   bytes after this field
 * 12  crc         uint32  CRC-32 of everything from the magic on
 * 16  magic       int8    0 or 1
 * 17  attributes  int8    0-2 codec, 3 timestamp type
 * 18  timestamp   int64   in magic 1 only
 *     key         int32 length (-1 for null), bytes
 *     value       int32 length (-1 for null), bytes
 * </pre>
 */
public final class MessageSetReader {

    static final int PREFIX_BYTES = 12;
    static final int CRC_AT = 12;
    static final int MAGIC_AT = 16;
    static final int ATTRIBUTES_AT = 17;
    static final int LOG_APPEND_TIME_FLAG = 0x08;
    private static final int TIMESTAMP_AT = 18;

    /** The size after the prefix of the shortest message: magic 0, without key and value. */
    private static final int MESSAGE_BYTES_MIN = 4 + 1 + 1 + 4 + 4;

    private static final int CODEC_MASK = 0x07;

    private final int uncompressedBytesMax;
    private final BufferSupplier codecBuffers = BufferSupplier.create();
    private final CRC32 crc = new CRC32();
    private long uncompressedBytes;

    /**
     * @param uncompressedBytesMax the maximum total uncompressed size of all sets that this
     *     instance reads
     */
    public MessageSetReader(int uncompressedBytesMax) {
        this.uncompressedBytesMax = uncompressedBytesMax;
    }

    /**
     * Converts the set into one batch with the codec of its first wrapper, so that compressed data
     * stays compressed while it is queued. Messages of magic 0 have no timestamp and get the
     * current time.
     *
     * @param set from its position to its limit; not modified
     */
    public ByteBuffer toBatch(ByteBuffer set, long nowMs) throws CorruptBatchException {
        ByteBuffer messages = set.slice();
        var batch = new BatchWriter(codecOf(messages), Integer.MAX_VALUE);
        var conversion = new Conversion(batch, nowMs);
        int at = 0;
        while (at < messages.limit()) {
            ByteBuffer message = messageAt(messages, at);
            at += message.limit();
            Compression codec = check(message);
            if (codec == Compression.NONE) {
                conversion.add(message);
            } else {
                decompress(codec, message, conversion);
            }
        }
        if (batch.isEmpty()) {
            throw new CorruptBatchException("the message set is empty");
        }
        return batch.build();
    }

    private static ByteBuffer messageAt(ByteBuffer set, int at) throws CorruptBatchException {
        int left = set.limit() - at;
        if (left < PREFIX_BYTES) {
            throw new CorruptBatchException("the message set ends inside a message");
        }
        int messageBytes = messageBytes(set.getInt(at + Long.BYTES));
        if (messageBytes > left) {
            throw new CorruptBatchException(
                    "message size " + messageBytes + " exceeds the message set");
        }
        return set.slice(at, messageBytes);
    }

    private static Compression codecOf(ByteBuffer set) throws CorruptBatchException {
        int at = 0;
        while (at < set.limit()) {
            ByteBuffer message = messageAt(set, at);
            at += message.limit();
            checkMagic(message.get(MAGIC_AT));
            Compression codec = codec(message.get(ATTRIBUTES_AT));
            if (codec != Compression.NONE) {
                return codec;
            }
        }
        return Compression.NONE;
    }

    private static void checkMagic(byte magic) throws CorruptBatchException {
        if (magic < 0 || magic > 1) {
            throw new CorruptBatchException(
                    "magic "
                            + magic
                            + " is not 0 or 1: record batches require Produce version 3 or later");
        }
    }

    private static Compression codec(byte attributes) throws CorruptBatchException {
        var codec = Compression.forId(attributes & CODEC_MASK);
        if (codec == null || codec == Compression.ZSTD) {
            throw new CorruptBatchException(
                    "unsupported compression type "
                            + (attributes & CODEC_MASK)
                            + ": message sets support 0 to 3");
        }
        return codec;
    }

    private static int messageBytes(int length) throws CorruptBatchException {
        if (length < MESSAGE_BYTES_MIN || length > Integer.MAX_VALUE - PREFIX_BYTES) {
            throw new CorruptBatchException(
                    "message length " + length + " is below the minimum of " + MESSAGE_BYTES_MIN);
        }
        return PREFIX_BYTES + length;
    }

    /** Verifies the message's magic and CRC, and returns the codec of its value. */
    private Compression check(ByteBuffer message) throws CorruptBatchException {
        checkMagic(message.get(MAGIC_AT));
        crc.reset();
        crc.update(message.slice(MAGIC_AT, message.limit() - MAGIC_AT));
        if ((int) crc.getValue() != message.getInt(CRC_AT)) {
            throw new CorruptBatchException("a message failed its CRC check");
        }
        return codec(message.get(ATTRIBUTES_AT));
    }

    private void decompress(Compression codec, ByteBuffer wrapper, Conversion conversion)
            throws CorruptBatchException {
        byte magic = wrapper.get(MAGIC_AT);
        wrapper.position(fieldsAt(magic));
        field(wrapper, "key");
        ByteBuffer compressed = field(wrapper, "value");
        if (compressed == null) {
            throw new CorruptBatchException("a compressed message has no value");
        }
        codec.requireLoaded();
        if (codec == Compression.SNAPPY) {
            SnappyFrames.check(compressed, uncompressedBytesMax, Integer.MAX_VALUE);
        }
        try (InputStream stream = codec.decompress(compressed, magic, codecBuffers)) {
            byte[] prefix = stream.readNBytes(PREFIX_BYTES);
            while (prefix.length > 0) {
                conversion.add(inner(stream, prefix));
                prefix = stream.readNBytes(PREFIX_BYTES);
            }
        } catch (IOException | RuntimeException e) {
            throw new CorruptBatchException("cannot decompress as " + codec, e);
        }
    }

    private ByteBuffer inner(InputStream stream, byte[] prefix)
            throws IOException, CorruptBatchException {
        if (prefix.length < PREFIX_BYTES) {
            throw new CorruptBatchException("a compressed message set ends inside a message");
        }
        int messageBytes = messageBytes(ByteBuffer.wrap(prefix).getInt(Long.BYTES));
        if (messageBytes > uncompressedBytesMax) {
            throw tooLarge();
        }
        // Allocates as data arrives, so that a false length cannot exhaust memory.
        byte[] rest = stream.readNBytes(messageBytes - PREFIX_BYTES);
        if (rest.length < messageBytes - PREFIX_BYTES) {
            throw new CorruptBatchException("a compressed message set ends inside a message");
        }
        ByteBuffer message = ByteBuffer.allocate(messageBytes).put(prefix).put(rest).flip();
        if (check(message) != Compression.NONE) {
            throw new CorruptBatchException("nested compressed messages are not allowed");
        }
        return message;
    }

    private CorruptBatchException tooLarge() {
        return new CorruptBatchException(
                "the message sets decompress to more than "
                        + uncompressedBytesMax
                        + " bytes: send smaller sets");
    }

    private static int fieldsAt(byte magic) {
        return magic == 0 ? TIMESTAMP_AT : TIMESTAMP_AT + Long.BYTES;
    }

    private static @Nullable ByteBuffer field(ByteBuffer message, String what)
            throws CorruptBatchException {
        if (message.remaining() < Integer.BYTES) {
            throw new CorruptBatchException("a message has no " + what);
        }
        int length = message.getInt();
        if (length < -1 || length > message.remaining()) {
            throw new CorruptBatchException(what + " length " + length + " exceeds the message");
        }
        if (length < 0) {
            return null;
        }
        ByteBuffer bytes = message.slice(message.position(), length);
        message.position(message.position() + length);
        return bytes;
    }

    /** The conversion of one set into a batch. */
    private final class Conversion {
        private final BatchWriter batch;
        private final long nowMs;

        Conversion(BatchWriter batch, long nowMs) {
            this.batch = batch;
            this.nowMs = nowMs;
        }

        void add(ByteBuffer message) throws CorruptBatchException {
            uncompressedBytes += message.limit();
            if (uncompressedBytes > uncompressedBytesMax) {
                throw tooLarge();
            }
            byte magic = message.get(MAGIC_AT);
            message.position(fieldsAt(magic));
            long timestampMs = magic == 0 ? nowMs : message.getLong(TIMESTAMP_AT);
            ByteBuffer key = field(message, "key");
            ByteBuffer value = field(message, "value");
            if (message.hasRemaining()) {
                throw new CorruptBatchException(
                        "a message ends "
                                + message.remaining()
                                + " bytes before its declared length");
            }
            batch.append(timestampMs, key, value, List.of());
        }
    }
}
