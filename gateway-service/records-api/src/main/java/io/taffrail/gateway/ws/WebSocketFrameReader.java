package io.taffrail.gateway.ws;

import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.text.Utf8;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a client's byte stream into messages (RFC 6455, section 5): unmasks, reassembles
 * fragments and validates frames. Long and fragmented messages are collected off-heap, within the
 * limits of request bodies. Owned by the socket's input thread.
 */
final class WebSocketFrameReader {

    private static final int FIN = 0x80;
    private static final int RESERVED = 0x70;
    private static final int MASKED = 0x80;
    private static final int OPCODE = 0x0f;
    private static final int CONTINUATION = 0;

    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int CONTROL_BYTES_MAX = 125;
    private static final int MASK_BYTES = 4;
    private static final int KEEP_BYTES_MAX = 1024;

    /** A frame up to this size waits for its rest in the input buffer. */
    private static final int SHORT_BYTES = 1024;

    private static final byte[] NOTHING = {};

    /** Receives messages. Ranges are valid only during the call. */
    interface Messages {
        void text(byte[] bytes, int from, int to);

        void binary(byte[] bytes, int from, int to);

        void ping(byte[] payload);

        void pong(byte[] payload);

        /**
         * @param code {@link CloseCode#NO_STATUS} if the client sent none
         */
        void close(int code);
    }

    private final int messageBytesMax;
    private final Messages messages;
    private byte[] input = NOTHING;
    private int filled;
    private final BodyReader bodies;

    /** The start of the unprocessed input. */
    private int position;

    // The message that is being collected, and its current frame.
    private BodyReader.@Nullable Message message;
    private int messageOpcode;
    private long messageBytes;
    private boolean isOutOfMemory;
    private final byte[] mask = new byte[MASK_BYTES];
    private int payloadBytes;
    private int payloadRead;
    private boolean isLastFrame;

    WebSocketFrameReader(int messageBytesMax, BodyReader bodies, Messages messages) {
        this.messageBytesMax = messageBytesMax;
        this.bodies = bodies;
        this.messages = messages;
    }

    /** Consumes the next bytes of the stream. */
    void feed(byte[] bytes, int from, int length) throws FrameException, InterruptedException {
        if (input.length - filled < length) {
            input = Arrays.copyOf(input, Math.max(2 * input.length, filled + length));
        }
        System.arraycopy(bytes, from, input, filled, length);
        filled += length;
        try {
            for (int before = -1; position > before; ) {
                before = position;
                if (payloadRead < payloadBytes) {
                    collect();
                } else {
                    frame();
                }
            }
        } finally {
            System.arraycopy(input, position, input, 0, filled - position);
            filled -= position;
            position = 0;
        }
        if (input.length > KEEP_BYTES_MAX) {
            input = filled == 0 ? NOTHING : Arrays.copyOf(input, filled);
        }
    }

    /** Releases the memory of an incomplete message. */
    void close() {
        if (message != null) {
            message.close();
            message = null;
        }
    }

    /** The unprocessed bytes, starting with the frame that violated the protocol. */
    byte[] rest() {
        return Arrays.copyOf(input, filled);
    }

    /** Handles the next frame, if enough of it has arrived. */
    private void frame() throws FrameException, InterruptedException {
        int at = position;
        int available = filled - at;
        if (available < 2) {
            return;
        }
        int first = input[at];
        int second = input[at + 1];
        if ((first & RESERVED) != 0) {
            throw new FrameException(
                    CloseCode.PROTOCOL_ERROR, "a reserved bit is set, but no extension is in use");
        }
        if ((second & MASKED) == 0) {
            throw new FrameException(CloseCode.PROTOCOL_ERROR, "client frames must be masked");
        }
        int lengthCode = second & 0x7f;
        int headerBytes = 2 + MASK_BYTES + (lengthCode == 126 ? 2 : lengthCode == 127 ? 8 : 0);
        if (available < headerBytes) {
            return;
        }
        int opcode = first & OPCODE;
        boolean isFinal = (first & FIN) != 0;
        long length = length(lengthCode, at + 2);
        check(opcode, isFinal, length);
        int from = at + headerBytes;
        boolean isWhole = isFinal && opcode != CONTINUATION;
        boolean isComplete = available >= headerBytes + length;
        if (isWhole && !isComplete && length <= SHORT_BYTES) {
            return;
        }
        System.arraycopy(input, from - MASK_BYTES, mask, 0, MASK_BYTES);
        if (isWhole && isComplete) {
            int to = from + (int) length;
            unmask(from, to, 0);
            handle(opcode, from, to);
            position = to;
            return;
        }
        if (opcode != CONTINUATION) {
            messageOpcode = opcode;
            message = bodies.startMessage(isFinal ? length : messageBytesMax);
        }
        position = from;
        payloadBytes = (int) length;
        payloadRead = 0;
        isLastFrame = isFinal;
        collect();
    }

    /** Adds the available part of the current frame to the message. */
    private void collect() throws FrameException, InterruptedException {
        int from = position;
        int count = Math.min(filled - from, payloadBytes - payloadRead);
        unmask(from, from + count, payloadRead);
        position += count;
        payloadRead += count;
        messageBytes += count;
        boolean isFrameComplete = payloadRead == payloadBytes;
        try {
            if (message != null) {
                message.append(input, from, count);
                if (isFrameComplete && isLastFrame) {
                    deliverCollected(message);
                }
            }
        } catch (ProblemException e) {
            close();
            isOutOfMemory = true;
        }
        // The rest of the input can only be skipped from the start of a frame.
        if (isOutOfMemory && isFrameComplete) {
            throw new FrameException(
                    CloseCode.TRY_AGAIN_LATER,
                    "no memory is available for this message: reconnect, and send it again");
        }
    }

    private void deliverCollected(BodyReader.Message complete)
            throws FrameException, InterruptedException {
        int opcode = messageOpcode;
        messageOpcode = CONTINUATION;
        messageBytes = 0;
        message = null;
        try (complete;
                Body body = complete.finish()) {
            deliver(opcode, body.bytes(), 0, body.bytes().length);
        }
    }

    private long length(int lengthCode, int at) {
        int bytes = lengthCode == 126 ? 2 : lengthCode == 127 ? 8 : 0;
        long length = bytes == 0 ? lengthCode : 0;
        for (int i = 0; i < bytes; i++) {
            length = length << 8 | input[at + i] & 0xff;
        }
        return length;
    }

    private void check(int opcode, boolean isFinal, long length) throws FrameException {
        boolean isControl = opcode >= CLOSE;
        if (isControl && (!isFinal || length > CONTROL_BYTES_MAX)) {
            throw new FrameException(
                    CloseCode.PROTOCOL_ERROR, "a control frame is fragmented or too long");
        }
        if (length < 0 || length + (isControl ? 0 : messageBytes) > messageBytesMax) {
            throw new FrameException(
                    CloseCode.TOO_BIG,
                    "the message exceeds the limit of " + messageBytesMax + " bytes");
        }
        boolean isKnown = opcode <= BINARY || (opcode >= CLOSE && opcode <= PONG);
        if (!isKnown) {
            throw new FrameException(CloseCode.PROTOCOL_ERROR, "unknown opcode " + opcode);
        }
        boolean isInFragments = messageOpcode != CONTINUATION;
        if (!isControl && isInFragments != (opcode == CONTINUATION)) {
            throw new FrameException(
                    CloseCode.PROTOCOL_ERROR,
                    isInFragments
                            ? "a new message started before the previous one ended"
                            : "unexpected continuation frame");
        }
    }

    /**
     * @param offset the position of the first byte in its payload
     */
    private void unmask(int from, int to, int offset) {
        for (int i = from; i < to; i++) {
            input[i] ^= mask[(offset + i - from) & 3];
        }
    }

    private void handle(int opcode, int from, int to) throws FrameException {
        switch (opcode) {
            case CLOSE -> messages.close(closeCode(from, to));
            case PING -> messages.ping(Arrays.copyOfRange(input, from, to));
            case PONG -> messages.pong(Arrays.copyOfRange(input, from, to));
            default -> deliver(opcode, input, from, to);
        }
    }

    private void deliver(int opcode, byte[] bytes, int from, int to) throws FrameException {
        if (opcode == BINARY) {
            messages.binary(bytes, from, to);
            return;
        }
        if (!Utf8.isValid(bytes, from, to)) {
            throw new FrameException(CloseCode.INVALID_UTF8, "a text message is not UTF-8");
        }
        messages.text(bytes, from, to);
    }

    private int closeCode(int from, int to) throws FrameException {
        if (to == from) {
            return CloseCode.NO_STATUS;
        }
        if (to - from == 1) {
            throw new FrameException(CloseCode.PROTOCOL_ERROR, "a close code must have two bytes");
        }
        int code = (input[from] & 0xff) << 8 | input[from + 1] & 0xff;
        if (!CloseCode.isValid(code)) {
            throw new FrameException(
                    CloseCode.PROTOCOL_ERROR,
                    "close code " + code + " is not allowed: use 1000, or 3000 to 4999");
        }
        if (!Utf8.isValid(input, from + 2, to)) {
            throw new FrameException(CloseCode.INVALID_UTF8, "a close reason is not UTF-8");
        }
        return code;
    }
}
