package io.taffrail.bench;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * Splits a server's byte stream into WebSocket frames, which are unmasked (RFC 6455, 5.2). Retains
 * no payload.
 */
public final class FrameParser {

    public static final int TEXT = 1;
    public static final int CLOSE = 8;
    public static final int PING = 9;

    private static final int OPCODE_MASK = 0x0f;
    private static final int HEADER_BYTES_MAX = 10;

    private final Listener listener;
    private final byte[] header = new byte[HEADER_BYTES_MAX];
    private int headerLength;
    private long payloadLeft;

    /** Receives each payload in one or more parts, which are valid only during the call. */
    public interface Listener {
        void onPart(int opcode, ByteBuffer part, boolean isLast);
    }

    public FrameParser(Listener listener) {
        this.listener = listener;
    }

    /** Joins the parts of each payload, and passes it on with its opcode. */
    public static Listener joining(ObjIntConsumer<byte[]> frames) {
        List<byte[]> parts = new ArrayList<>();
        return (opcode, part, isLast) -> {
            parts.add(new byte[part.remaining()]);
            part.get(parts.getLast());
            if (isLast) {
                var payload =
                        ByteBuffer.allocate(parts.stream().mapToInt(each -> each.length).sum());
                parts.forEach(payload::put);
                parts.clear();
                frames.accept(payload.array(), opcode);
            }
        };
    }

    /** Consumes all remaining bytes of the buffer. */
    public void read(ByteBuffer received) {
        while (received.hasRemaining()) {
            if (payloadLeft > 0 || readHeader(received.get())) {
                int length = (int) Math.min(payloadLeft, received.remaining());
                ByteBuffer part = received.slice(received.position(), length);
                received.position(received.position() + length);
                payloadLeft -= length;
                listener.onPart(header[0] & OPCODE_MASK, part, payloadLeft == 0);
            }
        }
    }

    /** Returns whether the byte completes the header. */
    private boolean readHeader(byte next) {
        header[headerLength++] = next;
        int shortLength = header[1] & 0x7f;
        int length = shortLength < 126 ? 2 : shortLength == 126 ? 4 : HEADER_BYTES_MAX;
        if (headerLength < length) {
            return false;
        }
        headerLength = 0;
        payloadLeft = length == 2 ? shortLength : 0;
        for (int i = 2; i < length; i++) {
            payloadLeft = payloadLeft << 8 | header[i] & 0xff;
        }
        return true;
    }
}
