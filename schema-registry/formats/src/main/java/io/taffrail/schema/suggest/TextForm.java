package io.taffrail.schema.suggest;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The formats that are recognized in strings. Times must be complete ISO 8601 times (RFC 3339). */
enum TextForm {
    UUID("UUIDs"),
    MOMENT("times"),
    LOCAL_TIME("times without an offset"),
    DATE("dates");

    private static final int DATE_CHARS = 10;
    private static final int UUID_CHARS = 36;
    private static final int TIME_CHARS_MAX = 35;

    private static final Pattern HEX =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern TIME =
            Pattern.compile(
                    "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.(\\d{1,9}))?(Z|[+-]\\d\\d:\\d\\d)?");

    /** The approximate range of years that 64-bit nanoseconds can represent. */
    private static final int NANOS_YEAR_MIN = 1700;

    private static final int NANOS_YEAR_MAX = 2200;
    private static final int MICROS_DIGITS = 6;

    private final String plural;

    TextForm(String plural) {
        this.plural = plural;
    }

    /** For messages. */
    String plural() {
        return plural;
    }

    static @Nullable TextForm of(String text) {
        int length = text.length();
        if (length == UUID_CHARS) {
            return HEX.matcher(text).matches() ? UUID : null;
        }
        if (length < DATE_CHARS || length > TIME_CHARS_MAX || text.charAt(4) != '-') {
            return null;
        }
        try {
            return length == DATE_CHARS ? date(text) : time(text);
        } catch (DateTimeException e) {
            return null;
        }
    }

    private static TextForm date(String text) {
        LocalDate.parse(text);
        return DATE;
    }

    private static @Nullable TextForm time(String text) {
        Matcher parts = TIME.matcher(text);
        if (!parts.matches()) {
            return null;
        }
        boolean isLocal = parts.group(2) == null;
        int year =
                isLocal
                        ? LocalDateTime.parse(text).getYear()
                        : OffsetDateTime.parse(text).getYear();
        boolean isCountable =
                fractionDigits(text) <= MICROS_DIGITS
                        || year >= NANOS_YEAR_MIN && year <= NANOS_YEAR_MAX;
        return isCountable ? (isLocal ? LOCAL_TIME : MOMENT) : null;
    }

    /** The number of fractional-second digits in a time. */
    static int fractionDigits(String time) {
        Matcher parts = TIME.matcher(time);
        String digits = parts.matches() ? parts.group(1) : null;
        return digits == null ? 0 : digits.length();
    }
}
