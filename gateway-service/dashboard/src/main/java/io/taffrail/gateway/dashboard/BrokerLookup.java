package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.dashboard.BrokerViews.BrokerDetail;
import io.taffrail.gateway.dashboard.BrokerViews.HostedReplica;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.BrokerStats;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Describes one broker. Its replicas come from the metadata, so they are listed while it is down.
 */
final class BrokerLookup {

    private static final long SIZES_AGE_MS = 5_000;

    private final BrokerProbe probe;
    private final BrokerPolls polls;
    private final Clock clock;
    private final Map<Integer, Sizes> sizes = new ConcurrentHashMap<>();

    private record Sizes(CompletableFuture<Map<TopicPartition, Long>> bytes, long atMs) {}

    BrokerLookup(BrokerProbe probe, BrokerPolls polls, Clock clock) {
        this.probe = probe;
        this.polls = polls;
        this.clock = clock;
    }

    CompletableFuture<CallResult<BrokerDetail>> detail(
            Channel.Broker channel, MetadataImage image, Access access) {
        NodeImage node = image.node(channel.id());
        if (node == null || node.role() != NodeRole.BROKER) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.RESOURCE_NOT_FOUND,
                            "broker " + channel.id() + " is not registered"));
        }
        return sizes(channel.id())
                .thenApplyAsync(known -> CallResult.of(detail(channel, image, access, known)));
    }

    private BrokerDetail detail(
            Channel.Broker channel,
            MetadataImage image,
            Access access,
            Map<TopicPartition, Long> known) {
        Stream<HostedReplica> hosted =
                image.topics().stream()
                        .filter(topic -> ViewPermissions.mayDescribeTopic(access, topic.name()))
                        .flatMap(topic -> replicas(topic, channel.id(), known));
        Comparator<HostedReplica> order =
                switch (channel.sort()) {
                    case NAME ->
                            Comparator.comparing(HostedReplica::topic)
                                    .thenComparingInt(HostedReplica::partition);
                    case SIZE ->
                            Comparator.comparing(
                                    HostedReplica::sizeBytes,
                                    Comparator.nullsFirst(Comparator.naturalOrder()));
                };
        ViewPaging.Slice<HostedReplica> page =
                ViewPaging.of(
                        hosted,
                        HostedReplica::topic,
                        channel.q(),
                        order,
                        channel.isDescending(),
                        channel.offset(),
                        channel.limit());
        StatsWindow stats = polls.stats(channel.id());
        Integer cores = polls.cores(channel.id());
        return new BrokerDetail(
                page.total(),
                page.items(),
                stats == null ? null : stats.jvm(),
                stats == null ? null : stats.requests(),
                stats == null || cores == null
                        ? null
                        : BrokerViews.BrokerMachine.of(cores, stats.jvm().heapMaxBytes()));
    }

    /** Empty while the broker does not respond. */
    private CompletableFuture<Map<TopicPartition, Long>> sizes(int id) {
        long nowMs = clock.stopwatchMs();
        sizes.values().removeIf(each -> nowMs - each.atMs() > SIZES_AGE_MS);

        return sizes.computeIfAbsent(id, _ -> new Sizes(requestSizes(id), nowMs)).bytes();
    }

    private CompletableFuture<Map<TopicPartition, Long>> requestSizes(int id) {
        return probe.stats(id, true)
                .handleAsync((response, _) -> {
                    Map<TopicPartition, Long> bytes = new HashMap<>();
                    if (response instanceof CallResult.Success<BrokerStats>(var stats)) {
                        for (var log : stats.logs()) {
                            bytes.put(
                                    new TopicPartition(log.topic(), log.partition()),
                                    log.sizeBytes());
                        }
                    }
                    return bytes;
                });
    }

    private static Stream<HostedReplica> replicas(
            TopicImage topic, int broker, Map<TopicPartition, Long> sizes) {
        return topic.partitions().stream()
                .filter(each -> each.hasReplica(broker))
                .map(each ->
                        new HostedReplica(
                                topic.name(),
                                each.partition(),
                                each.hasLeader() ? each.leader() : null,
                                each.replicas(),
                                each.isr(),
                                sizes.get(new TopicPartition(topic.name(), each.partition()))));
    }
}
