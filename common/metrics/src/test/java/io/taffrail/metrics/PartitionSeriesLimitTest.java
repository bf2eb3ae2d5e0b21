package io.taffrail.metrics;

import static io.taffrail.metrics.PartitionSeriesLimit.Detail.PARTITIONS;
import static io.taffrail.metrics.PartitionSeriesLimit.Detail.SUMS;
import static io.taffrail.metrics.PartitionSeriesLimit.Detail.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class PartitionSeriesLimitTest {

    private final PartitionSeriesLimit bound = new PartitionSeriesLimit("broker", 10);

    @Test
    void theDetailDecreasesAsPartitionsIncrease() {
        assertThat(bound.detail(10, 10)).isEqualTo(PARTITIONS);
        assertThat(bound.detail(10, 11)).isEqualTo(TOPICS);
        assertThat(bound.detail(11, 11)).isEqualTo(SUMS);
    }

    @Test
    void exceedingTheLimitIsLoggedOnceEachTime() {
        var lines = new ListAppender<ILoggingEvent>();
        var logger = (Logger) LoggerFactory.getLogger(PartitionSeriesLimit.class);
        lines.start();
        logger.addAppender(lines);
        try {
            bound.detail(1, 11);
            bound.detail(1, 12);
            bound.detail(1, 9);
            bound.detail(20, 20);
        } finally {
            logger.detachAppender(lines);
        }
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(
                        "the broker has 11 partitions of 1 topics, more than taffrail.metrics.partitions-max 10: its"
                                + " metrics are aggregated by topic; increase the limit for more detail",
                        "the broker has 20 partitions of 20 topics, more than taffrail.metrics.partitions-max 10:"
                                + " its metrics are totals only; increase the limit for more detail");
    }
}
