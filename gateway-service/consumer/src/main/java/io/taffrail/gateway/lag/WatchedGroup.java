package io.taffrail.gateway.lag;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One group as its watchers see it.
 *
 * @param state Kafka's state name
 * @param isComplete false if the lags omit an unavailable partition
 * @param nowMs the time of the measurement, in epoch milliseconds
 */
public record WatchedGroup(
        String group, String state, int members, List<Lag> lags, boolean isComplete, long nowMs) {

    /** Without the topics that the caller may not describe. */
    public WatchedGroup visibleTo(Access access) {
        List<Lag> visible =
                lags.stream()
                        .filter(lag ->
                                access.allows(
                                        Operation.DESCRIBE,
                                        ResourceKind.TOPIC,
                                        lag.partition().topic()))
                        .toList();
        return new WatchedGroup(group, state, members, visible, isComplete, nowMs);
    }

    public long records() {
        return lags.stream().mapToLong(Lag::records).sum();
    }

    public @Nullable Double seconds() {
        return Lag.longest(lags, isComplete, nowMs);
    }
}
