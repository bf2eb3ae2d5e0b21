package io.taffrail.gateway.json;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Splits a stream of concatenated JSON objects, optionally separated by whitespace. Each object is
 * returned as soon as its closing brace arrives. Every byte is scanned once, however small the
 * reads are.
 */
public final class JsonStream {

    private static final int READ_BYTES = 16 * 1024;

    private final InputStream in;
    private final int objectBytesMax;
    private final Growth growth;
    private byte[] buffer = new byte[READ_BYTES];
    private int start;
    private int at;
    private int end;
    private int lines;
    private int columns;
    private int depth;
    private boolean isInString;
    private boolean isEscaped;

    /** Called before the buffer grows for a large object, and when it has shrunk again. */
    @FunctionalInterface
    public interface Growth {
        void resize(int bytes) throws InterruptedException;
    }

    /** The input is not a complete object. The rest of the stream cannot be read. */
    public static final class Malformed extends Exception {
        private static final long serialVersionUID = 1L;

        private final boolean isTooLong;

        Malformed(String message, boolean isTooLong) {
            super(message, null, false, false);
            this.isTooLong = isTooLong;
        }

        /** Whether the object exceeds the size limit. It may otherwise be valid. */
        public boolean isTooLong() {
            return isTooLong;
        }
    }

    /**
     * @param objectBytesMax the size limit of one object
     */
    public JsonStream(InputStream in, int objectBytesMax, Growth growth) {
        this.in = in;
        this.growth = growth;
        this.objectBytesMax = objectBytesMax;
    }

    /**
     * The next object, which is valid JSON, or null at the end. Blocks until the client has sent
     * it.
     *
     * @throws Malformed if the input is not an object, or exceeds the size limit
     */
    public byte @Nullable [] next() throws IOException, InterruptedException, Malformed {
        while (true) {
            if (scan()) {
                byte[] object = Arrays.copyOfRange(buffer, start, at);
                if (!JsonObject.isObject(object, 0, object.length)) {
                    throw fault();
                }
                pass(at);
                return object;
            }
            if (at - start >= objectBytesMax) {
                throw new Malformed("it exceeds the limit of " + objectBytesMax + " bytes", true);
            }
            if (!fill()) {
                if (depth > 0) {
                    throw new Malformed(
                            "the body ends in the middle of it: " + fault().getMessage(), false);
                }
                return null;
            }
        }
    }

    /**
     * @return whether an object is complete, from {@code start} to {@code at}
     */
    private boolean scan() throws Malformed {
        while (at < end) {
            byte b = buffer[at++];
            if (depth == 0) {
                open(b);
            } else if (isInString) {
                isInString = isEscaped || b != '"';
                isEscaped = !isEscaped && b == '\\';
            } else {
                switch (b) {
                    case '"' -> isInString = true;
                    case '{', '[' -> depth++;
                    case '}', ']' -> depth--;
                    default -> {}
                }
                if (depth == 0) {
                    return true;
                }
            }
        }
        return false;
    }

    private void open(byte b) throws Malformed {
        if (b == '{') {
            start = at - 1;
            depth = 1;
        } else if (b == ' ' || b == '\n' || b == '\r' || b == '\t') {
            pass(at);
        } else {
            String found = b < 0 ? "a non-ASCII character" : "'" + (char) b + "'";
            throw new Malformed(
                    new JsonFault(1, 1, "it starts with " + found + " instead of {")
                            .offsetBy(lines, columns)
                            .toString(),
                    false);
        }
    }

    /** Advances the start, counting the lines and columns that it passes. */
    private void pass(int to) {
        for (int i = start; i < to; i++) {
            if (buffer[i] == '\n') {
                lines++;
                columns = 0;
            } else {
                columns++;
            }
        }
        start = to;
    }

    private Malformed fault() {
        JsonFault fault = JsonFault.of(buffer, start, at);
        return new Malformed(
                fault == null
                        ? "it is not an object"
                        : "invalid JSON at " + fault.offsetBy(lines, columns),
                false);
    }

    private boolean fill() throws IOException, InterruptedException {
        if (start > 0) {
            System.arraycopy(buffer, start, buffer, 0, end - start);
            at -= start;
            end -= start;
            start = 0;
        }
        if (end == 0 && buffer.length > READ_BYTES) {
            buffer = new byte[READ_BYTES];
            growth.resize(READ_BYTES);
        } else if (end == buffer.length) {
            growth.resize(2 * buffer.length);
            buffer = Arrays.copyOf(buffer, 2 * buffer.length);
        }
        int count = in.read(buffer, end, buffer.length - end);
        end += Math.max(count, 0);
        return count >= 0;
    }
}
