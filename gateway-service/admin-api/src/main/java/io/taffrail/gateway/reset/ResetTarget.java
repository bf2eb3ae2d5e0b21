package io.taffrail.gateway.reset;

import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The target of an offset reset, in one word. The command line shares no code with the gateway and
 * reads the same words in {@code io.taffrail.cli.ResetTarget}.
 */
public sealed interface ResetTarget {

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

    /** At the offset that is given for each partition. */
    record Given(ResumeToken token) implements ResetTarget {
        public Given(Map<TopicPartition, Long> nextOffsets) {
            this(new ResumeToken(nextOffsets));
        }

        public Map<TopicPartition, Long> nextOffsets() {
            return token.nextOffsets();
        }
    }

    /**
     * @throws IllegalArgumentException when it has offsets of a topic that was recreated since
     */
    default ResetTarget in(MetadataImage image) {
        if (this instanceof Given(ResumeToken token)) {
            for (String topic : token.topicIds().keySet()) {
                Rejected objection = token.objection(topic, image);
                if (objection != null) {
                    throw new IllegalArgumentException(objection.message());
                }
            }
        }
        return this;
    }

    String GROUP = "group:";
    Pattern NUMBER = Pattern.compile("\\d{1,18}");
    Pattern SHIFT = Pattern.compile("[+-]\\d{1,18}");

    /**
     * Reads {@code earliest}, {@code latest} (or {@code start}, {@code end}), an offset, {@code +N}
     * or {@code -N}, {@code @} with a time, a duration back from now such as {@code 10m} or {@code
     * PT10M}, {@code group:NAME}, or a resume token with or without {@code resume:}.
     *
     * @throws IllegalArgumentException naming what can be given
     */
    static ResetTarget parse(String to, long nowMs) {
        String text = to.strip();
        if (text.startsWith(GROUP) && text.length() > GROUP.length()) {
            return new LikeGroup(text.substring(GROUP.length()));
        }
        if (text.toLowerCase(Locale.ROOT).equals("start")) {
            return new Earliest();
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
        return of(to, position(to, text.startsWith("@") ? text.substring(1) : text, nowMs));
    }

    private static StartPosition position(String to, String text, long nowMs) {
        try {
            return StartPosition.parse(text, nowMs);
        } catch (IllegalArgumentException e) {
            throw notUnderstood(to);
        }
    }

    private static ResetTarget of(String to, StartPosition position) {
        return switch (position) {
            case StartPosition.Earliest _ -> new Earliest();
            case StartPosition.Latest _ -> new Latest();
            case StartPosition.Since since -> new Since(since.timestampMs());
            case StartPosition.At at -> new Given(at.token());
            case StartPosition.Last _, StartPosition.Table _ -> throw notUnderstood(to);
        };
    }

    private static IllegalArgumentException notUnderstood(String to) {
        return new IllegalArgumentException(
                "'"
                        + to
                        + "' is not a position. Use earliest, latest, an offset, +N or -N"
                        + " relative to the committed offset, @TIME (ISO 8601 or epoch"
                        + " milliseconds), a duration before now such as 10m or PT1H, group:NAME"
                        + " to copy another group's offsets, or a resume token such as"
                        + " orders:0=42.");
    }
}
