package io.taffrail.protocol.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A broker's compaction status since it started.
 *
 * @param threads the configured number of cleaner threads; 0 if the broker does not compact
 * @param deadThreads how many of them have died
 * @param runs completed compactions
 * @param failures failed compactions
 * @param logs the logs of the requested topic; without a topic, the logs that currently cannot be
 *     compacted
 */
public record BrokerCompaction(
        int threads, int deadThreads, long runs, long failures, List<Log> logs) {

    /** The value for a broker that does not report its status. */
    public static final BrokerCompaction NONE = new BrokerCompaction(0, 0, 0, 0, List.of());

    /**
     * The compaction progress of one log.
     *
     * @param cleanOffset everything before it has been compacted at least once
     * @param cleanBytes the size of the closed segments that are compacted
     * @param dirtyBytes the size of the closed segments that are not
     * @param compactedMs when the last compaction ended, in epoch milliseconds; -1 for never
     * @param savedBytes the bytes that compaction has removed from this replica
     * @param failure why the log currently cannot be compacted, or null
     */
    public record Log(
            String topic,
            int partition,
            boolean isLeader,
            long cleanOffset,
            long cleanBytes,
            long dirtyBytes,
            long compactedMs,
            long savedBytes,
            @Nullable String failure) {

        /** From 0 to 1. */
        public double dirtyRatio() {
            long all = cleanBytes + dirtyBytes;
            return all == 0 ? 0 : (double) dirtyBytes / all;
        }
    }
}
