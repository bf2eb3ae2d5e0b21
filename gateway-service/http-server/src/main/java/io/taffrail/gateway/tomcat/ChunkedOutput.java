package io.taffrail.gateway.tomcat;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Writes a response body of unknown length, bypassing Tomcat. It is chunked (RFC 9112, section
 * 7.1), or unframed for an HTTP/1.0 client, for which closing the connection ends the body. Writing
 * blocks while the client does not read. Not thread-safe.
 */
public final class ChunkedOutput extends OutputStream {

    private static final byte[] LINE_END = {'\r', '\n'};
    private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private static final byte[] NOTHING = {};
    private static final int BUFFER_BYTES = 8 * 1024;

    /**
     * The kernel reports writability only when a third of its buffer is free, so writes are also
     * retried.
     */
    private static final long RETRY_MS = 1_000;

    /**
     * A slow client's progress shows in steps of 64 kB or more. The value is the default of Kafka's
     * {@code max.poll.interval.ms}.
     */
    private static final long STALL_MS = 300_000;

    private final RawConnection connection;
    private final boolean isChunked;
    private final StallListener onStall;
    private final Semaphore writable = new Semaphore(0);
    private byte[] buffer = NOTHING;
    private int size;

    /** Called when the client has accepted no data for five minutes. */
    @FunctionalInterface
    public interface StallListener {
        /**
         * @throws IOException to fail the write, which otherwise continues to wait
         */
        void stalled() throws IOException;
    }

    public ChunkedOutput(RawConnection connection, boolean isChunked, StallListener onStall) {
        this.connection = connection;
        this.isChunked = isChunked;
        this.onStall = onStall;
    }

    /** Signals that the connection is writable or closed. Thread-safe. */
    public void wake() {
        writable.release();
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        if (length == 0) {
            // An empty chunk would end the body.
            return;
        }
        if (isChunked) {
            byte[] header =
                    (Integer.toHexString(length) + "\r\n").getBytes(StandardCharsets.US_ASCII);
            append(header, 0, header.length);
        }
        append(bytes, from, length);
        if (isChunked) {
            append(LINE_END, 0, LINE_END.length);
        }
    }

    private void append(byte[] bytes, int from, int length) throws IOException {
        if (buffer.length == 0) {
            buffer = new byte[BUFFER_BYTES];
        }
        for (int done = 0; done < length; ) {
            int count = Math.min(length - done, buffer.length - size);
            System.arraycopy(bytes, from + done, buffer, size, count);
            size += count;
            done += count;
            if (size == buffer.length) {
                send();
            }
        }
    }

    private void send() throws IOException {
        int sent = connection.offer(buffer, 0, size);
        long stalledMs = 0;
        while (sent < size || !connection.isDrained()) {
            if (!awaitWritable()) {
                stalledMs += RETRY_MS;
                if (stalledMs == STALL_MS) {
                    onStall.stalled();
                }
            }
            int count = connection.offer(buffer, sent, size - sent);
            sent += count;
            stalledMs = count > 0 ? 0 : stalledMs;
        }
        size = 0;
    }

    private boolean awaitWritable() throws IOException {
        if (connection.isClosed()) {
            throw new ClosedChannelException();
        }
        connection.awaitWritable();
        try {
            return writable.tryAcquire(RETRY_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    @Override
    public void flush() throws IOException {
        send();
        buffer = NOTHING;
        connection.flush();
    }

    /** Terminates the body and closes the connection. */
    @Override
    public void close() throws IOException {
        try {
            if (isChunked) {
                append(LAST_CHUNK, 0, LAST_CHUNK.length);
            }
            flush();
        } finally {
            connection.close();
        }
    }
}
