package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.CompactedLogs;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.dashboard.TopicPageViews.TopicDetail;
import io.taffrail.gateway.lag.Lag;
import io.taffrail.gateway.lag.LogBounds;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.wire.BrokerCounters;
import io.taffrail.protocol.wire.BrokerCounters.Replica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Describes one topic, with three requests to each partition leader, or four for a compacted topic.
 */
final class TopicLookup {

    private final PartitionReader reader;
    private final BrokerProbe probe;
    private final BrokerPolls polls;
    private final int partitionsMax;

    TopicLookup(PartitionReader reader, BrokerProbe probe, BrokerPolls polls, int partitionsMax) {
        this.reader = reader.of(Isolation.COMMITTED);
        this.probe = probe;
        this.polls = polls;
        this.partitionsMax = partitionsMax;
    }

    CompletableFuture<CallResult<TopicDetail>> detail(
            String name, TopicViewBuilder views, @Nullable GroupSnapshot groups, Access access) {
        TopicImage topic = views.tally().image().topic(name);
        if (topic == null) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                            "topic " + name + " does not exist"));
        }
        GroupSnapshot snapshot =
                groups == null
                        ? new GroupSnapshot(Map.of(), List.of(), Map.of(), new Moment(0, 0))
                        : groups;
        Map<String, List<Lag>> readers = snapshot.readersOf(name);
        return bounds(topic)
                .thenCombine(led(topic), Leaders::new)
                // Runs off the connection's thread, because there may be many partitions.
                .thenCombineAsync(
                        CompactedLogs.of(probe, topic, views.configs()),
                        (leaders, compacted) ->
                                CallResult.of(
                                        views.detail(
                                                topic,
                                                number ->
                                                        leaders.bounds.start(
                                                                new TopicPartition(name, number)),
                                                number ->
                                                        leaders.bounds.end(
                                                                new TopicPartition(name, number)),
                                                leaders.led,
                                                compacted,
                                                readers,
                                                snapshot,
                                                polls.held(),
                                                access)));
    }

    /** The leaders' responses for a topic's partitions. */
    private record Leaders(LogBounds bounds, Map<Integer, Replica> led) {}

    private CompletableFuture<LogBounds> bounds(TopicImage topic) {
        boolean isLarge = topic.partitions().size() > partitionsMax;
        return LogBounds.of(
                reader,
                isLarge
                        ? List.of()
                        : topic.partitions().stream()
                                .filter(PartitionImage::hasLeader)
                                .map(each -> new TopicPartition(topic.name(), each.partition()))
                                .toList());
    }

    /** The state of each partition, reported by its leader. */
    private CompletableFuture<Map<Integer, Replica>> led(TopicImage topic) {
        Set<Integer> leaders = new TreeSet<>();
        topic.partitions().stream()
                .filter(PartitionImage::hasLeader)
                .forEach(each -> leaders.add(each.leader()));
        CompletableFuture<Map<Integer, Replica>> all =
                CompletableFuture.completedFuture(new HashMap<>());
        for (int broker : leaders) {
            BrokerSample known = polls.of(broker);
            long stamp = known == null ? BrokerCounters.NO_STAMP : known.counters().stamp();
            all =
                    all.thenCombine(
                            probe.counters(broker, stamp, topic.name()),
                            (found, response) -> {
                                if (response instanceof CallResult.Success<BrokerCounters> given) {
                                    given.value().partitions().stream()
                                            .filter(Replica::isLeader)
                                            .forEach(each -> found.put(each.partition(), each));
                                }
                                return found;
                            });
        }
        return all;
    }
}
