package io.taffrail.gateway.json;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/**
 * Writes JSON into a growing array. The caller writes commas and braces, and this class escapes
 * strings.
 */
public final class JsonBytes {

    private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

    /** Above this size the array grows by a quarter, and strings are measured first. */
    private static final int LARGE_BYTES = 1024 * 1024;

    /** A multiple of 3, so that only the last block has padding. */
    private static final int BASE64_BLOCK_BYTES = 48 * 1024;

    private byte[] bytes;
    private int size;

    public JsonBytes(int capacity) {
        bytes = new byte[capacity];
    }

    public int size() {
        return size;
    }

    /** The array that is being written; only the first {@link #size} bytes are valid. */
    public byte[] array() {
        return bytes;
    }

    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    public void clear() {
        size = 0;
    }

    /** Reserves bytes at the current end; {@link #put} fills them in later. */
    public int reserve(int count) {
        ensure(count);
        int at = size;
        size += count;
        return at;
    }

    public void put(int at, int value) {
        bytes[at] = (byte) value;
    }

    /** Removes unused reserved bytes by shifting the rest. */
    public void remove(int at, int count) {
        System.arraycopy(bytes, at + count, bytes, at, size - at - count);
        size -= count;
    }

    public JsonBytes raw(byte value) {
        ensure(1);
        bytes[size++] = value;
        return this;
    }

    public JsonBytes raw(byte[] source) {
        return raw(source, 0, source.length);
    }

    public JsonBytes raw(byte[] source, int from, int length) {
        ensure(length);
        System.arraycopy(source, from, bytes, size, length);
        size += length;
        return this;
    }

    /** Writes text that needs no escaping, such as punctuation, fixed names and numbers. */
    public JsonBytes ascii(String text) {
        int length = text.length();
        ensure(length);
        for (int i = 0; i < length; i++) {
            bytes[size + i] = (byte) text.charAt(i);
        }
        size += length;
        return this;
    }

    public JsonBytes number(long value) {
        if (value == Long.MIN_VALUE) {
            return ascii("-9223372036854775808");
        }
        long rest = value;
        if (rest < 0) {
            raw((byte) '-');
            rest = -rest;
        }
        int digits = 1;
        for (long bound = rest; bound >= 10; bound /= 10) {
            digits++;
        }
        ensure(digits);
        for (int i = size + digits - 1; i >= size; i--) {
            bytes[i] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        size += digits;
        return this;
    }

    public JsonBytes string(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return string(utf8, 0, utf8.length);
    }

    /** Writes valid UTF-8 as a JSON string. */
    public JsonBytes string(byte[] utf8, int from, int to) {
        boolean isLarge = to - from > LARGE_BYTES;
        ensure(isLarge ? Math.toIntExact(stringBytes(utf8, from, to)) : to - from + 2);
        bytes[size++] = '"';
        for (int i = from; i < to; i++) {
            byte b = utf8[i];
            if (b == '"' || b == '\\') {
                ensure(to - i + 2);
                bytes[size++] = '\\';
                bytes[size++] = b;
            } else if (b >= 0 && b < 0x20) {
                ensure(to - i + 7);
                control(b);
            } else {
                bytes[size++] = b;
            }
        }
        ensure(1);
        bytes[size++] = '"';
        return this;
    }

    /** The size of these bytes as a JSON string. */
    public static long stringBytes(byte[] utf8, int from, int to) {
        long size = to - from + 2L;
        for (int i = from; i < to; i++) {
            byte b = utf8[i];
            if (b == '"' || b == '\\' || b == '\n' || b == '\r' || b == '\t') {
                size++;
            } else if (b >= 0 && b < 0x20) {
                size += 5;
            }
        }
        return size;
    }

    private void control(byte b) {
        bytes[size++] = '\\';
        switch (b) {
            case '\n' -> bytes[size++] = 'n';
            case '\r' -> bytes[size++] = 'r';
            case '\t' -> bytes[size++] = 't';
            default -> {
                bytes[size++] = 'u';
                bytes[size++] = '0';
                bytes[size++] = '0';
                bytes[size++] = HEX[b >> 4];
                bytes[size++] = HEX[b & 15];
            }
        }
    }

    /**
     * Copies JSON text with line breaks replaced by spaces. This is safe because a raw line break
     * is whitespace between tokens and cannot occur in a string.
     */
    public JsonBytes jsonOnOneLine(byte[] source, int from, int to) {
        ensure(to - from);
        for (int i = from; i < to; i++) {
            byte b = source[i];
            bytes[size++] = b == '\n' || b == '\r' ? (byte) ' ' : b;
        }
        return this;
    }

    /** The standard alphabet with padding, without quotes. */
    public JsonBytes base64(byte[] source, int from, int to) {
        int encodedBytes = 4 * Math.ceilDiv(to - from, 3);
        // Only a few fields follow a huge value, so it needs no spare quarter.
        if (encodedBytes > Math.max(bytes.length, 4 * LARGE_BYTES)) {
            bytes = Arrays.copyOf(bytes, size + encodedBytes + LARGE_BYTES);
        }
        ensure(encodedBytes);
        for (int at = from; at < to; at += BASE64_BLOCK_BYTES) {
            var block = ByteBuffer.wrap(source, at, Math.min(BASE64_BLOCK_BYTES, to - at));
            ByteBuffer encoded = Base64.getEncoder().encode(block);
            raw(encoded.array(), encoded.arrayOffset(), encoded.remaining());
        }
        return this;
    }

    private void ensure(int more) {
        if (bytes.length - size < more) {
            int needed = size + more;
            int grown = needed > LARGE_BYTES ? needed + needed / 4 : 2 * bytes.length;
            bytes = Arrays.copyOf(bytes, Math.max(grown, needed));
        }
    }
}
