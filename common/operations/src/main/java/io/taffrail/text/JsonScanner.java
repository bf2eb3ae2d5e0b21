package io.taffrail.text;

/**
 * Finds the end of a JSON value in a byte array and strictly validates it (RFC 8259), without
 * building a tree. This validation makes it safe to copy a record's value into a response
 * unchanged.
 */
public final class JsonScanner {

    /** Deeper nesting counts as invalid, so that no record can exhaust the stack of a reader. */
    public static final int DEPTH_MAX = 256;

    /** The result of {@link #faultAt} for valid JSON. */
    public static final int NONE = -1;

    private JsonScanner() {}

    /** Whether the range holds exactly one JSON value with nothing but white space around it. */
    public static boolean isJson(byte[] bytes, int from, int to) {
        return faultAt(bytes, from, to) == NONE;
    }

    /**
     * The position of the first error, {@code to} if the text ends too early, or -1 if the range is
     * one JSON value.
     */
    public static int faultAt(byte[] bytes, int from, int to) {
        int end = endOfValue(bytes, skipSpace(bytes, from, to), to);
        if (end < 0) {
            return ~end;
        }
        int after = skipSpace(bytes, end, to);
        return after == to ? NONE : after;
    }

    /**
     * The position after the value that starts here. If it is invalid, returns the bitwise
     * complement of the error's position, which is negative.
     */
    public static int endOfValue(byte[] bytes, int start, int to) {
        return value(bytes, start, to, 0);
    }

    public static int skipSpace(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to
                && (bytes[at] == ' '
                        || bytes[at] == '\n'
                        || bytes[at] == '\r'
                        || bytes[at] == '\t')) {
            at++;
        }
        return at;
    }

    private static int value(byte[] b, int at, int to, int depth) {
        if (at >= to || depth > DEPTH_MAX) {
            return ~Math.min(at, to);
        }
        return switch (b[at]) {
            case '{' -> object(b, at + 1, to, depth + 1);
            case '[' -> array(b, at + 1, to, depth + 1);
            case '"' -> string(b, at + 1, to);
            case 't' -> literal(b, at, to, "true");
            case 'f' -> literal(b, at, to, "false");
            case 'n' -> literal(b, at, to, "null");
            default -> number(b, at, to);
        };
    }

    private static int object(byte[] b, int from, int to, int depth) {
        int at = skipSpace(b, from, to);
        if (at < to && b[at] == '}') {
            return at + 1;
        }
        while (at < to && b[at] == '"') {
            at = string(b, at + 1, to);
            if (at < 0) {
                return at;
            }
            at = skipSpace(b, at, to);
            if (at >= to || b[at] != ':') {
                return ~at;
            }
            at = value(b, skipSpace(b, at + 1, to), to, depth);
            if (at < 0) {
                return at;
            }
            at = skipSpace(b, at, to);
            if (at < to && b[at] == '}') {
                return at + 1;
            }
            if (at >= to || b[at] != ',') {
                return ~at;
            }
            at = skipSpace(b, at + 1, to);
        }
        return ~at;
    }

    private static int array(byte[] b, int from, int to, int depth) {
        int at = skipSpace(b, from, to);
        if (at < to && b[at] == ']') {
            return at + 1;
        }
        while (at < to) {
            at = value(b, at, to, depth);
            if (at < 0) {
                return at;
            }
            at = skipSpace(b, at, to);
            if (at < to && b[at] == ']') {
                return at + 1;
            }
            if (at >= to || b[at] != ',') {
                return ~at;
            }
            at = skipSpace(b, at + 1, to);
        }
        return ~at;
    }

    /** An unterminated string is reported at its opening quote. */
    private static int string(byte[] b, int from, int to) {
        int at = from;
        while (at < to) {
            byte c = b[at];
            if (c == '"') {
                return at + 1;
            }
            if (c == '\\') {
                at = escape(b, at + 1, to);
                if (at < 0) {
                    return at;
                }
            } else if (c >= 0 && c < 0x20) {
                return ~at;
            } else if (c < 0) {
                int end = Utf8.endOfCharacter(b, at, to);
                if (end < 0) {
                    return ~at;
                }
                at = end;
            } else {
                at++;
            }
        }
        return ~(from - 1);
    }

    /** An invalid escape is reported at its backslash. */
    private static int escape(byte[] b, int at, int to) {
        if (at >= to) {
            return ~(at - 1);
        }
        return switch (b[at]) {
            case '"', '\\', '/', 'b', 'f', 'n', 'r', 't' -> at + 1;
            case 'u' -> {
                if (at + 4 >= to) {
                    yield ~(at - 1);
                }
                for (int i = 1; i <= 4; i++) {
                    if (Character.digit(b[at + i], 16) < 0) {
                        yield ~(at - 1);
                    }
                }
                yield at + 5;
            }
            default -> ~(at - 1);
        };
    }

    private static int literal(byte[] b, int at, int to, String word) {
        if (to - at < word.length()) {
            return ~at;
        }
        for (int i = 0; i < word.length(); i++) {
            if (b[at + i] != word.charAt(i)) {
                return ~at;
            }
        }
        return at + word.length();
    }

    private static int number(byte[] b, int from, int to) {
        int at = from;
        if (b[at] == '-') {
            at++;
        }
        if (at < to && b[at] == '0') {
            at++;
        } else {
            at = digits(b, at, to);
        }
        if (at >= 0 && at < to && b[at] == '.') {
            at = digits(b, at + 1, to);
        }
        if (at >= 0 && at < to && (b[at] == 'e' || b[at] == 'E')) {
            at++;
            if (at < to && (b[at] == '+' || b[at] == '-')) {
                at++;
            }
            at = digits(b, at, to);
        }
        return at;
    }

    /** The end of one or more digits. */
    private static int digits(byte[] b, int from, int to) {
        int at = from;
        while (at < to && b[at] >= '0' && b[at] <= '9') {
            at++;
        }
        return at == from ? ~at : at;
    }
}
