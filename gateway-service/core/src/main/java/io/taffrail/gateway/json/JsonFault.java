package io.taffrail.gateway.json;

import io.taffrail.text.JsonScanner;
import io.taffrail.text.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a text is not valid JSON or UTF-8, with the position of the error and how to fix it.
 *
 * @param line one-based, within the checked range
 * @param column one-based, in characters
 */
public record JsonFault(int line, int column, String cause) {

    private static final String UNCLOSED = "the input ends before all brackets are closed";

    private static final Set<String> OTHER_LANGUAGES =
            Set.of("True", "False", "None", "NaN", "Infinity", "undefined", "nil", "NULL");
    private static final int WORD_CHARS_MAX = 20;

    /** The error in the range, or null if it is exactly one JSON value. */
    public static @Nullable JsonFault of(byte[] bytes, int from, int to) {
        int at = JsonScanner.faultAt(bytes, from, to);
        return at == JsonScanner.NONE ? null : at(bytes, from, to, at, cause(bytes, from, to, at));
    }

    /** The error at the first byte that is not valid UTF-8, or null if there is none. */
    public static @Nullable JsonFault ofText(byte[] bytes, int from, int to) {
        if (Utf8.isValid(bytes, from, to)) {
            return null;
        }
        int at = from;
        while (bytes[at] >= 0 || Utf8.endOfCharacter(bytes, at, to) >= 0) {
            at = bytes[at] >= 0 ? at + 1 : Utf8.endOfCharacter(bytes, at, to);
        }
        return at(bytes, from, to, at, encoding(bytes[at]));
    }

    /** Whether the only error may be that the text is truncated. */
    public boolean isUnclosed() {
        return cause.equals(UNCLOSED);
    }

    /**
     * Translates the position to an enclosing text in which the range starts after these lines and
     * columns.
     */
    public JsonFault offsetBy(int lines, int columns) {
        return new JsonFault(line + lines, line == 1 ? column + columns : column, cause);
    }

    @Override
    public String toString() {
        return "line " + line + ", column " + column + ": " + cause;
    }

    private static JsonFault at(byte[] bytes, int from, int to, int at, String cause) {
        int line = 1;
        int column = 1;
        for (int i = from; i < Math.min(at, to); i++) {
            boolean isLineEnd =
                    bytes[i] == '\n' || (bytes[i] == '\r' && (i + 1 == to || bytes[i + 1] != '\n'));
            if (isLineEnd) {
                line++;
                column = 1;
            } else if ((bytes[i] & 0xc0) != 0x80 && bytes[i] != '\r') {
                column++;
            }
        }
        return new JsonFault(line, column, cause);
    }

    private static String cause(byte[] b, int from, int to, int at) {
        int before = at - 1;
        while (before >= from && JsonScanner.skipSpace(b, before, before + 1) > before) {
            before--;
        }
        char previous = before < from ? ',' : (char) b[before];
        boolean isValueDue = ",:[{".indexOf(previous) >= 0;
        if (at >= to) {
            return before < from ? "the input is empty" : UNCLOSED;
        }
        if (b[at] < 0) {
            return character(b, at, to);
        }
        char found = (char) b[at];
        return switch (found) {
            case '\n', '\r' -> "a string contains a line break: close the string, or use \\n";
            case '\t' -> "a string contains a tab: use \\t";
            case '\\' -> "invalid escape sequence: use \\\\ for a backslash";
            case '\'' -> "single quotes are not allowed in JSON: use \"";
            case '/', '#' -> "comments are not allowed in JSON: remove them";
            case '"' ->
                    isValueDue
                            ? "the string that starts here is not closed"
                            : "a comma or a colon is missing before \"";
            case '}', ']' ->
                    previous == ','
                            ? "unexpected comma before " + found + ": remove it"
                            : previous == ':'
                                    ? "a value is missing before " + found
                                    : "unexpected "
                                            + found
                                            + ": there is no matching opening bracket";
            case '{', '[' ->
                    isValueDue
                            ? "more than " + JsonScanner.DEPTH_MAX + " levels of nesting"
                            : "a comma is missing before " + found;
            case ',' ->
                    isValueDue
                            ? "a value is missing before ,"
                            : ".-+eE".indexOf(previous) >= 0
                                    ? "a digit is missing before ,"
                                    : "unexpected comma: remove it";
            case ':' -> "unexpected colon: a colon can only follow a quoted field name";
            default -> found < 0x20 ? control(found) : word(b, at, to, isValueDue, previous);
        };
    }

    private static String word(byte[] b, int at, int to, boolean isValueDue, char previous) {
        int end = at;
        while (end < to && end - at < WORD_CHARS_MAX && Character.isLetterOrDigit(b[end])) {
            end++;
        }
        String word = new String(b, at, Math.max(1, end - at), StandardCharsets.US_ASCII);
        if (!isValueDue) {
            return previous == '0' && Character.isDigit(b[at])
                    ? "a number has a leading 0: remove it, or use a string"
                    : "unexpected '" + word + "': a comma, a colon or the end is missing before it";
        }
        return OTHER_LANGUAGES.contains(word)
                ? word + " is not a JSON literal: use true, false, null or a string"
                : "'" + word + "' is not JSON: field names and strings must be enclosed in \"";
    }

    private static String character(byte[] b, int at, int to) {
        int end = Utf8.endOfCharacter(b, at, to);
        if (end < 0) {
            return encoding(b[at]);
        }
        String text = new String(b, at, end - at, StandardCharsets.UTF_8);
        return switch (text) {
            case "\u201c", "\u201d", "\u201e", "\u2018", "\u2019" ->
                    text + " is a typographic quote: use \"";
            case "\u00a0" -> "a no-break space between values: use a plain space";
            case "\ufeff" -> "a byte-order mark inside the text: remove it";
            default -> "'" + text + "' is not JSON: field names and strings must be enclosed in \"";
        };
    }

    private static String control(char found) {
        return String.format("the control character 0x%02x is not allowed in JSON", (int) found);
    }

    private static String encoding(byte found) {
        return String.format(
                "byte 0x%02X is not UTF-8: save the text as UTF-8, or declare its encoding in Content-Type,"
                        + " such as charset=windows-1252",
                found & 0xff);
    }
}
