package io.taffrail.plan;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A position in a log, and its one parser. Every command and route accepts the same spellings, and
 * rejects the kinds of position that have no meaning for it.
 */
public sealed interface Position
        permits Position.Earliest,
                Position.Latest,
                Position.Offset,
                Position.Relative,
                Position.Time,
                Position.Group,
                OffsetToken {

    /** The log start offset. */
    record Earliest() implements Position {}

    /** The offset of the next record. */
    record Latest() implements Position {}

    /** The same offset in each partition. */
    record Offset(long offset) implements Position {}

    /**
     * {@code +N} or {@code -N}. A reset counts from the committed offset; a consumer counts forward
     * from the start or backward from the end.
     */
    record Relative(boolean isBackward, long records) implements Position {}

    /** The first record with this timestamp or a later one. */
    record Time(long timestampMs) implements Position {}

    /** The committed offsets of a group. */
    record Group(String group) implements Position {}

    /** For error messages. */
    String TIME_FORMS =
            "@TIME (ISO 8601 or epoch milliseconds), a duration before now such as 10m or PT1H";

    /**
     * @return null if the text has the form of no position, so that the caller can list the forms
     *     that it accepts
     * @throws PlanException if it is a malformed token or an implausible time
     */
    static @Nullable Position parse(String typed, long nowMs) {
        String text = typed.strip();
        if (text.startsWith("resume:")) {
            return OffsetToken.parse(text.substring("resume:".length()));
        }
        if (text.startsWith("group:") && !text.equals("group:")) {
            // Spaces at the end are part of a group's id.
            return new Group(typed.stripLeading().substring("group:".length()));
        }
        if (text.contains("=")) {
            return OffsetToken.parse(text);
        }
        if (text.matches("\\d{1,18}")) {
            return new Offset(Long.parseLong(text));
        }
        if (text.matches("[+-]\\d{1,18}")) {
            return new Relative(text.startsWith("-"), Long.parseLong(text.substring(1)));
        }
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "earliest", "start", "beginning", "oldest" -> new Earliest();
            case "latest", "end", "newest" -> new Latest();
            default -> {
                // kcat writes s@ before a start time.
                Long timestampMs = Times.timeOrNull(text.replaceFirst("^s?@", ""), nowMs);
                yield timestampMs == null ? null : new Time(timestampMs);
            }
        };
    }
}
