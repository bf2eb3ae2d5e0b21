package io.taffrail.sql.process;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the other process's messages. That process may be faulty, so each length is checked against
 * the rest of the message size limit before memory is allocated.
 */
final class WireReader {

    static final int NULL = -1;

    private static final int BUFFER_BYTES = 1 << 16;

    /** Reads one element of a list. */
    interface Element<T> {
        T read() throws IOException;
    }

    /** The memory overhead of a list element. */
    private static final int ELEMENT_BYTES = 32;

    private final DataInputStream in;
    private final int bytesMax;
    private int left;

    /**
     * @param bytesMax the maximum size of a message
     */
    WireReader(InputStream in, int bytesMax) {
        this.bytesMax = bytesMax;
        this.in = new DataInputStream(new BufferedInputStream(in, BUFFER_BYTES));
    }

    /**
     * Waits for the next message.
     *
     * @throws EOFException if the other process is gone
     */
    char kind() throws IOException {
        left = bytesMax;
        return (char) in.readUnsignedByte();
    }

    private void take(int bytes) throws IOException {
        if (bytes < 0 || bytes > left) {
            throw new IOException(
                    "a message part has %d bytes, but only %d remain of the limit of %d"
                            .formatted(bytes, left, bytesMax));
        }
        left -= bytes;
    }

    int number() throws IOException {
        take(Integer.BYTES);
        return in.readInt();
    }

    long longNumber() throws IOException {
        take(Long.BYTES);
        return in.readLong();
    }

    boolean flag() throws IOException {
        take(1);
        return in.readBoolean();
    }

    byte @Nullable [] bytesOrNull() throws IOException {
        int length = number();
        if (length == NULL) {
            return null;
        }
        take(length);
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("a message is truncated");
        }
        return bytes;
    }

    byte[] bytes() throws IOException {
        byte[] bytes = bytesOrNull();
        if (bytes == null) {
            throw new IOException("a message is missing a part");
        }
        return bytes;
    }

    String text() throws IOException {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    <T> List<T> list(Element<T> one) throws IOException {
        int count = number();
        // Not presized, so that memory is allocated only as elements arrive.
        List<T> elements = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            take(ELEMENT_BYTES);
            elements.add(one.read());
        }
        return elements;
    }
}
