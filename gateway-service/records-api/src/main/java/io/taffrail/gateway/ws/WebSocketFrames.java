package io.taffrail.gateway.ws;

import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.stream.ReadWindow;
import io.taffrail.gateway.stream.TextFrame;
import java.io.IOException;

/** Builds the bytes of a server's WebSocket frames. */
final class WebSocketFrames {

    private static final int FIN_CLOSE = 0x88;
    private static final int FIN_PING = 0x89;
    private static final int FIN_PONG = 0x8a;

    static final int PING_FRAME_BYTES = 2 + ReadWindow.Ping.BYTES;

    private WebSocketFrames() {}

    static byte[] ping(ReadWindow.Ping ping) {
        return control(FIN_PING, ping.toBytes());
    }

    static byte[] pong(byte[] payload) {
        return control(FIN_PONG, payload);
    }

    static byte[] close(int code, String reason) {
        return control(FIN_CLOSE, CloseCode.payload(code, reason));
    }

    private static byte[] control(int firstByte, byte[] payload) {
        byte[] frame = new byte[2 + payload.length];
        frame[0] = (byte) firstByte;
        frame[1] = (byte) payload.length;
        System.arraycopy(payload, 0, frame, 2, payload.length);
        return frame;
    }

    /** Appends the header of a data frame. */
    static JsonBytes header(JsonBytes out, int payloadBytes, boolean isBinary) {
        int at = out.reserve(TextFrame.headerBytes(payloadBytes));
        if (isBinary) {
            TextFrame.writeBinary(out, at, payloadBytes);
        } else {
            TextFrame.write(out, at, payloadBytes);
        }
        return out;
    }

    /** Appends a whole text frame. */
    static JsonBytes text(JsonBytes out, JsonBytes payload) {
        return header(out, payload.size(), false).raw(payload.array(), 0, payload.size());
    }

    /** A data frame whose payload is a head, a range of shared bytes and a tail. */
    record Parts(
            boolean isBinary, JsonBytes head, byte[] middle, int from, int length, JsonBytes tail) {

        /** A smaller frame is copied into one buffer, which is cheaper than three writes. */
        private static final int COPIED_BYTES_MAX = 64 * 1024;

        void writeTo(SocketWriter writer) throws IOException {
            int payloadBytes = head.size() + length + tail.size();
            int copied = length <= COPIED_BYTES_MAX ? length : 0;
            var out = new JsonBytes(TextFrame.HEADER_BYTES_MAX + payloadBytes - length + copied);
            header(out, payloadBytes, isBinary).raw(head.array(), 0, head.size());
            out.raw(middle, from, copied);
            if (copied < length) {
                writer.write(out.array(), 0, out.size());
                writer.write(middle, from, length);
                out.clear();
            }
            out.raw(tail.array(), 0, tail.size());
            writer.write(out.array(), 0, out.size());
        }
    }
}
