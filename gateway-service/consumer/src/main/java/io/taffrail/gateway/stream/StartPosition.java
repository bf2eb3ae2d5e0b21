package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.plan.OffsetToken;
import io.taffrail.plan.Position;
import io.taffrail.plan.Times;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Where a reader starts, as specified in {@code from}. */
public sealed interface StartPosition {

    /** At the first record that is still in the log. */
    record Earliest() implements StartPosition {}

    /** At the next record that is written. */
    record Latest() implements StartPosition {}

    /** With the last {@code count} records of each partition. */
    record Last(long count) implements StartPosition {}

    /** At the first record with this or a later timestamp. */
    record Since(long timestampMs) implements StartPosition {}

    /**
     * With the latest record of each key, from the table of a compacted topic. For streams and
     * sockets without a group.
     */
    record Table() implements StartPosition {}

    /**
     * At the given offsets; partitions that are not listed start at their first record.
     *
     * @param isResumed whether a client is resuming from a position that it was given
     */
    record At(ResumeToken token, boolean isResumed) implements StartPosition {
        public At(Map<TopicPartition, Long> nextOffsets) {
            this(new ResumeToken(nextOffsets), false);
        }

        public Map<TopicPartition, Long> nextOffsets() {
            return token.nextOffsets();
        }
    }

    /**
     * Parses {@code earliest}, {@code latest}, {@code table}, {@code -100}, an ISO time, epoch
     * milliseconds, a duration such as {@code 10m} or {@code PT10M}, or a resume token with or
     * without {@code resume:}.
     *
     * @throws IllegalArgumentException with a message that lists the valid forms
     */
    static StartPosition parse(String text, long nowMs) {
        StartPosition position = parseOrNull(text, nowMs);
        if (position == null) {
            throw new IllegalArgumentException(
                    "invalid start position '"
                            + text
                            + "' in from: use earliest, latest, table, -100 (the last 100 records), a time such as 2026-11-20T10:00:00Z or epoch milliseconds, a duration such as 10m, or a resume token.");
        }
        return position;
    }

    /**
     * @return null if the text is not a position of a reader
     * @throws IllegalArgumentException if it is a malformed token or an implausible time
     */
    static @Nullable StartPosition parseOrNull(String text, long nowMs) {
        if (text.equalsIgnoreCase("table")) {
            return new Table();
        }
        // Here, group:0=5 is a position in a topic named group.
        return switch (text.startsWith("group:")
                ? OffsetToken.parse(text)
                : Position.parse(text, nowMs)) {
            case Position.Earliest _ -> new Earliest();
            case Position.Latest _ -> new Latest();
            case Position.Time(long timestampMs) -> new Since(timestampMs);
            // A plain number is a time, because an offset needs a partition.
            case Position.Offset(long number) when number >= 100_000_000 ->
                    new Since(Times.instantMs(Long.toString(number)));
            case Position.Relative(boolean isBackward, long count) when isBackward && count > 0 ->
                    new Last(count);
            case OffsetToken token ->
                    new At(
                            ResumeToken.of(token),
                            text.startsWith("resume:") || !token.topicIds().isEmpty());
            case null, default -> null;
        };
    }
}
