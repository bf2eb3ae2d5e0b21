package io.taffrail.gateway.dashboard;

import io.taffrail.kernel.runtime.ThreadCounts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** JSON views of one broker. */
public final class BrokerViews {

    private BrokerViews() {}

    /**
     * @param total how many of the broker's replicas match, on all pages
     * @param jvm null while the broker does not report it
     * @param requests the APIs used in the last minute, the busiest first; null when not measured
     * @param machine null while the broker does not report it
     */
    public record BrokerDetail(
            int total,
            List<HostedReplica> items,
            @Nullable BrokerJvm jvm,
            @Nullable List<RequestTimes> requests,
            @Nullable BrokerMachine machine) {}

    /**
     * @param threads how many of each kind its cores and heap allow
     * @param wantedHeapGb the heap that would allow more; null if the heap is no limit
     */
    public record BrokerMachine(int cores, int threads, @Nullable Integer wantedHeapGb) {
        static BrokerMachine of(int cores, long heapBytes) {
            var counts = new ThreadCounts(cores, heapBytes);
            return new BrokerMachine(
                    cores,
                    counts.partitionLoops(),
                    counts.isLimitedByHeap()
                            ? Integer.valueOf(counts.wantedHeapGigabytes())
                            : null);
        }
    }

    /**
     * @param leader null for an offline partition
     * @param sizeBytes on this broker; null while it does not report it
     */
    public record HostedReplica(
            String topic,
            int partition,
            @Nullable Integer leader,
            List<Integer> replicas,
            List<Integer> isr,
            @Nullable Long sizeBytes) {}

    /**
     * @param cpuPercent the percentage of one CPU used in the last minute; null if not measured
     * @param gcPercent the percentage of the last minute spent on garbage collection; null if not
     *     measured
     */
    public record BrokerJvm(
            long uptimeMs,
            long heapUsedBytes,
            long heapMaxBytes,
            int threads,
            @Nullable Double cpuPercent,
            @Nullable Double gcPercent) {}

    /**
     * The time from a request's last byte to its response, including waiting.
     *
     * @param maxMs the maximum over about the last two minutes
     */
    public record RequestTimes(String api, double perS, double meanMs, double maxMs) {}
}
