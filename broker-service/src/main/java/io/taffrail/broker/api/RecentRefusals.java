package io.taffrail.broker.api;

import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.RefusedWrites;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The writes that this broker has recently rejected for reasons that need an operator, by topic and
 * reason. Producer errors, and errors that producers resolve themselves such as a leader change,
 * are not recorded. Thread-safe.
 */
final class RecentRefusals {

    /**
     * After this long without a rejection, either writes succeed again or producers have stopped.
     */
    private static final long QUIET_MS = 30_000;

    private static final int KINDS_MAX = 1_000;

    private final Clock clock;
    private final Map<Kind, Period> periods = new ConcurrentHashMap<>();

    private record Kind(String topic, ErrorCode reason) {}

    private record Period(long count, long sinceMs, long lastMs, String message) {

        boolean isOver(long nowMs) {
            return nowMs - lastMs > QUIET_MS;
        }
    }

    RecentRefusals(Clock clock) {
        this.clock = clock;
    }

    void note(String topic, Rejected refusal) {
        if (!needsAnOperator(refusal.reason())) {
            return;
        }
        var kind = new Kind(topic, refusal.reason());
        if (periods.size() >= KINDS_MAX && !periods.containsKey(kind)) {
            return;
        }
        long nowMs = clock.nowMs();
        periods.compute(
                kind,
                (_, known) ->
                        known == null || known.isOver(nowMs)
                                ? new Period(1, nowMs, nowMs, refusal.message())
                                : new Period(
                                        known.count + 1, known.sinceMs, nowMs, refusal.message()));
    }

    private static boolean needsAnOperator(ErrorCode reason) {
        return switch (reason) {
            case KAFKA_STORAGE_ERROR, NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND -> true;
            default -> false;
        };
    }

    /** Sorted by topic and reason. */
    List<RefusedWrites> now() {
        long nowMs = clock.nowMs();
        periods.values().removeIf(period -> period.isOver(nowMs));
        return periods.entrySet().stream()
                .map(entry ->
                        new RefusedWrites(
                                entry.getKey().topic(),
                                entry.getKey().reason().name(),
                                entry.getValue().count(),
                                entry.getValue().sinceMs(),
                                entry.getValue().message()))
                .sorted(
                        Comparator.comparing(RefusedWrites::topic)
                                .thenComparing(RefusedWrites::reason))
                .toList();
    }
}
