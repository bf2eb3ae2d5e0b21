package io.taffrail.metrics;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits metric cardinality: decides whether a scrape has series per partition, per topic, or only
 * totals. Without a limit, scraping a cluster with many partitions is expensive and overloads
 * Prometheus. Logs one warning each time the limit starts to apply.
 */
public final class PartitionSeriesLimit {

    /**
     * The partition label of series that aggregate a whole topic. No real partition has this label.
     */
    public static final String ALL = "all";

    private static final Logger LOG = LoggerFactory.getLogger(PartitionSeriesLimit.class);

    private final String service;
    private final int partitionsMax;
    private boolean hasWarned;

    /**
     * @param service the service name, for the log
     * @param partitionsMax the maximum number of partitions, or of topics, that get their own
     *     series
     */
    public PartitionSeriesLimit(String service, int partitionsMax) {
        this.service = service;
        this.partitionsMax = partitionsMax;
    }

    /** The granularity of a scrape. */
    public enum Detail {
        PARTITIONS,
        TOPICS,
        SUMS
    }

    /** Call once per scrape, from any thread. */
    public synchronized Detail detail(int topics, int partitions) {
        Detail detail =
                partitions <= partitionsMax
                        ? Detail.PARTITIONS
                        : topics <= partitionsMax ? Detail.TOPICS : Detail.SUMS;
        boolean isLimited = detail != Detail.PARTITIONS;
        if (isLimited && !hasWarned) {
            LOG.warn(
                    "the {} has {} partitions of {} topics, more than taffrail.metrics.partitions-max {}: its"
                            + " metrics are {}; increase the limit for more detail",
                    service,
                    partitions,
                    topics,
                    partitionsMax,
                    detail == Detail.TOPICS ? "aggregated by topic" : "totals only");
        }
        hasWarned = isLimited;
        return detail;
    }
}
