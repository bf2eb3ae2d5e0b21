package io.taffrail.bench.sockets;

import io.taffrail.bench.FrameParser;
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

    private final byte mark;
    private final FrameParser parser = new FrameParser(this::onPart);
    private final FrameParser.Listener control = FrameParser.joining(this::onControlFrame);
    private final Queue<byte[]> pings = new ArrayDeque<>();
    private boolean isClosed;
    private long records;
    private long bytes;

    FrameCounter(byte mark) {
        this.mark = mark;
    }

    /** Consumes all remaining bytes of the buffer. */
    void read(ByteBuffer received) {
        bytes += received.remaining();
        parser.read(received);
    }

    private void onPart(int opcode, ByteBuffer part, boolean isLast) {
        if (opcode >= FrameParser.CLOSE) {
            control.onPart(opcode, part, isLast);
            return;
        }
        int found = 0;
        for (int i = 0; i < part.limit(); i++) {
            found += part.get(i) == mark ? 1 : 0;
        }
        records += found;
    }

    private void onControlFrame(byte[] payload, int opcode) {
        isClosed |= opcode == FrameParser.CLOSE;
        if (opcode == FrameParser.PING) {
            pings.add(payload);
        }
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
