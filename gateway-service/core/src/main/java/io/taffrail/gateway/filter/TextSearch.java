package io.taffrail.gateway.filter;

/**
 * Case-insensitive search for a text in UTF-8 bytes, both literally and with JSON escapes resolved.
 * It reads one character at a time (Knuth-Morris-Pratt) and copies nothing. Immutable.
 */
final class TextSearch {

    private static final int REPLACEMENT = 0xfffd;
    private static final int SHORT_ESCAPE_BYTES = 2;
    private static final int UNICODE_ESCAPE_BYTES = 6;

    private final int[] wanted;

    /** The failure function: the length of the prefix that still matches after a mismatch. */
    private final int[] fallback;

    TextSearch(String text) {
        wanted = text.codePoints().map(TextSearch::foldCase).toArray();
        fallback = new int[wanted.length + 1];
        int known = 0;
        for (int i = 1; i < wanted.length; i++) {
            known = after(known, wanted[i]);
            fallback[i + 1] = known;
        }
    }

    boolean isIn(byte[] bytes, int from, int to) {
        return isIn(bytes, from, to, false)
                || (hasBackslash(bytes, from, to) && isIn(bytes, from, to, true));
    }

    private static boolean hasBackslash(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] == '\\') {
                return true;
            }
        }
        return false;
    }

    private boolean isIn(byte[] bytes, int from, int to, boolean isUnescaped) {
        int found = 0;
        int at = from;
        while (at < to) {
            byte b = bytes[at];
            int escapeLength = isUnescaped && b == '\\' ? escapeLength(bytes, at, to) : 0;
            int letter;
            if (escapeLength > 0) {
                letter = escaped(bytes, at, escapeLength);
                at += escapeLength;
            } else if (b >= 0) {
                letter = b;
                at++;
            } else {
                int length = lengthOf(bytes, at, to);
                letter = length == 0 ? REPLACEMENT : decoded(bytes, at, length);
                at += Math.max(1, length);
            }
            found = after(found, foldCase(letter));
            if (found == wanted.length) {
                return true;
            }
        }
        return false;
    }

    private int after(int found, int letter) {
        int left = found;
        while (left > 0 && wanted[left] != letter) {
            left = fallback[left];
        }
        return wanted[left] == letter ? left + 1 : 0;
    }

    /** Folds the case of a letter. Both lowercase sigmas fold to the same value. */
    private static int foldCase(int letter) {
        if (letter < 0x80) {
            return letter >= 'A' && letter <= 'Z' ? letter + ('a' - 'A') : letter;
        }
        return Character.toLowerCase(Character.toUpperCase(letter));
    }

    /** The length of the escape at this position, or 0 for a literal backslash. */
    private static int escapeLength(byte[] bytes, int at, int to) {
        if (!isUnicodeEscape(bytes, at, to)) {
            boolean isShort = at + 1 < to && "\"\\/bfnrt".indexOf(bytes[at + 1]) >= 0;
            return isShort ? SHORT_ESCAPE_BYTES : 0;
        }
        int next = at + UNICODE_ESCAPE_BYTES;
        boolean isPair =
                Character.isHighSurrogate(unit(bytes, at))
                        && isUnicodeEscape(bytes, next, to)
                        && Character.isLowSurrogate(unit(bytes, next));
        return isPair ? 2 * UNICODE_ESCAPE_BYTES : UNICODE_ESCAPE_BYTES;
    }

    private static int escaped(byte[] bytes, int at, int length) {
        return switch (length) {
            case SHORT_ESCAPE_BYTES ->
                    switch (bytes[at + 1]) {
                        case 'b' -> '\b';
                        case 'f' -> '\f';
                        case 'n' -> '\n';
                        case 'r' -> '\r';
                        case 't' -> '\t';
                        default -> bytes[at + 1];
                    };
            case UNICODE_ESCAPE_BYTES -> unit(bytes, at);
            default ->
                    Character.toCodePoint(unit(bytes, at), unit(bytes, at + UNICODE_ESCAPE_BYTES));
        };
    }

    private static boolean isUnicodeEscape(byte[] bytes, int at, int to) {
        if (at + UNICODE_ESCAPE_BYTES > to || bytes[at] != '\\' || bytes[at + 1] != 'u') {
            return false;
        }
        for (int i = 2; i < UNICODE_ESCAPE_BYTES; i++) {
            if (Character.digit(bytes[at + i], 16) < 0) {
                return false;
            }
        }
        return true;
    }

    private static char unit(byte[] bytes, int backslash) {
        int unit = 0;
        for (int i = 2; i < UNICODE_ESCAPE_BYTES; i++) {
            unit = 16 * unit + Character.digit(bytes[backslash + i], 16);
        }
        return (char) unit;
    }

    /** The length of the UTF-8 sequence at this position, or 0 if it is invalid. */
    private static int lengthOf(byte[] bytes, int at, int to) {
        int lead = bytes[at] & 0xff;
        int length = lead >= 0xf0 ? 4 : lead >= 0xe0 ? 3 : 2;
        if (lead < 0xc2 || lead > 0xf4 || at + length > to) {
            return 0;
        }
        for (int i = 1; i < length; i++) {
            if ((bytes[at + i] & 0xc0) != 0x80) {
                return 0;
            }
        }
        return length;
    }

    private static int decoded(byte[] bytes, int at, int length) {
        int letter = (bytes[at] & 0xff) & (0x7f >> length);
        for (int i = 1; i < length; i++) {
            letter = letter << 6 | (bytes[at + i] & 0x3f);
        }
        return letter;
    }
}
