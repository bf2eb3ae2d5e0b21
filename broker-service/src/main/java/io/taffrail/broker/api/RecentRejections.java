package io.taffrail.broker.api;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.RejectedWrites;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The writes that this broker has recently rejected for reasons that need an operator, by topic and
 * reason. Producer errors, and errors that producers resolve themselves such as a leader change,
 * are not recorded. Thread-safe.
 */
final class RecentRejections {

    /**
     * After this long without a rejection, either writes succeed again or producers have stopped.
     */
    private static final long QUIET_MS = 30_000;

    private static final int KINDS_MAX = 1_000;

    private final Clock clock;
    private final Map<Kind, Period> periods = new ConcurrentHashMap<>();

    private record Kind(String topic, ErrorCode reason) {}

    /** {@code sinceMs} is a wall-clock time, and {@code lastMs} a monotonic one. */
    private record Period(long count, long sinceMs, long lastMs, String message) {

        boolean isOver(long nowMs) {
            return nowMs - lastMs > QUIET_MS;
        }
    }

    RecentRejections(Clock clock) {
        this.clock = clock;
    }

    void record(String topic, Rejection rejection) {
        if (!needsAnOperator(rejection.reason())) {
            return;
        }
        var kind = new Kind(topic, rejection.reason());
        if (periods.size() >= KINDS_MAX && !periods.containsKey(kind)) {
            return;
        }
        long nowMs = clock.stopwatchMs();
        periods.compute(
                kind,
                (_, known) ->
                        known == null || known.isOver(nowMs)
                                ? new Period(1, clock.nowMs(), nowMs, rejection.message())
                                : new Period(
                                        known.count + 1,
                                        known.sinceMs,
                                        nowMs,
                                        rejection.message()));
    }

    private static boolean needsAnOperator(ErrorCode reason) {
        return switch (reason) {
            case KAFKA_STORAGE_ERROR, NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND -> true;
            default -> false;
        };
    }

    /** Sorted by topic and reason. */
    List<RejectedWrites> current() {
        long nowMs = clock.stopwatchMs();
        periods.values().removeIf(period -> period.isOver(nowMs));
        return periods.entrySet().stream()
                .map(entry ->
                        new RejectedWrites(
                                entry.getKey().topic(),
                                entry.getKey().reason().name(),
                                entry.getValue().count(),
                                entry.getValue().sinceMs(),
                                entry.getValue().message()))
                .sorted(
                        Comparator.comparing(RejectedWrites::topic)
                                .thenComparing(RejectedWrites::reason))
                .toList();
    }
}
