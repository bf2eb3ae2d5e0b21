package io.taffrail.protocol.wire;

import java.util.List;

/**
 * A broker's JVM and requests, for the dashboard. Totals count from the start of the process.
 *
 * @param logs empty unless they were requested
 */
public record BrokerStats(Jvm jvm, List<Requests> requests, List<Log> logs) {

    /**
     * @param cpuMs -1 if the platform does not report it
     */
    public record Jvm(
            long uptimeMs,
            long heapUsedBytes,
            long heapMaxBytes,
            long gcMs,
            long cpuMs,
            int threads) {}

    /**
     * The completed requests of one API.
     *
     * @param recentMaxUs of the slowest request in about the last two minutes
     */
    public record Requests(String api, long count, long totalUs, long recentMaxUs) {}

    /** The size of a replica on this broker. */
    public record Log(String topic, int partition, long sizeBytes) {}
}
