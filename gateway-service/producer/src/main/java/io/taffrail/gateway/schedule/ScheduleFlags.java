package io.taffrail.gateway.schedule;

import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.kernel.config.ScheduleConfigs;
import io.taffrail.kernel.config.ScheduleConfigs.Flag;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reports in a schedule's settings whether it is full, late or failing, because every broker and
 * gateway needs to know that.
 */
final class ScheduleFlags {

    /** A problem is reported once it has lasted this long, so that an election causes no change. */
    private static final long PROBLEM_MS = 10_000;

    private static final long LOADING_MS = 60_000;
    private static final long RETRY_MS = 1_000;

    /** A full schedule reopens when it is this fraction below its limit. */
    private static final int REOPEN_DIVISOR = 100;

    private final SchedulePorts ports;
    private final String topic;
    private final Map<Flag, Long> sinceMs = new EnumMap<>(Flag.class);
    private final Map<Flag, Boolean> known = new EnumMap<>(Flag.class);
    private long nextChangeMs = Long.MIN_VALUE;

    ScheduleFlags(SchedulePorts ports, String topic) {
        this.ports = ports;
        this.topic = topic;
    }

    /**
     * @param hasRoom whether the index can take the records that are still on their way
     */
    void onCount(int pending, boolean hasRoom) {
        int limit = ports.topics().pendingRecordsMax(topic);
        boolean wasFull = known.getOrDefault(Flag.FULL, false);
        known.put(
                Flag.FULL,
                !hasRoom || pending >= (wasFull ? limit - limit / REOPEN_DIVISOR : limit));
        publish();
    }

    void onStatus(ScheduleStatus status) {
        if (status.isLoaded()) {
            observe(Flag.LATE, status.overdue() > 0, PROBLEM_MS);
            observe(Flag.FAILED, status.failed() > 0, PROBLEM_MS);
        } else {
            observe(Flag.LATE, true, LOADING_MS);
        }
        publish();
    }

    /** Until a problem is confirmed, the report of the previous owner stays. */
    private void observe(Flag flag, boolean isPresent, long confirmedAfterMs) {
        long nowMs = ports.clock().stopwatchMs();
        if (!isPresent) {
            sinceMs.remove(flag);
            known.put(flag, false);
        } else if (nowMs - sinceMs.computeIfAbsent(flag, _ -> nowMs) >= confirmedAfterMs) {
            known.put(flag, true);
        }
    }

    private void publish() {
        MetadataImage image = ports.topics().image();
        Set<Flag> stored = ScheduleConfigs.flags(image, topic);
        Set<Flag> wanted = EnumSet.allOf(Flag.class);
        wanted.removeIf(flag -> !known.getOrDefault(flag, stored.contains(flag)));
        long nowMs = ports.clock().stopwatchMs();
        if (!wanted.equals(stored)
                && nowMs >= nextChangeMs
                && ReleaseRules.writeRejection(image, topic) == null) {
            nextChangeMs = nowMs + RETRY_MS;
            // A failure leaves the difference, so a later call repeats the change.
            var _ =
                    ports.admin()
                            .alterConfigs(
                                    ConfigResource.topic(ScheduleTopics.of(topic)),
                                    List.of(
                                            new ClusterAdmin.ConfigChange(
                                                    ScheduleConfigs.STATE,
                                                    ScheduleConfigs.stateOf(wanted))));
        }
    }
}
