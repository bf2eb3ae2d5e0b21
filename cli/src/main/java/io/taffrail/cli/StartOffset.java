package io.taffrail.cli;

import io.taffrail.cli.command.CommandFailure;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/**
 * Where to begin: {@code start}, {@code end}, {@code +N} after the start, {@code -N} for the last N
 * records, an offset {@code N}, or {@code @TIME} as ISO 8601 or milliseconds since the epoch.
 */
record StartOffset(Kind kind, long number) {

    enum Kind {
        START,
        END,
        AFTER_START,
        BEFORE_END,
        OFFSET,
        TIME
    }

    static StartOffset parse(String text) {
        try {
            return switch (text.charAt(0)) {
                case 's', 'b' -> new StartOffset(Kind.START, 0);
                case 'e' -> new StartOffset(Kind.END, 0);
                case '+' -> new StartOffset(Kind.AFTER_START, Long.parseLong(text.substring(1)));
                case '-' -> new StartOffset(Kind.BEFORE_END, Long.parseLong(text.substring(1)));
                case '@' -> new StartOffset(Kind.TIME, timeMs(text.substring(1)));
                default -> new StartOffset(Kind.OFFSET, Long.parseLong(text));
            };
        } catch (NumberFormatException | DateTimeParseException | IndexOutOfBoundsException e) {
            throw new CommandFailure(
                    "'" + text + "' is not an offset. Use start, end, N, +N, -N or @TIME.");
        }
    }

    private static long timeMs(String text) {
        return text.chars().allMatch(Character::isDigit)
                ? Long.parseLong(text)
                : Instant.parse(text).toEpochMilli();
    }

    /** The offset in each partition that a consumer is assigned; it is moved there. */
    Map<TopicPartition, Long> find(Consumer<?, ?> consumer, Set<TopicPartition> partitions) {
        seek(consumer, partitions);
        return partitions.stream()
                .collect(Collectors.toMap(partition -> partition, consumer::position));
    }

    /** Moves a consumer to this offset, or to the nearest one that is within the log. */
    void seek(Consumer<?, ?> consumer, Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> starts = consumer.beginningOffsets(partitions);
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        Map<TopicPartition, Long> times = new HashMap<>();
        if (kind == Kind.TIME) {
            Map<TopicPartition, Long> asked = new HashMap<>();
            partitions.forEach(partition -> asked.put(partition, number));
            consumer.offsetsForTimes(asked)
                    .forEach((partition, found) -> {
                        if (found != null) {
                            times.put(partition, found.offset());
                        }
                    });
        }
        Map<TopicPartition, Long> last =
                kind == Kind.BEFORE_END && number > 0 && number <= LastRecords.COUNT_MAX
                        ? new LastRecords(consumer, starts, ends).find((int) number)
                        : Map.of();
        for (TopicPartition partition : partitions) {
            long start = starts.getOrDefault(partition, 0L);
            long end = ends.getOrDefault(partition, start);
            long wanted =
                    switch (kind) {
                        case START -> start;
                        case END -> end;
                        case AFTER_START -> start + number;
                        case BEFORE_END -> last.getOrDefault(partition, end - number);
                        case OFFSET -> number;
                        case TIME -> times.getOrDefault(partition, end);
                    };
            consumer.seek(partition, Math.clamp(wanted, start, end));
        }
    }
}
