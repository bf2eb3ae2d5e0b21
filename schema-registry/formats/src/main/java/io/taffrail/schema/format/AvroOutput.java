package io.taffrail.schema.format;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.avro.io.BinaryData;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;

/**
 * Writes the bytes of one record. The size is limited, because defaults can greatly expand a small
 * input.
 */
final class AvroOutput {

    private static final int VARINT_BYTES_MAX = 10;

    private final byte[] json;
    private final int from;
    private final int to;
    private @Nullable AvroLookAhead lookAhead;
    private byte[] bytes;
    private int size;
    private int depth;

    AvroOutput(byte[] json, int from, int to, int reservedBytes) {
        this.json = json;
        this.from = from;
        this.to = to;
        this.bytes = new byte[reservedBytes + to - from + VARINT_BYTES_MAX];
        this.size = reservedBytes;
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }

    int size() {
        return size;
    }

    /** Removes and returns the bytes from the position on. */
    byte[] removeFrom(int start) {
        byte[] taken = Arrays.copyOfRange(bytes, start, size);
        size = start;
        return taken;
    }

    void enter() throws ValueMismatch {
        depth = CodecLimits.deeper(depth);
    }

    void leave() {
        depth--;
    }

    void write(byte[] from, int start, int length) throws ValueMismatch {
        reserve(length);
        System.arraycopy(from, start, bytes, size, length);
        size += length;
    }

    void writeByte(int value) throws ValueMismatch {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    /** Also writes an int, which has the same encoding. */
    void writeLong(long value) throws ValueMismatch {
        reserve(VARINT_BYTES_MAX);
        size += BinaryData.encodeLong(value, bytes, size);
    }

    void writeFloat(float value) throws ValueMismatch {
        reserve(Float.BYTES);
        size += BinaryData.encodeFloat(value, bytes, size);
    }

    void writeDouble(double value) throws ValueMismatch {
        reserve(Double.BYTES);
        size += BinaryData.encodeDouble(value, bytes, size);
    }

    /** Writes the parser's current string, which is usually ASCII. */
    void writeText(JsonParser text) throws ValueMismatch {
        char[] chars = text.getStringCharacters();
        int first = text.getStringOffset();
        int length = text.getStringLength();
        int start = size;
        writeLong(length);
        reserve(length);
        for (int i = first; i < first + length; i++) {
            char c = chars[i];
            if (c >= 0x80) {
                size = start;
                writeText(new String(chars, first, length));
                return;
            }
            bytes[size++] = (byte) c;
        }
    }

    void writeText(String text) throws ValueMismatch {
        writeBytes(ValueMismatch.requireUnicode(text).getBytes(StandardCharsets.UTF_8));
    }

    /** Writes the bytes with a length prefix. */
    void writeBytes(byte[] value) throws ValueMismatch {
        writeLong(value.length);
        write(value, 0, value.length);
    }

    /** Reserves space for an item count, which {@link #endItems} fills in. */
    int beginItems() throws ValueMismatch {
        writeByte(0);
        return size - 1;
    }

    /** Writes all items as one block, as Avro's own writers do. */
    void endItems(int start, int items) throws ValueMismatch {
        if (items == 0) {
            return;
        }
        byte[] count = new byte[VARINT_BYTES_MAX];
        int length = BinaryData.encodeLong(items, count, 0);
        reserve(length);
        System.arraycopy(bytes, start + 1, bytes, start + length, size - start - 1);
        System.arraycopy(count, 0, bytes, start, length);
        size += length - 1;
        writeByte(0);
    }

    AvroLookAhead lookAhead() {
        if (lookAhead == null) {
            lookAhead = new AvroLookAhead(json, from, to);
        }
        return lookAhead;
    }

    private void reserve(int length) throws ValueMismatch {
        if (bytes.length - size >= length) {
            return;
        }
        int bytesMax = CodecLimits.RESULT_BYTES_MAX;
        long needed = (long) size + length;
        if (needed > bytesMax) {
            throw new ValueMismatch(
                    "over " + bytesMax + " bytes with all defaults", "fewer items that need them");
        }
        bytes = Arrays.copyOf(bytes, (int) Math.min(bytesMax, Math.max(needed, 2L * size)));
    }
}
