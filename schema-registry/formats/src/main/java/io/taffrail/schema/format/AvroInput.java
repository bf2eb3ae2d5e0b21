package io.taffrail.schema.format;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.avro.io.BinaryData;
import tools.jackson.core.JsonGenerator;

/** Reads the bytes of one record. Every length is validated before it is used. */
final class AvroInput {

    static final String SAME_SCHEMA = "bytes written with this schema";

    /**
     * Limits zero-length items such as null, because a few bytes can declare any number of them.
     */
    private static final int EMPTY_ITEMS_MAX = 10_000;

    private static final int VARINT_BYTES_MAX = 10;

    private final byte[] bytes;
    private final int end;
    private int at;
    private int depth;
    private int emptyItems;

    /** Whether dates and times are written as text. */
    boolean showsTimes;

    AvroInput(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.at = from;
        this.end = to;
    }

    void enter() throws ValueMismatch {
        depth = CodecLimits.deeper(depth);
    }

    void leave() {
        depth--;
    }

    int position() {
        return at;
    }

    void finish() throws ValueMismatch {
        if (at != end) {
            throw new ValueMismatch("followed by " + (end - at) + " more bytes", SAME_SCHEMA);
        }
    }

    /** The remaining bytes, prefixed with their length. */
    AvroInput withLength() throws ValueMismatch {
        byte[] left = readFixed(end - at);
        byte[] all = new byte[left.length + VARINT_BYTES_MAX];
        int length = BinaryData.encodeLong(left.length, all, 0);
        System.arraycopy(left, 0, all, length, left.length);
        return new AvroInput(all, 0, length + left.length);
    }

    byte readByte() throws ValueMismatch {
        if (at == end) {
            throw new ValueMismatch("truncated", "all bytes of the record");
        }
        return bytes[at++];
    }

    long readLong() throws ValueMismatch {
        long raw = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = readByte();
            raw |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return (raw >>> 1) ^ -(raw & 1);
            }
        }
        throw new ValueMismatch("a number of more than 10 bytes", SAME_SCHEMA);
    }

    /** Reads an index from 0 to the count, exclusive. */
    int readIndex(int count, String of) throws ValueMismatch {
        long index = readLong();
        if (index < 0 || index >= count) {
            throw new ValueMismatch(of + " " + index + " of " + count, SAME_SCHEMA);
        }
        return (int) index;
    }

    float readFloat() throws ValueMismatch {
        return littleEndian(Float.BYTES).getFloat();
    }

    double readDouble() throws ValueMismatch {
        return littleEndian(Double.BYTES).getDouble();
    }

    private ByteBuffer littleEndian(int length) throws ValueMismatch {
        int start = skip(length);
        return ByteBuffer.wrap(bytes, start, length).order(ByteOrder.LITTLE_ENDIAN);
    }

    byte[] readFixed(int length) throws ValueMismatch {
        int start = skip(length);
        return Arrays.copyOfRange(bytes, start, start + length);
    }

    byte[] readBytes() throws ValueMismatch {
        return readFixed(readLength());
    }

    String readText() throws ValueMismatch {
        int length = readLength();
        return new String(bytes, skip(length), length, StandardCharsets.UTF_8);
    }

    void readText(JsonGenerator json) throws ValueMismatch {
        int length = readLength();
        int start = skip(length);
        if (isAscii(start, length)) {
            json.writeUTF8String(bytes, start, length);
        } else {
            // Invalid UTF-8 must not reach the JSON.
            json.writeString(new String(bytes, start, length, StandardCharsets.UTF_8));
        }
    }

    private boolean isAscii(int start, int length) {
        for (int i = start; i < start + length; i++) {
            if (bytes[i] < 0) {
                return false;
            }
        }
        return true;
    }

    private int readLength() throws ValueMismatch {
        long length = readLong();
        if (length < 0 || length > end - at) {
            throw new ValueMismatch(
                    "of " + length + " bytes, and " + (end - at) + " are left", SAME_SCHEMA);
        }
        return (int) length;
    }

    private int skip(int length) throws ValueMismatch {
        if (length > end - at) {
            throw new ValueMismatch("truncated", "all bytes of the record");
        }
        int start = at;
        at += length;
        return start;
    }

    /** The item count of the next block; 0 at the end. */
    long readItems() throws ValueMismatch {
        long items = readLong();
        if (items >= 0) {
            return items;
        }
        readLong();
        if (items == Long.MIN_VALUE) {
            throw new ValueMismatch("a block of " + items + " items", SAME_SCHEMA);
        }
        return -items;
    }

    /** Counts the item that started at the position if it is zero-length. */
    void onItemRead(int start) throws ValueMismatch {
        if (at == start && ++emptyItems > EMPTY_ITEMS_MAX) {
            throw new ValueMismatch(
                    "over " + EMPTY_ITEMS_MAX + " items without bytes", SAME_SCHEMA);
        }
    }
}
