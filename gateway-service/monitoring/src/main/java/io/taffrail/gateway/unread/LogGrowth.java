package io.taffrail.gateway.unread;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.lag.Lag;
import io.taffrail.gateway.unread.RiskRules.Growth;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.BrokerCounters;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Estimates the record sizes and write rates of the topics that have a size limit and a backlog.
 */
final class LogGrowth {
    private static final int QUERIES_PER_ROUND = 50;
    private static final long SAMPLE_MS = 4_000;
    private static final long UNUSED_MS = 600_000;

    private record Sample(long endOffset, long timeMs, Growth growth) {}

    private record Query(String topic, int broker) {}

    private final UnreadSources sources;
    private final Map<TopicPartition, Sample> samples = new HashMap<>();
    private final SequencedSet<Query> wanted = new LinkedHashSet<>();

    LogGrowth(UnreadSources sources) {
        this.sources = sources;
    }

    /** Empty until {@link #refresh} has measured the partition. */
    Optional<Growth> of(Lag lag) {
        TopicPartition partition = lag.partition();
        if (sources.metadata().image().partition(partition.topic(), partition.partition())
                        instanceof PartitionImage known
                && known.hasLeader()) {
            wanted.add(new Query(partition.topic(), known.leader()));
        }
        return Optional.ofNullable(samples.get(partition)).map(Sample::growth);
    }

    void refresh(MetadataImage image) {
        long nowMs = sources.clock().stopwatchMs();
        samples.values().removeIf(each -> nowMs - each.timeMs > UNUSED_MS);
        // With its stamp, a broker omits the counters of all its other topics.
        Map<Integer, Long> stamps = new HashMap<>();
        for (int i = 0; i < QUERIES_PER_ROUND && !wanted.isEmpty(); i++) {
            Query query = wanted.removeFirst();
            if (!(sources.brokers()
                            .counters(
                                    query.broker,
                                    stamps.getOrDefault(query.broker, BrokerCounters.NO_STAMP),
                                    query.topic)
                            .join()
                    instanceof CallResult.Success<BrokerCounters>(var counters))) {
                return;
            }
            stamps.put(query.broker, counters.stamp());
            if (image.topic(query.topic) instanceof TopicImage topic) {
                counters.partitions().stream()
                        .filter(BrokerCounters.Replica::isLeader)
                        .forEach(log ->
                                add(topic, log, image.tier(topic.id(), log.partition()), nowMs));
            }
        }
    }

    private void add(TopicImage topic, BrokerCounters.Replica log, TierImage tier, long nowMs) {
        var partition = new TopicPartition(topic.name(), log.partition());
        Sample last = samples.get(partition);
        if (last != null && nowMs - last.timeMs < SAMPLE_MS) {
            return;
        }
        double bytes =
                tier.isEmpty()
                        ? (double) log.sizeBytes()
                                / Math.max(1, log.highWatermark() - log.startOffset())
                        : (double) tier.sizeBytes()
                                / Math.max(1, tier.endOffset() - tier.startOffset());
        double rate =
                last == null
                        ? 0
                        : (double) Math.max(0, log.highWatermark() - last.endOffset)
                                / (nowMs - last.timeMs);
        samples.put(partition, new Sample(log.highWatermark(), nowMs, new Growth(bytes, rate)));
    }
}
