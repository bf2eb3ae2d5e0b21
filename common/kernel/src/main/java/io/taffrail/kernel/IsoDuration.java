package io.taffrail.kernel;

import java.time.Duration;
import java.time.format.DateTimeParseException;

/** Parses ISO 8601 durations for pure code, which must not use java.time because it has clocks. */
public final class IsoDuration {
    private IsoDuration() {}

    /** Negative if the text is not a duration, or is too long. */
    public static long toMillis(String text) {
        try {
            return Duration.parse(text).toMillis();
        } catch (DateTimeParseException | ArithmeticException e) {
            return -1;
        }
    }
}
