package io.taffrail.metrics;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits metric cardinality: decides whether a scrape has series per partition, per topic, or only
 * totals. Without a limit, scraping a cluster with many partitions is expensive and overloads
 * Prometheus. Logs one warning each time the limit starts to apply.
 */
public final class PartitionBound {

    /**
     * The partition label of series that aggregate a whole topic. No real partition has this label.
     */
    public static final String ALL = "all";

    private static final Logger LOG = LoggerFactory.getLogger(PartitionBound.class);

    private final String whose;
    private final int partitionsMax;
    private boolean hasWarned;

    /**
     * @param whose the service name, for the log
     * @param partitionsMax the maximum number of partitions, or of topics, that get their own
     * series
     */
    public PartitionBound(String whose, int partitionsMax) {
        this.whose = whose;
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
        boolean isCut = detail != Detail.PARTITIONS;
        if (isCut && !hasWarned) {
            LOG.warn(
                    "the {} has {} partitions of {} topics, more than taffrail.metrics.partitions-max {}: its"
                            + " metrics are {}; increase the limit for more detail",
                    whose,
                    partitions,
                    topics,
                    partitionsMax,
                    detail == Detail.TOPICS ? "aggregated by topic" : "totals only");
        }
        hasWarned = isCut;
        return detail;
    }
}
