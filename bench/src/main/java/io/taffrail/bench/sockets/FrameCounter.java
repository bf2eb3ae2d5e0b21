package io.taffrail.bench.sockets;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Counts the records received on one socket. It reads frame headers and scans payloads for a marker
 * byte that occurs once in each record's value and nowhere else. It parses no JSON and retains no
 * bytes, so a thousand counters cost less than the kernel's copies.
 */
final class FrameCounter {

    private static final int OPCODE_MASK = 0x0f;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int HEADER_BYTES_MAX = 10;

    private final byte mark;
    private final byte[] header = new byte[HEADER_BYTES_MAX];
    private int headerLength;
    private long payloadLeft;
    private boolean isCounted;
    private boolean isClosed;
    private long records;
    private long bytes;
    private @Nullable ByteBuffer partialPing;
    private final Queue<byte[]> pings = new ArrayDeque<>();

    FrameCounter(byte mark) {
        this.mark = mark;
    }

    /** Consumes all remaining bytes of the buffer. */
    void read(ByteBuffer received) {
        bytes += received.remaining();
        while (received.hasRemaining()) {
            if (payloadLeft > 0) {
                skipPayload(received);
            } else {
                readHeader(received);
            }
            if (partialPing != null && payloadLeft == 0) {
                pings.add(partialPing.array());
                partialPing = null;
            }
        }
    }

    private void skipPayload(ByteBuffer received) {
        int from = received.position();
        int to = from + (int) Math.min(payloadLeft, received.remaining());
        if (isCounted) {
            int found = 0;
            for (int i = from; i < to; i++) {
                found += received.get(i) == mark ? 1 : 0;
            }
            records += found;
        } else if (partialPing != null) {
            partialPing.put(received.slice(from, to - from));
        }
        payloadLeft -= to - from;
        received.position(to);
    }

    private void readHeader(ByteBuffer received) {
        header[headerLength++] = received.get();
        if (headerLength < 2) {
            return;
        }
        int shortLength = header[1] & 0x7f;
        int length = shortLength < 126 ? 2 : shortLength == 126 ? 4 : HEADER_BYTES_MAX;
        if (headerLength < length) {
            return;
        }
        headerLength = 0;
        payloadLeft = length == 2 ? shortLength : 0;
        for (int i = 2; i < length; i++) {
            payloadLeft = payloadLeft << 8 | header[i] & 0xff;
        }
        int opcode = header[0] & OPCODE_MASK;
        isCounted = opcode < CLOSE;
        partialPing = opcode == PING ? ByteBuffer.allocate((int) payloadLeft) : null;
        isClosed |= opcode == CLOSE;
    }

    /** The payload of the oldest ping that needs a response. */
    byte @Nullable [] nextPing() {
        return pings.poll();
    }

    long records() {
        return records;
    }

    long bytes() {
        return bytes;
    }

    /** The server has sent a close frame, so the missing records will not arrive. */
    boolean isClosed() {
        return isClosed;
    }
}
