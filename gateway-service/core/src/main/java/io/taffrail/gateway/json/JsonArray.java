package io.taffrail.gateway.json;

import io.taffrail.text.JsonScanner;
import java.nio.charset.StandardCharsets;

/**
 * A cursor over the elements of a JSON array, as positions in a byte array. The bytes must be an
 * array that has passed {@link JsonScanner#isJson}.
 */
public final class JsonArray {

    private final byte[] bytes;
    private final int to;
    private int at;
    private int start;
    private int end;

    /** A cursor before the first element of the array that starts at {@code from}. */
    public JsonArray(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.to = to;
        this.at = JsonScanner.skipSpace(bytes, from, to) + 1;
    }

    /** Moves to the next element; false after the last. */
    public boolean next() {
        at = JsonScanner.skipSpace(bytes, at, to);
        if (bytes[at] == ',') {
            at = JsonScanner.skipSpace(bytes, at + 1, to);
        }
        if (bytes[at] == ']') {
            return false;
        }
        start = at;
        end = JsonScanner.endOfValue(bytes, at, to);
        at = end;
        return true;
    }

    public int start() {
        return start;
    }

    public int end() {
        return end;
    }

    /** The string's content, or the JSON text of any other element. */
    public String text() {
        return bytes[start] == '"'
                ? JsonObject.unescape(bytes, start, end)
                : new String(bytes, start, end - start, StandardCharsets.UTF_8);
    }

    /** The current element, as the value of a field with that name. */
    public JsonObject element(String name) {
        return JsonObject.value(bytes, name, start, end);
    }

    public boolean isObject() {
        return bytes[start] == '{';
    }
}
