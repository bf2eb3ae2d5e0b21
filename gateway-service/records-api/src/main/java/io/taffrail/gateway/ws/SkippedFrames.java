package io.taffrail.gateway.ws;

/**
 * Skips the frames that a client sends after the server's close frame, up to its own close frame.
 * If the connection were closed with unread input, the operating system would reset it, and the
 * client would lose the close reason.
 */
final class SkippedFrames {

    private static final int MASK_BYTES = 4;
    private static final int CLOSE = 8;

    private final byte[] header = new byte[14];
    private int headerFilled;
    private long payloadLeft;

    /**
     * @return whether the bytes contain the client's close frame
     */
    boolean skipToClose(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to) {
            if (payloadLeft > 0) {
                int passed = (int) Math.min(payloadLeft, to - at);
                payloadLeft -= passed;
                at += passed;
                continue;
            }
            header[headerFilled++] = bytes[at++];
            if (headerFilled >= 2 && headerFilled == headerBytes()) {
                if ((header[0] & 0x0f) == CLOSE) {
                    return true;
                }
                payloadLeft = Math.max(0, payloadBytes());
                headerFilled = 0;
            }
        }
        return false;
    }

    private int lengthBytes() {
        int code = header[1] & 0x7f;
        return code == 126 ? 2 : code == 127 ? 8 : 0;
    }

    private int headerBytes() {
        return 2 + lengthBytes() + (header[1] < 0 ? MASK_BYTES : 0);
    }

    private long payloadBytes() {
        long length = lengthBytes() == 0 ? header[1] & 0x7f : 0;
        for (int i = 0; i < lengthBytes(); i++) {
            length = (length << 8) | (header[2 + i] & 0xff);
        }
        return length;
    }
}
