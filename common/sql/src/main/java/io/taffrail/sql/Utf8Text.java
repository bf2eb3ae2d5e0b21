package io.taffrail.sql;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Converts bytes to valid text for the engine, which assumes UTF-8 without checking. */
final class Utf8Text {

    private Utf8Text() {}

    /** The bytes themselves, or {@code {"base64":"…"}} if they are not valid UTF-8. */
    static byte @Nullable [] text(byte @Nullable [] bytes) {
        if (bytes == null || isAscii(bytes) || isText(bytes)) {
            return bytes;
        }
        String encoded = Base64.getEncoder().encodeToString(bytes);
        return ("{\"base64\":\"" + encoded + "\"}").getBytes(StandardCharsets.US_ASCII);
    }

    private static boolean isAscii(byte[] bytes) {
        int all = 0;
        for (byte each : bytes) {
            all |= each;
        }
        return all >= 0;
    }

    private static boolean isText(byte[] bytes) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
