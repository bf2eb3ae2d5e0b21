package io.taffrail.schema.format;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One interpretation of a search condition under a schema.
 *
 * @param path the field's path in the decoded JSON
 * @param operand a number in the field's unit, unless the kind is {@link Kind#TEXT}
 */
public record FieldQuery(List<String> path, String operand, Kind kind) {

    /** Nested unions multiply the interpretations. */
    static final int COUNT_MAX = 256;

    /** How the field's JSON is compared. */
    public enum Kind {
        /** As if there were no schema. */
        TEXT,
        NUMBER,
        /** An ISO 8601 time, as seconds since the epoch. */
        INSTANT,
        /** Seconds with the suffix {@code s}. */
        DURATION;

        /** Converts the text of a field to its number, or returns the text unchanged. */
        public String number(String text) {
            return switch (this) {
                case TEXT, NUMBER -> text;
                case INSTANT -> {
                    BigDecimal seconds = epochSeconds(text);
                    yield seconds == null ? text : seconds.toPlainString();
                }
                case DURATION -> text.endsWith("s") ? text.substring(0, text.length() - 1) : text;
            };
        }
    }

    /** Reads an ISO 8601 date or time. Without an offset it is in UTC. */
    static @Nullable BigDecimal epochSeconds(String given) {
        // A space may separate the date from the time, and a query string turns a plus into one.
        String text =
                given.indexOf(' ') < 0
                        ? given
                        : given.replaceFirst("^([-\\d]+) ", "$1T")
                                .replaceFirst(" (\\d\\d:\\d\\d)$", "+$1");
        Instant instant;
        try {
            int time = text.indexOf('T');
            if (time < 0) {
                instant = LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC);
            } else if (text.substring(time).chars().anyMatch(c -> "Z+-".indexOf(c) >= 0)) {
                instant = OffsetDateTime.parse(text).toInstant();
            } else {
                instant = LocalDateTime.parse(text).toInstant(ZoneOffset.UTC);
            }
        } catch (DateTimeException e) {
            return null;
        }
        return BigDecimal.valueOf(instant.getEpochSecond())
                .add(BigDecimal.valueOf(instant.getNano(), 9));
    }

    static List<String> append(List<String> path, String step) {
        List<String> longer = new ArrayList<>(path);
        longer.add(step);
        return longer;
    }
}
