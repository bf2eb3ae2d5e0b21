package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.TopicPartition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Where a reader stops, as specified in {@code to}: before a time, before the offsets of a resume
 * token, or at the current end of the log.
 */
public sealed interface StopPosition {

    /** Before the next record that is written. */
    record End() implements StopPosition {}

    /** Before the first record with this or a later timestamp. */
    record Before(StartPosition.Since time) implements StopPosition {}

    /** Before the given offsets; partitions that are not listed are read to their end. */
    record At(ResumeToken token) implements StopPosition {
        public At(Map<TopicPartition, Long> offsets) {
            this(new ResumeToken(offsets));
        }
    }

    /**
     * Parses a time in the forms of {@link StartPosition}, a resume token, or {@code latest}.
     *
     * @throws IllegalArgumentException with a message that lists the valid forms
     */
    static StopPosition parse(String text, long nowMs) {
        return switch (StartPosition.parseOrNull(text, nowMs)) {
            case StartPosition.Latest _ -> new End();
            case StartPosition.Since since -> new Before(since);
            case StartPosition.At at -> new At(at.token());
            case null, default ->
                    throw new IllegalArgumentException(
                            "invalid to '"
                                    + text
                                    + "': use a time such as 2026-11-20T10:00:00Z or in ms since the epoch, a duration such as 10m"
                                    + " for ten minutes ago, a resume token, or latest");
        };
    }

    /** The exclusive end offsets, none of which is beyond the log end. */
    default CallResult<Map<TopicPartition, Long>> resolve(
            Subscriptions subscriptions, List<TopicPartition> partitions, Isolation isolation) {
        CallResult<Map<TopicPartition, Long>> ends =
                subscriptions.positions(partitions, new StartPosition.Latest(), isolation);
        if (!(ends instanceof CallResult.Success<Map<TopicPartition, Long>>(var latest))) {
            return ends;
        }
        return switch (this) {
            case End _ -> ends;
            case At at ->
                    subscriptions
                            .current(at.token(), partitions)
                            .map(token -> earlier(latest, token.nextOffsets()));
            case Before before ->
                    subscriptions
                            .positions(partitions, before.time(), isolation)
                            .map(offsets -> earlier(latest, offsets));
        };
    }

    private static Map<TopicPartition, Long> earlier(
            Map<TopicPartition, Long> ends, Map<TopicPartition, Long> offsets) {
        Map<TopicPartition, Long> earlier = new LinkedHashMap<>();
        ends.forEach((partition, end) ->
                earlier.put(partition, Math.min(end, offsets.getOrDefault(partition, end))));
        return earlier;
    }
}
