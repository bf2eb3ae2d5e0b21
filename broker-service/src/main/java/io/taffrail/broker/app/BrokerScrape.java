package io.taffrail.broker.app;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.taffrail.broker.BrokerNode;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.metrics.Exposition;
import io.taffrail.metrics.PartitionSeriesLimit;
import io.taffrail.metrics.PartitionSeriesLimit.Detail;
import io.taffrail.metrics.RequestMeters;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the topic and partition metrics when Prometheus scrapes. Nothing is retained, so ten
 * thousand partitions cost nothing between scrapes.
 */
final class BrokerScrape implements MultiCollector {

    private final Supplier<@Nullable BrokerNode> node;
    private final RequestMeters requests;
    private final PartitionSeriesLimit limit;
    private final Clock clock;

    /**
     * @param node supplies null while the broker is not running
     */
    BrokerScrape(
            Supplier<@Nullable BrokerNode> node,
            RequestMeters requests,
            int partitionsMax,
            Clock clock) {
        this.node = node;
        this.requests = requests;
        this.limit = new PartitionSeriesLimit("broker", partitionsMax);
        this.clock = clock;
    }

    @Override
    public MetricSnapshots collect() {
        var exposition = new Exposition();
        BrokerNode running = node.get();
        if (running != null) {
            BrokerReading reading = BrokerReading.of(running, clock.stopwatchMs());
            Detail detail = limit.detail(reading.topics(), reading.partitions().size());
            BrokerSeries.write(exposition, running, reading, detail);
            CompactionSeries.write(exposition, running.compactorActivity(), reading, detail);
            TierSeries.write(exposition, running, detail);
            TransactionSeries.write(exposition, reading, clock.nowMs());
            QueueSeries.write(exposition, running.queues(), detail, clock.nowMs());
            KafkaNames.write(exposition, running, reading, requests, detail);
        }
        return exposition.snapshots();
    }
}
