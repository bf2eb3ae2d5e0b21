package io.taffrail.gateway.unread;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.lag.Lag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells a group's backlog from records that are being processed, which a short retention or an old
 * timestamp makes look just as urgent.
 */
final class Standing {
    /** Longer than the default commit interval of Kafka's consumers. */
    static final long STOPPED_MS = 8_000;

    /** Longer than the default commit interval of Kafka Streams. */
    static final long RUNNING_MS = 35_000;

    /** The partition's end at some time. */
    private record Mark(long endOffset, long timeMs) {}

    /** Two marks, so that the warning of a group that stays behind continues when it passes one. */
    private record Marks(Mark older, Mark newer) {}

    private final Map<TopicPartition, Marks> marks = new HashMap<>();

    void observe(List<Lag> lags, long stopwatchMs) {
        Map<TopicPartition, Marks> before = new HashMap<>(marks);
        marks.clear();
        for (Lag lag : lags) {
            if (lag.committed() != null && lag.records() > 0) {
                marks.put(
                        lag.partition(),
                        next(
                                before.get(lag.partition()),
                                lag.nextOffset(),
                                new Mark(lag.endOffset(), stopwatchMs)));
            }
        }
    }

    private static Marks next(@Nullable Marks known, long nextOffset, Mark now) {
        if (known == null || nextOffset >= known.newer.endOffset) {
            return new Marks(now, now);
        }
        return nextOffset >= known.older.endOffset || now.timeMs - known.newer.timeMs >= RUNNING_MS
                ? new Marks(known.newer, now)
                : known;
    }

    /** Whether one record has been unfinished for that long. */
    boolean hasLasted(Lag lag, long durationMs, long stopwatchMs) {
        return marks.get(lag.partition()) instanceof Marks known
                && stopwatchMs - known.older.timeMs >= durationMs;
    }
}
