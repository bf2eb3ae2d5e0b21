package io.taffrail.gateway.json;

import io.taffrail.text.JsonScanner;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the fields of a JSON object, as positions in a byte array, so that a value is
 * stored with exactly the digits and spaces that the client sent. The bytes must be an object that
 * has passed {@link JsonScanner#isJson}.
 */
public final class JsonObject {

    private final byte[] bytes;
    private final int to;
    private int at;
    private String name = "";
    private int nameStart;
    private int valueStart;
    private int valueEnd;

    /** A cursor before the first field of the object that starts at {@code from}. */
    public JsonObject(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.to = to;
        this.at = JsonScanner.skipSpace(bytes, from, to) + 1;
    }

    public static boolean isObject(byte[] bytes, int from, int to) {
        int start = JsonScanner.skipSpace(bytes, from, to);
        return start < to && bytes[start] == '{' && JsonScanner.isJson(bytes, start, to);
    }

    /**
     * The text of an object without some fields, as its serializer would have written it: the
     * spaces of the other fields stay.
     */
    public static byte[] without(Set<String> names, byte[] bytes, int from, int to) {
        var fields = new JsonObject(bytes, from, to);
        int firstName = JsonScanner.skipSpace(bytes, fields.at, to);
        var out = new JsonBytes(to - from).raw(bytes, from, firstName - from);
        boolean isFirst = true;
        int end = firstName;
        for (; fields.next(); end = fields.valueEnd) {
            if (!names.contains(fields.name)) {
                int start = isFirst ? fields.nameStart : end;
                out.raw(bytes, start, fields.valueEnd - start);
                isFirst = false;
            }
        }
        return out.raw(bytes, end, to - end).toByteArray();
    }

    /** Moves to the next field; false after the last. */
    public boolean next() {
        at = JsonScanner.skipSpace(bytes, at, to);
        if (bytes[at] == ',') {
            at = JsonScanner.skipSpace(bytes, at + 1, to);
        }
        if (bytes[at] == '}') {
            return false;
        }
        nameStart = at;
        int nameEnd = JsonScanner.endOfValue(bytes, at, to);
        name = unescape(bytes, at, nameEnd);
        int colon = JsonScanner.skipSpace(bytes, nameEnd, to);
        valueStart = JsonScanner.skipSpace(bytes, colon + 1, to);
        valueEnd = JsonScanner.endOfValue(bytes, valueStart, to);
        at = valueEnd;
        return true;
    }

    /** Consumes the cursor. Returns null unless the object has only this field, with a string. */
    public @Nullable String onlyString(String field) {
        if (!next() || !name.equals(field) || !isString()) {
            return null;
        }
        String text = text();
        return next() ? null : text;
    }

    public String name() {
        return name;
    }

    public int valueStart() {
        return valueStart;
    }

    public int valueEnd() {
        return valueEnd;
    }

    public boolean isNull() {
        return bytes[valueStart] == 'n';
    }

    public boolean isString() {
        return bytes[valueStart] == '"';
    }

    public boolean isObject() {
        return bytes[valueStart] == '{';
    }

    /** The value's JSON text. */
    public byte[] raw() {
        return Arrays.copyOfRange(bytes, valueStart, valueEnd);
    }

    /** The string's content, or the JSON text of any other value. */
    public String text() {
        return isString()
                ? unescape(bytes, valueStart, valueEnd)
                : new String(bytes, valueStart, valueEnd - valueStart, StandardCharsets.UTF_8);
    }

    /** The value as an integer, or null if it is not one. */
    public @Nullable Long integer() {
        try {
            return Long.valueOf(text());
        } catch (NumberFormatException e) {
            return null;
        }
    }

    public boolean isArray() {
        return bytes[valueStart] == '[';
    }

    /** A snapshot of the current field, which is not affected when this cursor advances. */
    public JsonObject field() {
        return value(bytes, name, valueStart, valueEnd);
    }

    static JsonObject value(byte[] bytes, String name, int valueStart, int valueEnd) {
        var field = new JsonObject(bytes, valueStart, valueEnd);
        field.name = name;
        field.valueStart = valueStart;
        field.valueEnd = valueEnd;
        return field;
    }

    /** A cursor over the elements of the current field's value. */
    public JsonArray array() {
        return new JsonArray(bytes, valueStart, valueEnd);
    }

    /** A cursor over the fields of the current field's value. */
    public JsonObject object() {
        return new JsonObject(bytes, valueStart, valueEnd);
    }

    /** The content of the JSON string in the range, which includes both quotes. */
    static String unescape(byte[] b, int quote, int end) {
        int from = quote + 1;
        int until = end - 1;
        int at = from;
        while (at < until && b[at] != '\\') {
            at++;
        }
        String plain = new String(b, from, at - from, StandardCharsets.UTF_8);
        if (at == until) {
            return plain;
        }
        var text = new StringBuilder(plain);
        while (at < until) {
            if (b[at] == '\\') {
                char escaped = (char) b[at + 1];
                if (escaped == 'u') {
                    String hex = new String(b, at + 2, 4, StandardCharsets.US_ASCII);
                    text.append((char) Integer.parseInt(hex, 16));
                    at += 6;
                } else {
                    text.append(unescaped(escaped));
                    at += 2;
                }
            } else {
                int start = at;
                while (at < until && b[at] != '\\') {
                    at++;
                }
                text.append(new String(b, start, at - start, StandardCharsets.UTF_8));
            }
        }
        return text.toString();
    }

    private static char unescaped(char escape) {
        return switch (escape) {
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            default -> escape;
        };
    }
}
