package io.taffrail.gateway.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Compares JSON strings with text in place. Only a string with escapes is copied, because its bytes
 * differ from its content.
 */
public final class JsonText {

    private JsonText() {}

    /**
     * Whether the string in the range, which includes both quotes, has this content.
     *
     * @param content as UTF-8
     */
    public static boolean isString(byte[] json, int quote, int end, byte[] content) {
        if (hasEscape(json, quote + 1, end - 1)) {
            return Arrays.equals(contentOf(json, quote, end), content);
        }
        return Arrays.equals(json, quote + 1, end - 1, content, 0, content.length);
    }

    /** The UTF-8 content of the string in the range, which includes both quotes. */
    public static byte[] contentOf(byte[] json, int quote, int end) {
        return hasEscape(json, quote + 1, end - 1)
                ? JsonObject.unescape(json, quote, end).getBytes(StandardCharsets.UTF_8)
                : Arrays.copyOfRange(json, quote + 1, end - 1);
    }

    /** Whether the range contains an escape. */
    public static boolean hasEscape(byte[] json, int from, int to) {
        for (int i = from; i < to; i++) {
            if (json[i] == '\\') {
                return true;
            }
        }
        return false;
    }
}
