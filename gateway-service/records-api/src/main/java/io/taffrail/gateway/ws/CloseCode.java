package io.taffrail.gateway.ws;

import java.nio.charset.StandardCharsets;

/** WebSocket close codes: those of RFC 6455, and application codes of 4000 plus an HTTP status. */
public final class CloseCode {

    public static final int NORMAL = 1000;
    public static final int GOING_AWAY = 1001;
    public static final int PROTOCOL_ERROR = 1002;
    public static final int UNSUPPORTED_DATA = 1003;
    public static final int NO_STATUS = 1005;
    public static final int INVALID_UTF8 = 1007;
    public static final int TOO_BIG = 1009;
    public static final int INTERNAL_ERROR = 1011;
    public static final int TRY_AGAIN_LATER = 1013;
    public static final int MALFORMED = 4400;
    public static final int UNAUTHENTICATED = 4401;
    public static final int FORBIDDEN = 4403;
    public static final int SILENT = 4408;
    public static final int DUPLICATE_ID = 4409;
    public static final int SLOW_CONSUMER = 4410;

    private static final int APPLICATION_BASE = 4000;
    private static final int REASON_BYTES_MAX = 123;

    private CloseCode() {}

    /** The close code for an HTTP status. */
    public static int ofStatus(int status) {
        return APPLICATION_BASE + status;
    }

    /** Whether a close frame may have this code (RFC 6455, section 7.4, and IANA's registry). */
    static boolean isValid(int code) {
        return (code >= NORMAL && code <= UNSUPPORTED_DATA)
                || (code >= INVALID_UTF8 && code <= 1014)
                || (code >= 3000 && code <= 4999);
    }

    /** The payload of a close frame: the code and as much of the reason as fits. */
    static byte[] payload(int code, String reason) {
        if (code == NO_STATUS) {
            return new byte[0];
        }
        byte[] text = reason.getBytes(StandardCharsets.UTF_8);
        int length = Math.min(text.length, REASON_BYTES_MAX);
        while (length < text.length && (text[length] & 0xc0) == 0x80) {
            length--;
        }
        byte[] payload = new byte[2 + length];
        payload[0] = (byte) (code >>> 8);
        payload[1] = (byte) code;
        System.arraycopy(text, 0, payload, 2, length);
        return payload;
    }
}
