package io.taffrail.gateway.dashboard;

import io.taffrail.kernel.runtime.Moment;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when each problem began, by its key. For a problem that predates this gateway, the
 * cluster's history may have the time.
 */
final class ProblemTimes {

    /** Problems found within this time after startup may predate the gateway. */
    private static final long LEARNING_MS = 10_000;

    private static final long UNKNOWN = -1;

    private final Map<String, Long> since = new ConcurrentHashMap<>();
    private volatile @Nullable Moment began;

    /** Records the current problems. Called on each tick. */
    void update(Collection<String> keys, Moment now) {
        Moment first = Objects.requireNonNullElse(began, now);
        began = first;
        since.keySet().retainAll(new HashSet<>(keys));
        boolean isLearning = now.msSince(first) < LEARNING_MS;
        keys.forEach(key -> since.putIfAbsent(key, isLearning ? UNKNOWN : now.wallMs()));
    }

    /** Whether a problem predates this gateway and has no known start time. */
    boolean hasOlder() {
        return since.containsValue(UNKNOWN);
    }

    /** Sets a start time from the cluster's history, unless it is already known. */
    void learn(String key, long sinceMs) {
        since.replace(key, UNKNOWN, sinceMs);
    }

    @Nullable Long sinceMs(String key) {
        Long known = since.get(key);
        return known == null || known == UNKNOWN ? null : known;
    }
}
