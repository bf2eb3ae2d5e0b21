package io.taffrail.gateway.schedule;

import org.jspecify.annotations.Nullable;

/**
 * The state of a schedule at its owner.
 *
 * @param isLoaded false while the counts are unknown
 * @param pending all records, including those that are overdue or have failed
 * @param overdue those that have not failed, and are {@link #OVERDUE_MS} past their time
 * @param lateMs how long ago the earliest record that has not failed was due; 0 if none is
 * @param problem why no records are delivered, or null
 */
public record ScheduleStatus(
        String topic,
        boolean isLoaded,
        long pending,
        long overdue,
        long failed,
        long lateMs,
        @Nullable String problem) {

    public static final long OVERDUE_MS = 10_000;

    public static ScheduleStatus empty(String topic) {
        return new ScheduleStatus(topic, true, 0, 0, 0, 0, null);
    }

    public static ScheduleStatus unknown(String topic, String why) {
        return new ScheduleStatus(topic, false, 0, 0, 0, 0, why);
    }
}
