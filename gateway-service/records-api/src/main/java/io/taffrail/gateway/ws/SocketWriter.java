package io.taffrail.gateway.ws;

import io.taffrail.gateway.memory.Spool;
import java.io.IOException;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes a socket's bytes in order without blocking, and spools those that the connection does not
 * accept. Guarded by the socket, except for {@link #isFull} and {@link #unsentBytes}.
 */
final class SocketWriter {

    private static final int PART_BYTES = 64 * 1024;
    private static final byte[] NOTHING = {};

    private final SocketOutput output;
    private final Spool spool;

    /** Null while everything is written, so that an idle socket has no buffer. */
    private volatile Spool.@Nullable Queue unsent;

    private long acceptedBytes;
    private long writtenBytes;
    private long recordsEnd;

    SocketWriter(SocketOutput output, Spool spool) {
        this.output = output;
        this.spool = spool;
    }

    /** Whether the client must read before more can be written. */
    boolean isFull() {
        return unsent != null;
    }

    long unsentBytes() {
        Spool.Queue queue = unsent;
        return queue == null ? 0 : queue.size();
    }

    /** Marks the end of the records. No more records are accepted while any bytes are unsent. */
    void endRecords() {
        recordsEnd = acceptedBytes;
    }

    /** The unsent bytes that follow the last record. */
    long unsentReplyBytes() {
        return Math.min(unsentBytes(), acceptedBytes - recordsEnd);
    }

    /** Accepts all of the bytes. */
    void write(byte[] bytes, int from, int length) throws IOException {
        Spool.Queue queue = unsent;
        if (queue == null) {
            var _ = offer(bytes, from, from + length, _ -> from + length);
        } else {
            acceptedBytes += length;
            queue.append(bytes, from, length);
        }
    }

    /**
     * Accepts the bytes that can be written now, plus the rest of a partially written frame. Must
     * not be called while the writer is full.
     *
     * @return the end position of the accepted frames
     */
    int offer(byte[] frames, int from, int to, IntUnaryOperator frameEnd) throws IOException {
        int sent = from + output.offer(frames, from, to - from);
        int end = sent == to ? to : frameEnd.applyAsInt(sent);
        acceptedBytes += end - from;
        boolean isDrained = output.isDrained();
        if (isDrained) {
            writtenBytes = acceptedBytes - (end - sent);
        }
        if (sent < to || !isDrained) {
            Spool.Queue queue = spool.newQueue();
            unsent = queue;
            queue.append(frames, sent, end - sent);
            output.awaitWritable();
        }
        return end;
    }

    /**
     * Writes as many of the spooled bytes as the connection accepts.
     *
     * @return whether it accepted any, which shows that the client is reading
     */
    boolean drain() throws IOException {
        Spool.Queue queue = unsent;
        if (queue == null) {
            return false;
        }
        long before = queue.size();
        if (before == 0) {
            // With TLS, the connection has its own buffered bytes to write.
            var _ = output.offer(NOTHING, 0, 0);
        }
        queue.writeTo(output::offer, PART_BYTES);
        if (output.isDrained()) {
            writtenBytes = acceptedBytes - queue.size();
        }
        if (writtenBytes == acceptedBytes) {
            unsent = null;
        } else {
            output.awaitWritable();
        }
        return queue.size() < before;
    }

    long acceptedBytes() {
        return acceptedBytes;
    }

    long writtenBytes() {
        return writtenBytes;
    }

    /** The connection has closed. */
    void discard() {
        Spool.Queue queue = unsent;
        if (queue != null) {
            queue.discard();
            unsent = null;
        }
    }
}
