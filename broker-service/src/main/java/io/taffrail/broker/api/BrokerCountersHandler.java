package io.taffrail.broker.api;

import io.taffrail.broker.partition.LogStore.DirectoryUse;
import io.taffrail.broker.partition.LogStore.LogSize;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.TopicTraffic;
import io.taffrail.broker.partition.Traffic;
import io.taffrail.broker.replication.LeaderState.FollowerLag;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.BrokerCounters;
import io.taffrail.protocol.wire.BrokerCounters.Directory;
import io.taffrail.protocol.wire.BrokerCounters.Follower;
import io.taffrail.protocol.wire.BrokerCounters.Replica;
import io.taffrail.protocol.wire.BrokerCounters.Topic;
import io.taffrail.protocol.wire.BrokerCountersRequest;
import io.taffrail.protocol.wire.BrokerCountersResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles BrokerCounters v0, a Taffrail extension that provides the broker statistics that gateways
 * display. Reads counters and published views, and opens no log. Topics are included only if
 * something has changed since the stamp in the request, and only changed topics are measured again.
 */
final class BrokerCountersHandler implements ApiHandler {

    private static final long DISKS_AGE_NS = 5_000_000_000L;

    private final Partitions partitions;
    private final Supplier<CompletableFuture<List<DirectoryUse>>> directories;
    private final Clock clock;
    private final long startedMs;
    private volatile @Nullable Disks disks;

    // Guarded by this. The size of each topic's logs that this broker leads.
    private final Map<String, Long> sizes = new HashMap<>();
    private long sizesVersion;

    private record Disks(CompletableFuture<List<Directory>> directories, long queriedNs) {}

    /**
     * @param directories supplies the usage of the log directories
     */
    BrokerCountersHandler(
            Partitions partitions,
            Supplier<CompletableFuture<List<DirectoryUse>>> directories,
            Clock clock) {
        this.partitions = partitions;
        this.directories = directories;
        this.clock = clock;
        this.startedMs = clock.nowMs();
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.BROKER_COUNTERS);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(BrokerCountersRequest.class);
        disks().thenCombine(
                        replicas(request.topic()),
                        (directories, replicas) ->
                                count(request.knownStamp(), directories, replicas))
                .thenAccept(counters -> exchange.respond(new BrokerCountersResponse(counters)));
    }

    /** Cached, because disk usage changes slowly and each query lists all logs of a directory. */
    private CompletableFuture<List<Directory>> disks() {
        Disks known = disks;
        long nowNs = clock.nanoTime();
        if (known == null || nowNs - known.queriedNs >= DISKS_AGE_NS) {
            known =
                    new Disks(
                            directories
                                    .get()
                                    .handle((uses, _) ->
                                            uses == null
                                                    ? List.of()
                                                    : uses.stream()
                                                            .map(BrokerCountersHandler::directory)
                                                            .toList()),
                            nowNs);
            disks = known;
        }
        return known.directories;
    }

    private static Directory directory(DirectoryUse use) {
        return new Directory(
                use.path(),
                use.totalBytes(),
                use.usableBytes(),
                use.logs().stream().mapToLong(LogSize::sizeBytes).sum(),
                use.isOffline());
    }

    private synchronized BrokerCounters count(
            long knownStamp, List<Directory> directories, List<Replica> replicas) {
        TopicTraffic sum = partitions.traffic().all();
        long records = sum.recordsIn();
        long bytesIn = sum.bytesIn();
        long bytesOut = sum.bytesOut();
        refreshSizes();
        long stamp = startedMs * 31 + sizesVersion;
        stamp = ((stamp * 31 + records) * 31 + bytesIn) * 31 + bytesOut;
        stamp = stamp == BrokerCounters.NO_STAMP ? 1 : stamp;
        return new BrokerCounters(
                clock.stopwatchMs(),
                stamp,
                records,
                bytesIn,
                bytesOut,
                directories,
                stamp == knownStamp ? null : topics(),
                replicas);
    }

    private List<Topic> topics() {
        Map<String, TopicTraffic> traffic = partitions.traffic().topics();
        sizes.keySet().retainAll(traffic.keySet());
        Set<String> names = new HashSet<>(sizes.keySet());
        traffic.forEach((name, of) -> {
            if (of.recordsIn() > 0 || of.bytesOut() > 0) {
                names.add(name);
            }
        });
        List<Topic> topics = new ArrayList<>(names.size());
        for (String name : names) {
            TopicTraffic of = traffic.get(name);
            topics.add(
                    new Topic(
                            name,
                            of == null ? 0 : of.recordsIn(),
                            of == null ? 0 : of.bytesIn(),
                            of == null ? 0 : of.bytesOut(),
                            sizes.getOrDefault(name, 0L)));
        }
        return topics;
    }

    private void refreshSizes() {
        Traffic.Changes changes = partitions.traffic().changesSince(sizesVersion);
        sizesVersion = changes.version();
        for (String topic : changes.topics()) {
            sizes.remove(topic);
            for (Partition partition : partitions.of(topic)) {
                PartitionView view = partition.view();
                if (view == null ? partitions.leads(partition.id()) : view.isLeader()) {
                    sizes.merge(topic, partition.sizeBytes(), Long::sum);
                }
            }
        }
    }

    private CompletableFuture<List<Replica>> replicas(@Nullable String topic) {
        CompletableFuture<List<Replica>> all = CompletableFuture.completedFuture(new ArrayList<>());
        if (topic == null) {
            return all;
        }
        for (Partition partition : partitions.of(topic)) {
            if (partition.view() instanceof PartitionView view) {
                all =
                        all.thenCombine(
                                partition.followerLags(),
                                (replicas, lags) -> {
                                    replicas.add(replica(partition, view, lags));
                                    return replicas;
                                });
            }
        }
        return all;
    }

    private static Replica replica(
            Partition partition, PartitionView view, Map<Integer, FollowerLag> lags) {
        List<Follower> followers = new ArrayList<>();
        lags.forEach((id, lag) -> followers.add(new Follower(id, lag.records(), lag.ms())));
        return new Replica(
                partition.id().partition(),
                view.isLeader(),
                view.startOffset(),
                view.highWatermark(),
                view.log().sizeInBytes(),
                followers);
    }
}
