package io.taffrail.plan;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses times and durations as Python, Go, Java, JavaScript and PostgreSQL print them. Fractions
 * of a millisecond round up.
 */
public final class PrintedTimes {

    private static final String DECIMAL = "\\d{1,19}(?:\\.\\d{1,20})?";

    private static final Pattern PART = Pattern.compile("(" + DECIMAL + ")(ns|us|µs|ms|s|m|h|d|w)");

    private static final Pattern PARTS = Pattern.compile("(?:" + PART + "){1,8}");
    private static final Pattern INTERVAL =
            Pattern.compile(
                    "(?=.)(?:(\\d{1,9}) days?(?:,? |$))?(?:(\\d{1,9}):([0-5]\\d):([0-5]\\d(?:\\.\\d{1,9})?))?");

    /** The name of a zone and Go's monotonic time can follow the offset. */
    private static final Pattern NUMERIC =
            Pattern.compile(
                    "(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d:[\\d:.]+) ?(Z|UTC|[-+]\\d\\d(?::?\\d\\d){0,2})(?:\\[[\\w/+:-]+]| [\\w+-]{1,6})?(?: m=[-+][\\d.]+)?",
                    Pattern.CASE_INSENSITIVE);

    /**
     * JavaScript's toString and toUTCString, and Java's Date. Other abbreviations of zones are
     * ambiguous.
     */
    private static final List<DateTimeFormatter> WORDED =
            List.of(
                    DateTimeFormatter.ofPattern("EEE MMM dd uuuu HH:mm:ss 'GMT'xx", Locale.ENGLISH),
                    DateTimeFormatter.RFC_1123_DATE_TIME,
                    DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss 'GMT' uuuu", Locale.ENGLISH)
                            .withZone(ZoneOffset.UTC));

    private static final int TEXT_LENGTH_MAX = 200;

    private PrintedTimes() {}

    /** Null for any other text, and for months and years, whose lengths vary. */
    static @Nullable Long durationMs(String text) {
        Matcher interval = INTERVAL.matcher(text);
        String parts =
                !interval.matches()
                        ? text
                        : Objects.requireNonNullElse(interval.group(1), "0")
                                + "d"
                                + (interval.group(2) == null
                                        ? ""
                                        : "%sh%sm%ss"
                                                .formatted(
                                                        interval.group(2),
                                                        interval.group(3),
                                                        interval.group(4)));
        if (!PARTS.matcher(parts).matches()) {
            return null;
        }
        BigInteger ms =
                PART.matcher(parts)
                        .results()
                        .map(part -> new BigDecimal(part.group(1)).multiply(unitMs(part.group(2))))
                        .reduce(BigDecimal.ZERO, BigDecimal::add)
                        .setScale(0, RoundingMode.CEILING)
                        .toBigInteger();
        // It must be possible to add it to a time.
        return ms.bitLength() < Long.SIZE - 1 ? Long.valueOf(ms.longValue()) : null;
    }

    private static BigDecimal unitMs(String unit) {
        return switch (unit) {
            case "ns" -> BigDecimal.ONE.movePointLeft(6);
            case "us", "µs" -> BigDecimal.ONE.movePointLeft(3);
            case "ms" -> BigDecimal.ONE;
            case "s" -> BigDecimal.valueOf(1_000);
            case "m" -> BigDecimal.valueOf(60_000);
            case "h" -> BigDecimal.valueOf(3_600_000);
            case "d" -> BigDecimal.valueOf(86_400_000);
            default -> BigDecimal.valueOf(7 * 86_400_000L);
        };
    }

    /** Null for any other text, and for a time without a zone. */
    public static @Nullable Instant instant(String text) {
        if (text.length() > TEXT_LENGTH_MAX) {
            return null;
        }
        Matcher time = NUMERIC.matcher(text);
        if (time.matches()) {
            return orNull(() ->
                    LocalDateTime.parse(time.group(1) + "T" + time.group(2))
                            .toInstant(
                                    ZoneOffset.of(
                                            time.group(3)
                                                    .toUpperCase(Locale.ROOT)
                                                    .replace("UTC", "Z"))));
        }
        String plain = text.replaceFirst(" \\([^()]*\\)$", "").replace("UTC", "GMT");
        return WORDED.stream()
                .flatMap(format ->
                        Stream.ofNullable(
                                orNull(() ->
                                        format.withResolverStyle(ResolverStyle.STRICT)
                                                .parse(plain, Instant::from))))
                .findFirst()
                .orElse(null);
    }

    private static @Nullable Instant orNull(Supplier<Instant> parser) {
        try {
            return parser.get().plusNanos(999_999).truncatedTo(ChronoUnit.MILLIS);
        } catch (DateTimeException e) {
            return null;
        }
    }
}
