package io.taffrail.gateway.filter;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A substring of a search text that appears literally in every matching record, unless its
 * characters are escaped or are non-ASCII case variants. Batches without it are skipped. Uses
 * Horspool's algorithm, which examines few of the bytes. Immutable.
 */
final class Anchor {

    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final long ONES = 0x0101010101010101L;
    private static final long BACKSLASHES = ONES * '\\';

    private static final int ASCII_END = 0x80;

    /** A backslash, u and four hex digits. */
    private static final int ESCAPE_BYTES = 6;

    /** The non-ASCII letters that are case variants of i, s or k. */
    private static final String NON_ASCII_VARIANTS = "\u0130\u0131\u017f\u212a";

    private final byte[] text;
    private final byte[] cases = new byte[256];
    private final int[] skips = new int[256];
    private final int skipAfterLast;
    private final boolean[] letters = new boolean[ASCII_END];
    private final boolean hasNonAsciiVariants;

    private Anchor(String text, boolean ignoreCase) {
        this.text = text.getBytes(StandardCharsets.US_ASCII);
        for (int i = 0; i < cases.length; i++) {
            boolean isCapital = i >= 'A' && i <= 'Z';
            cases[i] = (byte) (ignoreCase && isCapital ? i + ('a' - 'A') : i);
        }
        int last = this.text.length - 1;
        int beforeLast = -1;
        int[] lastPlaces = new int[256];
        Arrays.fill(lastPlaces, -1);
        for (int i = 0; i < last; i++) {
            lastPlaces[this.text[i]] = i;
            beforeLast = this.text[i] == this.text[last] ? i : beforeLast;
        }
        for (int i = 0; i < skips.length; i++) {
            int letter = cases[i] & 0xff;
            skips[i] = letter == this.text[last] ? 0 : last - lastPlaces[letter];
        }
        skipAfterLast = last - beforeLast;
        for (byte letter : this.text) {
            letters[letter] = true;
        }
        hasNonAsciiVariants = ignoreCase && (letters['i'] || letters['s'] || letters['k']);
    }

    /** The anchor of a text, or null if it has none. */
    static @Nullable Anchor of(String text, boolean ignoreCase) {
        String known = ignoreCase ? text.toLowerCase(Locale.ROOT) : text;
        String longest = "";
        int from = 0;
        for (int i = 0; i <= known.length(); i++) {
            if (i == known.length() || !isPlain(known.charAt(i))) {
                longest = i - from > longest.length() ? known.substring(from, i) : longest;
                from = i + 1;
            }
        }
        return longest.isEmpty() ? null : new Anchor(longest, ignoreCase);
    }

    private static boolean isPlain(char c) {
        boolean hasShortEscape = c == '"' || c == '\\' || c == '/';
        return c >= ' ' && c < 0x7f && !hasShortEscape;
    }

    /** False only if the anchor is certainly absent, in any spelling. */
    boolean mayBeIn(byte[] bytes, int from, int to) {
        return isIn(bytes, from, to) || mayHaveVariant(bytes, from, to);
    }

    private boolean isIn(byte[] bytes, int from, int to) {
        int last = text.length - 1;
        int at = from + last;
        while (at < to) {
            int skip = skips[bytes[at] & 0xff];
            if (skip == 0) {
                if (endsAt(bytes, at)) {
                    return true;
                }
                skip = skipAfterLast;
            }
            at += skip;
        }
        return false;
    }

    private boolean endsAt(byte[] bytes, int end) {
        int at = end;
        for (int i = text.length - 1; i >= 0; i--) {
            if (cases[bytes[at--] & 0xff] != text[i]) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether one of its characters appears as an escape such as <code>&#92;u003c</code>, or as a
     * non-ASCII case variant.
     */
    private boolean mayHaveVariant(byte[] bytes, int from, int to) {
        ByteBuffer longs = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        int at = nextSpecialByte(longs, from, to);
        while (at < to) {
            if (bytes[at] == '\\' ? isEscaped(bytes, at, to) : isNonAsciiVariant(bytes, at, to)) {
                return true;
            }
            at = nextSpecialByte(longs, at + 1, to);
        }
        return false;
    }

    /**
     * Finds the next backslash or, if case variants matter, non-ASCII byte. Scans eight bytes at a
     * time.
     */
    private int nextSpecialByte(ByteBuffer longs, int from, int to) {
        long highBits = hasNonAsciiVariants ? HIGH_BITS : 0;
        int at = from;
        while (at + Long.BYTES <= to) {
            long eight = longs.getLong(at);
            long differences = eight ^ BACKSLASHES;
            // Marks the zero bytes. Bytes after the first zero may be marked falsely.
            long equals = (differences - ONES) & ~differences & HIGH_BITS;
            long found = equals | (eight & highBits);
            if (found != 0) {
                return at + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
            at += Long.BYTES;
        }
        while (at < to && isOrdinaryByte(longs.get(at))) {
            at++;
        }
        return at;
    }

    private boolean isOrdinaryByte(byte b) {
        return b != '\\' && (b >= 0 || !hasNonAsciiVariants);
    }

    private boolean isEscaped(byte[] bytes, int backslash, int to) {
        if (backslash + ESCAPE_BYTES > to || bytes[backslash + 1] != 'u') {
            return false;
        }
        int code = 0;
        for (int i = 2; i < ESCAPE_BYTES; i++) {
            // Stays negative after an invalid digit.
            code = 16 * code | Character.digit(bytes[backslash + i], 16);
        }
        return code < ASCII_END
                ? code >= 0 && letters[cases[code]]
                : hasNonAsciiVariants && NON_ASCII_VARIANTS.indexOf(code) >= 0;
    }

    /** Checks only the first two bytes. */
    private static boolean isNonAsciiVariant(byte[] bytes, int at, int to) {
        int second = at + 1 < to ? bytes[at + 1] & 0xff : 0;
        return switch (bytes[at] & 0xff) {
            case 0xc4 -> second == 0xb0 || second == 0xb1;
            case 0xc5 -> second == 0xbf;
            case 0xe2 -> second == 0x84;
            default -> false;
        };
    }
}
