package io.taffrail.gateway.link;

import io.taffrail.gateway.link.BrokerProbe.Storage;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.NodeFacts;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.BrokerCompaction;
import io.taffrail.protocol.wire.BrokerCounters;
import io.taffrail.protocol.wire.BrokerCounters.Directory;
import io.taffrail.protocol.wire.BrokerCounters.Follower;
import io.taffrail.protocol.wire.BrokerCounters.Replica;
import io.taffrail.protocol.wire.BrokerCounters.Topic;
import io.taffrail.protocol.wire.PartitionStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Fake brokers whose clock advances one second per request, and whose counters the test sets. */
public final class MemoryBrokers implements BrokerProbe {

    private static final long DISK_BYTES = 1_000L << 20;

    private final MemoryCluster cluster;
    private final Map<String, Topic> topics = new TreeMap<>();
    private final Set<Integer> silent = new HashSet<>();
    private final Map<Integer, Long> stuck = new TreeMap<>();
    private long stopwatchMs;
    private long stamp = 1;

    public MemoryBrokers(MemoryCluster cluster) {
        this.cluster = cluster;
    }

    /** Adds to the counters and the log size of broker 1. */
    public synchronized void count(String topic, long records, long bytes) {
        Topic before = topics.getOrDefault(topic, new Topic(topic, 0, 0, 0, 0));
        topics.put(
                topic,
                new Topic(
                        topic,
                        before.recordsIn() + records,
                        before.bytesIn() + bytes,
                        before.bytesOut() + 2 * bytes,
                        before.sizeBytes() + bytes));
        stamp++;
    }

    /** Makes the broker stop responding. */
    public synchronized void silence(int broker) {
        silent.add(broker);
    }

    /** Stops the broker's replication at the offset. */
    public synchronized void stickAt(int broker, long endOffset) {
        stuck.put(broker, endOffset);
    }

    /** Every replica has the whole log, except on stuck brokers. */
    @Override
    public synchronized CompletableFuture<CallResult<PartitionStatus>> partitionStatus(
            TopicPartition partition) {
        PartitionImage image =
                cluster.image().topic(partition.topic()).partitions().get(partition.partition());
        if (silent.contains(image.leader())) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(ErrorCode.NETWORK_EXCEPTION, "silenced by the test"));
        }
        long end = cluster.endOffset(partition);
        return CompletableFuture.completedFuture(
                CallResult.of(
                        new PartitionStatus(
                                image.leaderEpoch(),
                                end,
                                end,
                                end,
                                image.replicas().stream()
                                        .filter(id -> id != image.leader())
                                        .map(id ->
                                                new PartitionStatus.Follower(
                                                        id,
                                                        Math.min(end, stuck.getOrDefault(id, end))))
                                        .toList())));
    }

    @Override
    public synchronized CompletableFuture<CallResult<BrokerCounters>> counters(
            int brokerId, long knownStamp, @Nullable String topic) {
        if (silent.contains(brokerId)) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(ErrorCode.NETWORK_EXCEPTION, "silenced by the test"));
        }
        boolean hasCounters = brokerId == 1;
        stopwatchMs += 1_000;
        List<Topic> counted = hasCounters ? List.copyOf(topics.values()) : List.of();
        return CompletableFuture.completedFuture(
                CallResult.of(
                        new BrokerCounters(
                                stopwatchMs,
                                stamp,
                                counted.stream().mapToLong(Topic::recordsIn).sum(),
                                counted.stream().mapToLong(Topic::bytesIn).sum(),
                                counted.stream().mapToLong(Topic::bytesOut).sum(),
                                List.of(
                                        new Directory(
                                                "/logs",
                                                DISK_BYTES,
                                                DISK_BYTES / 2,
                                                counted.stream().mapToLong(Topic::sizeBytes).sum(),
                                                false)),
                                knownStamp == stamp ? null : counted,
                                replicas(brokerId, topic))));
    }

    /** Half of the disk is free, and the first partition of each counted topic holds its bytes. */
    @Override
    public synchronized CompletableFuture<CallResult<Storage>> storage(int brokerId) {
        Map<TopicPartition, Long> logBytes = new HashMap<>();
        if (brokerId == 1) {
            topics.forEach(
                    (name, topic) -> logBytes.put(new TopicPartition(name, 0), topic.sizeBytes()));
        }
        return CompletableFuture.completedFuture(
                silent.contains(brokerId)
                        ? CallResult.failure(ErrorCode.NETWORK_EXCEPTION, "silenced by the test")
                        : CallResult.of(new Storage(DISK_BYTES, DISK_BYTES / 2, logBytes)));
    }

    /** A quarter of each log that the broker leads is uncompacted. */
    @Override
    public synchronized CompletableFuture<CallResult<BrokerCompaction>> compaction(
            int brokerId, @Nullable String topic) {
        return CompletableFuture.completedFuture(
                CallResult.of(
                        new BrokerCompaction(
                                1,
                                0,
                                3,
                                0,
                                replicas(brokerId, topic).stream()
                                        .map(replica ->
                                                new BrokerCompaction.Log(
                                                        Objects.requireNonNull(topic),
                                                        replica.partition(),
                                                        true,
                                                        5,
                                                        300,
                                                        100,
                                                        1_000,
                                                        900,
                                                        null))
                                        .toList())));
    }

    /** The settings in this release's catalogue, and a listener that only the broker knows. */
    @Override
    public synchronized CompletableFuture<CallResult<List<BrokerSetting>>> settings(int brokerId) {
        if (silent.contains(brokerId)) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(ErrorCode.NETWORK_EXCEPTION, "silenced by the test"));
        }
        var facts =
                new NodeFacts(
                        brokerId,
                        "broker",
                        null,
                        List.of("KAFKA://127.0.0.1:9092"),
                        List.of("KAFKA://localhost:9092"),
                        List.of("/logs"));
        var configs =
                new EffectiveConfigs(
                        MetadataImage.EMPTY, brokerId, Map.of("num.partitions", "3"), facts);
        return CompletableFuture.completedFuture(
                CallResult.of(
                        BrokerConfigs.all().keys().stream()
                                .map(key ->
                                        new BrokerSetting(
                                                key.name(),
                                                !key.use().isChangeable(),
                                                false,
                                                configs.brokerValue(key.name()).candidates()))
                                .toList()));
    }

    /** The partitions that the broker leads. Every follower lags by two records. */
    private List<Replica> replicas(int brokerId, @Nullable String name) {
        TopicImage topic = name == null ? null : cluster.image().topic(name);
        List<Replica> replicas = new ArrayList<>();
        if (topic != null) {
            for (PartitionImage partition : topic.partitions()) {
                if (partition.leader() == brokerId) {
                    replicas.add(
                            new Replica(
                                    partition.partition(),
                                    true,
                                    0,
                                    7,
                                    700,
                                    partition.replicas().stream()
                                            .filter(id -> id != brokerId)
                                            .map(id -> new Follower(id, 2, 1_500))
                                            .toList()));
                }
            }
        }
        return replicas;
    }
}
