package io.taffrail.gateway.tomcat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.apache.tomcat.util.net.SocketWrapperBase;

/**
 * The body of an HTTP answer whose end is not known yet, written past Tomcat: in chunks (RFC 9112,
 * section 7.1), or unchanged for a client of HTTP/1.0, for which the end of the connection ends the
 * body. Writing blocks while the client does not read. One thread at a time.
 */
public final class ChunkedOutput extends OutputStream {

    private static final byte[] LINE_END = {'\r', '\n'};
    private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final SocketWrapperBase<?> connection;
    private final boolean isInChunks;

    public ChunkedOutput(SocketWrapperBase<?> connection, boolean isInChunks) {
        this.connection = connection;
        this.isInChunks = isInChunks;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        if (length == 0) {
            // An empty chunk is the last one.
            return;
        }
        if (isInChunks) {
            byte[] size =
                    (Integer.toHexString(length) + "\r\n").getBytes(StandardCharsets.US_ASCII);
            connection.write(true, size, 0, size.length);
        }
        connection.write(true, bytes, from, length);
        if (isInChunks) {
            connection.write(true, LINE_END, 0, LINE_END.length);
        }
    }

    @Override
    public void flush() throws IOException {
        ReleasableBuffers.flush(connection);
    }

    /** Says that the answer is whole, and ends the connection. */
    @Override
    public void close() throws IOException {
        try {
            if (isInChunks) {
                connection.write(true, LAST_CHUNK, 0, LAST_CHUNK.length);
            }
            flush();
        } finally {
            connection.close();
        }
    }
}
