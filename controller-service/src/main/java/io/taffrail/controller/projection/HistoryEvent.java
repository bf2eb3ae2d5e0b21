package io.taffrail.controller.projection;

import org.jspecify.annotations.Nullable;

/**
 * A history event: who changed what and when, with the state before and after.
 *
 * @param id combines the log index and the event's position in its entry, and increases over time
 * @param topic the affected topic, or null
 * @param nodeId the affected node, or null; for a leader change, the new leader, or the previous
 *     one if there is none
 * @param beforeJson null if the resource did not exist before
 * @param afterJson null if the resource no longer exists
 */
public record HistoryEvent(
        long id,
        long logIndex,
        long timeMs,
        String kind,
        String resourceType,
        String resourceName,
        @Nullable String topic,
        @Nullable Integer nodeId,
        String principal,
        @Nullable String reason,
        @Nullable String beforeJson,
        @Nullable String afterJson) {

    /** Enough bits for more events than any command can produce. */
    private static final int NUMBER_BITS = 20;

    /** A placeholder for missing events. */
    static HistoryEvent gap(long id, long timeMs, String clusterId, String reason) {
        return new HistoryEvent(
                id,
                id >>> NUMBER_BITS,
                timeMs,
                "HISTORY_GAP",
                "CLUSTER",
                clusterId,
                null,
                null,
                "Controller",
                reason,
                null,
                null);
    }

    static long id(long logIndex, int number) {
        return (logIndex << NUMBER_BITS) | number;
    }
}
