package io.taffrail.sql;

import io.taffrail.sql.SqlValueType.Kind;
import io.taffrail.sql.SqlValueType.Scalar;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognizes dates and times in JSON, and converts them to text that DuckDB parses. */
final class SqlTimes {

    private static final String CLOCK = "\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{1,9})?";

    private static final Pattern TIME_OF_DAY = Pattern.compile(CLOCK);

    private static final Pattern DATE_TIME =
            Pattern.compile(
                    "((?:[+-]\\d{4,6}|\\d{4})-\\d\\d-\\d\\d)(?:[Tt ]("
                            + CLOCK
                            + "|\\d\\d:\\d\\d)([Zz]|[+-]\\d\\d(?::?\\d\\d)?)?)?");

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /** DuckDB's timestamps end in the year 294,247, and its dates in 5,881,580. */
    private static final int YEAR_MAX = 290_000;

    private static final int DATE_YEAR_MAX = 5_000_000;

    private static final Instant NANOS_MIN = Instant.parse("1677-09-22T00:00:00Z");
    private static final Instant NANOS_MAX = Instant.EPOCH.plusNanos(Long.MAX_VALUE - 1);

    private static final Pattern NANOS = Pattern.compile(":\\d\\d\\.\\d{6}0{0,2}[1-9]");

    private SqlTimes() {}

    /** Whether a time has digits that microseconds do not hold. */
    static boolean hasNanos(String text) {
        return NANOS.matcher(text).find();
    }

    /** The type of time that a string is, or text. */
    static Scalar typeOf(String text) {
        Matcher time = DATE_TIME.matcher(text);
        Kind kind = Kind.TIME;
        if (time.matches()) {
            kind = time.group(3) == null ? Kind.LOCAL_TIMESTAMP : Kind.TIMESTAMP;
            kind = time.group(2) == null ? Kind.DATE : kind;
        }
        Scalar type = Scalar.of(kind);
        return text(text, SqlValueType.ANY, type) == null ? SqlValueType.TEXT : type;
    }

    /** Null if the value is not a time that the column's type holds. */
    static @Nullable String text(Object value, SqlValueType written, Scalar column) {
        try {
            if (value instanceof String text) {
                return parsed(text, column.kind());
            }
            // The unit is that of the record's own schema, whatever the newest one has.
            Scalar unit = written instanceof Scalar own && own.perSecond() > 0 ? own : column;
            return value instanceof RawJsonValue number && unit.perSecond() > 0
                    ? counted(Long.parseLong(number.text()), unit, column.kind())
                    : null;
        } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
            return null;
        }
    }

    private static @Nullable String counted(long count, Scalar unit, Kind column) {
        if ((unit.kind() == Kind.TIME) != (column == Kind.TIME)) {
            return null;
        }
        long nanosEach = NANOS_PER_SECOND / unit.perSecond();
        return switch (unit.kind()) {
            case TIME -> clock(LocalTime.ofNanoOfDay(Math.multiplyExact(count, nanosEach)));
            case DATE -> format(LocalDate.ofEpochDay(count).atStartOfDay(), column);
            default ->
                    format(
                            LocalDateTime.ofEpochSecond(
                                    Math.floorDiv(count, unit.perSecond()),
                                    (int) (Math.floorMod(count, unit.perSecond()) * nanosEach),
                                    ZoneOffset.UTC),
                            column);
        };
    }

    private static @Nullable String parsed(String text, Kind column) {
        if (column == Kind.DURATION) {
            return Duration.parse("PT" + text).dividedBy(ChronoUnit.MICROS.getDuration())
                    + " microseconds";
        }
        if (column == Kind.TIME) {
            return TIME_OF_DAY.matcher(text).matches() ? clock(LocalTime.parse(text)) : null;
        }
        Matcher time = DATE_TIME.matcher(text);
        if (!time.matches()) {
            return null;
        }
        LocalDateTime local =
                LocalDate.parse(time.group(1))
                        .atTime(
                                time.group(2) == null
                                        ? LocalTime.MIDNIGHT
                                        : LocalTime.parse(time.group(2)));
        String zone = time.group(3);
        if (zone != null && zone.length() > 1) {
            local =
                    OffsetDateTime.of(local, ZoneOffset.of(zone))
                            .withOffsetSameInstant(ZoneOffset.UTC)
                            .toLocalDateTime();
        }
        return format(local, column);
    }

    private static @Nullable String format(LocalDateTime utc, Kind column) {
        // DuckDB rejects the plus sign that ISO 8601 puts before a year of five digits.
        String date = utc.toLocalDate().toString().replace("+", "");
        int years = Math.abs(utc.getYear());
        if (column == Kind.DATE) {
            boolean isDay = utc.toLocalTime().equals(LocalTime.MIDNIGHT);
            return isDay && years <= DATE_YEAR_MAX ? date : null;
        }
        Instant instant = utc.toInstant(ZoneOffset.UTC);
        boolean isInRange =
                column == Kind.TIMESTAMP_NANOS
                        ? !instant.isBefore(NANOS_MIN) && !instant.isAfter(NANOS_MAX)
                        : column != Kind.DURATION && years <= YEAR_MAX;
        String zone = column == Kind.TIMESTAMP ? "Z" : "";
        return isInRange ? date + "T" + clock(utc.toLocalTime()) + zone : null;
    }

    private static String clock(LocalTime time) {
        return DateTimeFormatter.ISO_LOCAL_TIME.format(time);
    }
}
