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
 * Reads messages of the other process. It may be broken and say anything, so each length is
 * compared with what is left of the largest message before memory is taken for it.
 */
final class WireReader {

    static final int NULL = -1;

    private static final int BUFFER_BYTES = 1 << 16;

    /** How one element of a list is read. */
    interface Element<T> {
        T read() throws IOException;
    }

    /** What an element of a list takes beside its bytes. */
    private static final int ELEMENT_BYTES = 32;

    private final DataInputStream in;
    private final int bytesMax;
    private int left;

    /**
     * @param bytesMax of a message
     */
    WireReader(InputStream in, int bytesMax) {
        this.bytesMax = bytesMax;
        this.in = new DataInputStream(new BufferedInputStream(in, BUFFER_BYTES));
    }

    /**
     * Waits for the next message.
     *
     * @throws EOFException when the other process is gone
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
        // It takes memory as its elements arrive.
        List<T> elements = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            take(ELEMENT_BYTES);
            elements.add(one.read());
        }
        return elements;
    }
}
