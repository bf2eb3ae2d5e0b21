package io.taffrail.cli;

import io.taffrail.cli.command.CommandFailure;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * The target of an offset reset, in one word. {@code POST …/offsets:reset} takes the same words,
 * although the command line shares no code with the gateway.
 */
sealed interface ResetTarget {

    /** With the first record that is there. */
    record Earliest() implements ResetTarget {}

    /** With the next record that is written. */
    record Latest() implements ResetTarget {}

    /** With that offset. */
    record Offset(long offset) implements ResetTarget {}

    /** The committed offset moved by this number of records; a negative number moves it back. */
    record Shift(long by) implements ResetTarget {}

    /** With the first record that is not older, in milliseconds since 1970. */
    record Since(long timestampMs) implements ResetTarget {}

    /** The committed offsets of another group. */
    record LikeGroup(String group) implements ResetTarget {}

    /**
     * At the offset that is given for each partition.
     *
     * @param topicIds the first hexadecimal digits of the ids, where the token has them
     */
    record Given(Map<TopicPartition, Long> nextOffsets, Map<String, String> topicIds)
            implements ResetTarget {
        Given(Map<TopicPartition, Long> nextOffsets) {
            this(nextOffsets, Map.of());
        }
    }

    /** Rejects offsets of a topic that has been deleted and created again. */
    default void requireCurrent(Admin admin) throws ExecutionException, InterruptedException {
        if (!(this instanceof Given given)) {
            return;
        }
        for (var topic : given.topicIds().entrySet()) {
            Uuid id = MissingTopic.describe(admin, topic.getKey()).topicId();
            if (!"%016x".formatted(id.getMostSignificantBits()).startsWith(topic.getValue())) {
                throw new CommandFailure(
                        "The position refers to "
                                + topic.getKey()
                                + "@"
                                + topic.getValue()
                                + ", but that topic was deleted and recreated. Use a position in"
                                + " the new topic.");
            }
        }
    }

    String GROUP = "group:";
    String RESUME = "resume:";
    Pattern NUMBER = Pattern.compile("\\d{1,18}");
    Pattern SHIFT = Pattern.compile("[+-]\\d{1,18}");
    Pattern SHORT_DURATION = Pattern.compile("(\\d{1,9})(ms|s|m|h|d)");
    Pattern TOPIC_OF_TOKEN =
            Pattern.compile(
                    "(.+?)(?:@([0-9a-f]{8}))?:(\\d{1,9}=\\d{1,18}(?:,\\d{1,9}=\\d{1,18})*)");

    static ResetTarget parse(String to, long nowMs) {
        String text = to.strip();
        if (text.startsWith(GROUP) && text.length() > GROUP.length()) {
            return new LikeGroup(text.substring(GROUP.length()));
        }
        switch (text.toLowerCase(java.util.Locale.ROOT)) {
            case "earliest", "start", "beginning" -> {
                return new Earliest();
            }
            case "latest", "end" -> {
                return new Latest();
            }
            default -> {}
        }
        if (NUMBER.matcher(text).matches()) {
            return new Offset(Long.parseLong(text));
        }
        if (SHIFT.matcher(text).matches()) {
            return new Shift(Long.parseLong(text));
        }
        if (text.startsWith("@") && NUMBER.matcher(text.substring(1)).matches()) {
            return new Since(Long.parseLong(text.substring(1)));
        }
        if (text.startsWith(RESUME) || text.contains("=")) {
            return token(to, text.startsWith(RESUME) ? text.substring(RESUME.length()) : text);
        }
        return new Since(timeMs(to, text.startsWith("@") ? text.substring(1) : text, nowMs));
    }

    private static long timeMs(String to, String text, long nowMs) {
        try {
            Matcher brief = SHORT_DURATION.matcher(text);
            if (brief.matches()) {
                return Math.max(0, nowMs - Long.parseLong(brief.group(1)) * unitMs(brief.group(2)));
            }
            return text.startsWith("P")
                    ? Math.max(0, nowMs - Duration.parse(text).toMillis())
                    : Instant.parse(text).toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException e) {
            throw notUnderstood(to);
        }
    }

    private static long unitMs(String unit) {
        return switch (unit) {
            case "ms" -> 1;
            case "s" -> 1_000;
            case "m" -> 60_000;
            case "h" -> 3_600_000;
            default -> 86_400_000;
        };
    }

    /** {@code orders:0=43,1=17;payments:0=5}. */
    private static ResetTarget token(String to, String text) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Map<String, String> topicIds = new HashMap<>();
        for (String ofTopic : text.split(";", -1)) {
            Matcher matcher = TOPIC_OF_TOKEN.matcher(ofTopic);
            if (!matcher.matches()) {
                throw notUnderstood(to);
            }
            if (matcher.group(2) != null) {
                topicIds.put(matcher.group(1), matcher.group(2));
            }
            for (String pair : matcher.group(3).split(",", -1)) {
                int equals = pair.indexOf('=');
                int partition = Integer.parseInt(pair.substring(0, equals));
                offsets.put(
                        new TopicPartition(matcher.group(1), partition),
                        Long.parseLong(pair.substring(equals + 1)));
            }
        }
        return new Given(offsets, topicIds);
    }

    private static CommandFailure notUnderstood(String to) {
        return new CommandFailure(
                "'"
                        + to
                        + "' is not a position. Use earliest, latest, an offset, +N or -N"
                        + " relative to the committed offset, @TIME (ISO 8601 or epoch"
                        + " milliseconds), a duration before now such as 10m or PT1H, group:NAME"
                        + " to copy another group's offsets, or a resume token such as"
                        + " orders:0=42.");
    }
}
