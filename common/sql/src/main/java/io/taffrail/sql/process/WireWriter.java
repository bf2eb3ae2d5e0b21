package io.taffrail.sql.process;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Writes the messages that a {@link WireReader} reads. */
final class WireWriter {

    private static final int BUFFER_BYTES = 1 << 16;

    /** Writes one element of a list. */
    interface Element<T> {
        void write(T element) throws IOException;
    }

    private final DataOutputStream out;

    WireWriter(OutputStream out) {
        this.out = new DataOutputStream(new BufferedOutputStream(out, BUFFER_BYTES));
    }

    /** Begins a message. */
    void kind(char kind) throws IOException {
        out.writeByte(kind);
    }

    /** Sends what was written. */
    void end() throws IOException {
        out.flush();
    }

    void number(int number) throws IOException {
        out.writeInt(number);
    }

    void number(long number) throws IOException {
        out.writeLong(number);
    }

    void flag(boolean flag) throws IOException {
        out.writeBoolean(flag);
    }

    void bytes(byte @Nullable [] bytes) throws IOException {
        if (bytes == null) {
            out.writeInt(WireReader.NULL);
        } else {
            out.writeInt(bytes.length);
            out.write(bytes);
        }
    }

    void text(String text) throws IOException {
        bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    <T> void list(Collection<T> elements, Element<T> one) throws IOException {
        out.writeInt(elements.size());
        for (T each : elements) {
            one.write(each);
        }
    }
}
