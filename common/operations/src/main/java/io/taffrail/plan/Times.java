package io.taffrail.plan;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The parser for times and durations. It rejects numbers that are probably in another unit. */
public final class Times {

    /** March 1973 in milliseconds. Every plausible time in seconds is smaller. */
    private static final long EPOCH_MS_MIN = 100_000_000_000L;

    /** November 2286 in milliseconds. Every plausible time in a finer unit is larger. */
    private static final long EPOCH_MS_MAX = 10_000_000_000_000L;

    private static final long EPOCH_SECONDS_MIN = EPOCH_MS_MIN / 1_000;
    private static final long EPOCH_MICROS_MAX = EPOCH_MS_MAX * 1_000;

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /**
     * A position takes only this form of a printed duration, because 10:00:00 looks like a time.
     */
    private static final Pattern AGO = Pattern.compile("-?((?:\\d{1,9}(?:ms|s|m|h|d|w)){1,6})");

    /** A plus sign in a URL's query arrives as a space. */
    private static final Pattern TIME =
            Pattern.compile(
                    "(\\d{4}-\\d\\d-\\d\\d)(?:[T ](\\d\\d:[\\d:.]+)(Z|[-+ ]\\d\\d(?::?\\d\\d){0,2})?)?",
                    Pattern.CASE_INSENSITIVE);

    private Times() {}

    /**
     * Parses a duration such as {@code 10m}, {@code 1h30m} or {@code PT10M}.
     *
     * @throws PlanException if the text is not a duration, or is negative
     */
    public static long durationMs(String text) {
        Long durationMs = PrintedTimes.durationMs(text);
        if (durationMs == null) {
            durationMs = isoDurationOrNull(text);
        }
        if (durationMs == null) {
            throw PlanException.invalid(
                    "'%s' is not a duration. Use a number with a unit (ms, s, m, h, d or w), such as 10m or 1h30m, or ISO 8601, such as PT1H.",
                    text);
        }
        return durationMs;
    }

    /**
     * Parses ISO 8601 or epoch milliseconds. A time without an offset is UTC, as in Kafka's tools.
     *
     * @throws PlanException if the text is neither, or is implausible
     */
    public static long instantMs(String text) {
        Long instantMs = instantOrNull(text);
        if (instantMs == null && PrintedTimes.instant(text) instanceof Instant printed) {
            instantMs = instantOrNull(printed.toString());
        }
        if (instantMs == null) {
            throw PlanException.invalid(
                    "'%s' is not a time. Use ISO 8601, such as 2026-11-20T10:00:00Z, or epoch milliseconds.",
                    text);
        }
        return instantMs;
    }

    /**
     * For a change that a few hours would make wrong.
     *
     * @throws PlanException if the position is a date or a time without an offset
     */
    public static void requireOffset(String position) {
        String text = position.strip().replaceFirst("^s?@", "");
        Matcher time = TIME.matcher(text);
        if (time.matches() && time.group(3) == null && instantOrNull(text) != null) {
            throw PlanException.invalid(
                    "The time %s has no offset from UTC. Add Z or an offset such as +09:00, as in %sT%sZ.",
                    text, time.group(1), Objects.requireNonNullElse(time.group(2), "00:00"));
        }
    }

    /** An instant, or a duration before now with an optional minus sign as in rpk; else null. */
    static @Nullable Long timeOrNull(String text, long nowMs) {
        Matcher ago = AGO.matcher(text);
        Long agoMs =
                ago.matches() ? PrintedTimes.durationMs(ago.group(1)) : isoDurationOrNull(text);
        return agoMs == null ? instantOrNull(text) : Long.valueOf(Math.max(0, nowMs - agoMs));
    }

    private static @Nullable Long isoDurationOrNull(String text) {
        long durationMs;
        try {
            durationMs = Duration.parse(text).plusNanos(999_999).toMillis();
        } catch (DateTimeException | ArithmeticException e) {
            return null;
        }
        if (text.contains("-")) {
            throw PlanException.invalid(
                    "The duration %s is negative. Use a positive duration, such as P1D for one day.",
                    text);
        }
        return durationMs;
    }

    private static @Nullable Long instantOrNull(String text) {
        if (NUMBER.matcher(text).matches()) {
            return epochMs(text);
        }
        Matcher time = TIME.matcher(text);
        if (!time.matches()) {
            return null;
        }
        String zone = Objects.requireNonNullElse(time.group(3), "Z");
        long instantMs;
        try {
            instantMs =
                    LocalDateTime.parse(
                                    time.group(1)
                                            + "T"
                                            + Objects.requireNonNullElse(time.group(2), "00:00"))
                            .toInstant(
                                    ZoneOffset.of(zone.replace(' ', '+').toUpperCase(Locale.ROOT)))
                            .toEpochMilli();
        } catch (DateTimeException e) {
            return null;
        }
        // Kafka's protocol gives negative timestamps other meanings, such as -1 for "latest".
        if (instantMs < 0) {
            throw PlanException.invalid("The time %s is before 1970. Use a later time.", text);
        }
        return instantMs;
    }

    private static long epochMs(String digits) {
        long number = digits.length() > 18 ? Long.MAX_VALUE : Long.parseLong(digits);
        if (number == 0 || number >= EPOCH_MS_MIN && number < EPOCH_MS_MAX) {
            return number;
        }
        if (number < EPOCH_SECONDS_MIN) {
            throw PlanException.invalid(
                    "%s is too small for a time in epoch milliseconds. If you mean %s, write it in that form.",
                    digits, Instant.ofEpochMilli(number));
        }
        String unit =
                number < EPOCH_MS_MIN
                        ? "seconds"
                        : number < EPOCH_MICROS_MAX ? "microseconds" : "nanoseconds";
        throw PlanException.invalid(
                "%s looks like a time in %s. Use epoch milliseconds or ISO 8601.", digits, unit);
    }

    /** Whether a number is a time between 2001 and 2096 in seconds or milliseconds. */
    public static boolean looksLikeTime(long number) {
        long seconds = number >= EPOCH_MS_MIN ? number / 1_000 : number;
        return seconds >= 1_000_000_000L && seconds < 4_000_000_000L;
    }
}
