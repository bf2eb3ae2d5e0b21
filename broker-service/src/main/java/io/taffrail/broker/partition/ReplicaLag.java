package io.taffrail.broker.partition;

import org.jspecify.annotations.Nullable;

/**
 * A follower's lag behind its leader's high watermark, as in Kafka's metric of this name. An
 * in-sync follower lags only by the data in flight.
 *
 * @param records the distance to the leader's high watermark
 * @param sinceMs the monotonic time at which it was last caught up
 */
public record ReplicaLag(long records, long sinceMs) {

    /** The lag after another response from the leader. */
    static ReplicaLag after(@Nullable ReplicaLag before, long records, long nowMs) {
        boolean isCaughtUp = records <= 0;
        long sinceMs = before == null || before.records == 0 || isCaughtUp ? nowMs : before.sinceMs;
        return new ReplicaLag(Math.max(0, records), sinceMs);
    }

    /**
     * Seconds since the follower was last caught up; 0 if it is. A follower that cannot reach its
     * leader learns that it is behind only from the ISR.
     */
    public double seconds(long nowMs, boolean isInIsr) {
        return records == 0 && isInIsr ? 0 : Math.max(0, nowMs - sinceMs) / 1000.0;
    }
}
