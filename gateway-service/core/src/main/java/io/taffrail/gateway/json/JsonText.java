package io.taffrail.gateway.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Compares JSON strings with text where they lie. Only a string with escapes is copied, since its
 * bytes are not those of its content.
 */
public final class JsonText {

    private JsonText() {}

    /**
     * Whether the string whose quotes stand at both ends of the range has this content.
     *
     * @param content as UTF-8
     */
    public static boolean isString(byte[] json, int quote, int end, byte[] content) {
        if (hasEscape(json, quote + 1, end - 1)) {
            return Arrays.equals(contentOf(json, quote, end), content);
        }
        return Arrays.equals(json, quote + 1, end - 1, content, 0, content.length);
    }

    /** The content of the string whose quotes stand at both ends of the range, as UTF-8. */
    public static byte[] contentOf(byte[] json, int quote, int end) {
        return hasEscape(json, quote + 1, end - 1)
                ? JsonObject.unescape(json, quote, end).getBytes(StandardCharsets.UTF_8)
                : Arrays.copyOfRange(json, quote + 1, end - 1);
    }

    /** Whether the bytes of the string are not those of its content. */
    public static boolean hasEscape(byte[] json, int from, int to) {
        for (int i = from; i < to; i++) {
            if (json[i] == '\\') {
                return true;
            }
        }
        return false;
    }
}
