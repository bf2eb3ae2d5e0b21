package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.BrokerCompaction;
import io.taffrail.protocol.wire.BrokerCompaction.Log;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** The compaction progress of a topic's logs, as reported by the partition leaders. */
public final class CompactedLogs {

    private CompactedLogs() {}

    /**
     * Returns the progress by partition, omitting those whose leader does not report it. Sends no
     * request if the topic is not compacted.
     */
    public static CompletableFuture<Map<Integer, Log>> of(
            BrokerProbe probe, TopicImage topic, EffectiveConfigs configs) {
        CompletableFuture<Map<Integer, Log>> all =
                CompletableFuture.completedFuture(new TreeMap<>());
        if (!configs.topicList(topic.name(), TopicConfigs.CLEANUP_POLICY).contains("compact")) {
            return all;
        }
        Set<Integer> leaders = new TreeSet<>();
        topic.partitions().stream()
                .filter(PartitionImage::hasLeader)
                .forEach(partition -> leaders.add(partition.leader()));
        for (int broker : leaders) {
            all =
                    all.thenCombine(
                            probe.compaction(broker, topic.name()),
                            (found, response) -> {
                                if (response
                                        instanceof CallResult.Success<BrokerCompaction> given) {
                                    given.value().logs().stream()
                                            .filter(Log::isLeader)
                                            .forEach(log -> found.put(log.partition(), log));
                                }
                                return found;
                            });
        }
        return all;
    }
}
