package io.taffrail.protocol.wire;

import java.util.List;

/**
 * What has used a broker's disks since it started.
 *
 * @param stopwatchMs the broker's monotonic time
 * @param cores available to its process
 */
public record DiskActivitiesResponse(long stopwatchMs, List<Activity> activities, int cores)
        implements FieldMessage {
    /** The totals of all disks. */
    public record Activity(String name, long steps, long bytes, long waitUs) {
        public Activity plus(Activity other) {
            return new Activity(
                    name, steps + other.steps, bytes + other.bytes, waitUs + other.waitUs);
        }
    }
}
