package io.taffrail.gateway.filter;

import io.taffrail.text.JsonScanner;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A number that is compared exactly, because a double cannot distinguish 9007199254740993 from
 * 9007199254740992. Immutable.
 */
final class ExactNumber {

    /** The number of digits that always fit into a long. */
    private static final int LONG_DIGITS = 18;

    /** Longer numbers are not real quantities, and are slow to parse. */
    private static final int LENGTH_MAX = 1_000;

    private final BigDecimal value;
    private final boolean isLong;
    private final long asLong;

    private ExactNumber(BigDecimal value, byte[] text) {
        this.value = value;
        this.isLong = isShortInteger(text, 0, text.length);
        this.asLong = isLong ? integer(text, 0, text.length) : 0;
    }

    /** Returns null if the text is not a number. */
    static @Nullable ExactNumber parse(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        BigDecimal value = decimal(bytes, 0, bytes.length);
        return value == null ? null : new ExactNumber(value, bytes);
    }

    /**
     * Compares the number in the range with this one. Returns null if the range is not a number.
     */
    @Nullable Integer order(byte[] bytes, int from, int to) {
        if (isLong && isShortInteger(bytes, from, to)) {
            return Long.compare(integer(bytes, from, to), asLong);
        }
        BigDecimal other = decimal(bytes, from, to);
        return other == null ? null : other.compareTo(value);
    }

    private static @Nullable BigDecimal decimal(byte[] bytes, int from, int to) {
        boolean isNumber =
                to > from
                        && to - from <= LENGTH_MAX
                        && (bytes[from] == '-' || Character.isDigit(bytes[from]))
                        && JsonScanner.endOfValue(bytes, from, to) == to;
        if (!isNumber) {
            return null;
        }
        try {
            return new BigDecimal(new String(bytes, from, to - from, StandardCharsets.US_ASCII));
        } catch (NumberFormatException e) {
            // The exponent is out of range.
            return null;
        }
    }

    private static boolean isShortInteger(byte[] bytes, int from, int to) {
        int digits = from < to && bytes[from] == '-' ? from + 1 : from;
        boolean hasLeadingZero = to - digits > 1 && bytes[digits] == '0';
        if (to == digits || to - digits > LONG_DIGITS || hasLeadingZero) {
            return false;
        }
        for (int i = digits; i < to; i++) {
            if (bytes[i] < '0' || bytes[i] > '9') {
                return false;
            }
        }
        return true;
    }

    private static long integer(byte[] bytes, int from, int to) {
        boolean isNegative = bytes[from] == '-';
        long number = 0;
        for (int i = isNegative ? from + 1 : from; i < to; i++) {
            number = 10 * number + bytes[i] - '0';
        }
        return isNegative ? -number : number;
    }
}
