package io.taffrail.service;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties of metrics, under {@code taffrail.metrics}.
 *
 * @param partitionsMax the maximum number of partitions on a node that get their own series. Above
 *     it, series are aggregated by topic, and with more topics than that only totals remain; 2000
 *     partitions produce about 2 MB per scrape
 */
@ConfigurationProperties("taffrail.metrics")
public record ScrapeProperties(@DefaultValue("2000") int partitionsMax) {

    public ScrapeProperties {
        if (partitionsMax < 0) {
            throw new IllegalArgumentException(
                    "taffrail.metrics.partitions-max "
                            + partitionsMax
                            + " is negative: use 0 for totals only");
        }
    }
}
