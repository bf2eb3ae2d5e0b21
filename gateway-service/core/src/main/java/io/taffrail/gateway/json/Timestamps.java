package io.taffrail.gateway.json;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Timestamps as clients write them in bodies, headers and queries. */
public final class Timestamps {
    private static final Pattern PLUS = Pattern.compile("(?<=\\dT[\\d:.,]{2,20}) (?=\\d\\d)");

    private Timestamps() {}

    /**
     * Milliseconds since 1970, from their number or from an ISO time; null when it is neither. A
     * plus that was typed into a query arrives as a space, and is one where a time has its offset.
     */
    public static @Nullable Long parse(String text) {
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException notANumber) {
            try {
                return Instant.parse(PLUS.matcher(text).replaceFirst("+")).toEpochMilli();
            } catch (DateTimeParseException | ArithmeticException notATime) {
                return null;
            }
        }
    }
}
