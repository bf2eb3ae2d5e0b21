package io.taffrail.gateway.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.api.BrokerHandlers;
import io.taffrail.broker.api.WireIsrProposals;
import io.taffrail.broker.api.WirePeers;
import io.taffrail.broker.api.WireReplicaReports;
import io.taffrail.broker.link.FetchersByLoop;
import io.taffrail.broker.partition.Acks;
import io.taffrail.broker.partition.LastContacts;
import io.taffrail.broker.partition.PartitionCompaction;
import io.taffrail.broker.partition.PartitionPorts;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.PauseDetector;
import io.taffrail.broker.partition.PendingAppend;
import io.taffrail.broker.partition.ProducerTransaction;
import io.taffrail.broker.partition.TopicSchemas;
import io.taffrail.broker.partition.Traffic;
import io.taffrail.broker.queue.Queues;
import io.taffrail.broker.queue.api.WireQueuePorts;
import io.taffrail.broker.recovery.DoubtLedger;
import io.taffrail.broker.recovery.StartCheck;
import io.taffrail.broker.replication.DeposedLeaderRule;
import io.taffrail.broker.replication.ReplicationThrottle;
import io.taffrail.broker.storage.compact.CompactionLimits;
import io.taffrail.broker.storage.compact.LogCompaction;
import io.taffrail.broker.storage.compact.LogCompaction.Next;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.broker.storage.directory.LogSyncs;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.broker.store.LogDirStore;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Creator.Unauthenticated;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.NodeFacts;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.api.TransactionPartitions;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.RequestObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

/**
 * A broker's production partitions, logs, fetchers and handlers on a {@link MemoryDisk}. Its
 * periodic tasks do not run, so it applies no retention and shrinks no ISR.
 */
final class MemoryBroker {
    private static final List<Path> DIRECTORIES = List.of(Path.of("/logs"));
    private static final long NEVER_MS = MemoryController.SESSION_MS;
    private static final CompactionLimits COMPACTION = new CompactionLimits(1 << 16, 0.9, 1 << 16);

    private final int id;
    private final NodeAddress address;
    private final Map<String, String> settings;
    private final MemoryLoops loops;
    private final MemoryNetwork network;
    private final List<Loop> partitionLoops;
    private final Loop linkLoop;
    private final NodeClient client;
    private final ControllerLink link;
    private final Partitions partitions;
    private volatile long skewMs;

    private final Clock clock =
            new Clock() {
                @Override
                public long nowMs() {
                    return loops.nowMs() + skewMs;
                }

                @Override
                public long nanoTime() {
                    return loops.nanoTime();
                }
            };

    /** Returns once the broker is registered and unfenced. */
    MemoryBroker(int id, Map<String, String> settings, MemoryLoops loops, MemoryNetwork network) {
        this.id = id;
        this.address = new NodeAddress("localhost", id == 1 ? 9092 : 19_000 + id);
        this.settings = settings;
        this.loops = loops;
        this.network = network;
        this.partitionLoops = List.of(loops.newLoop());
        this.linkLoop = loops.newLoop();
        this.client = network.newClient(() -> "broker-" + id);
        this.link = new ControllerLink(MemoryController.linkOf(id, address), client, linkLoop);
        this.partitions = loops.join(link.discover().thenApplyAsync(_ -> open(), linkLoop));
        loops.join(link.ready().thenRunAsync(partitions::caughtUp, linkLoop));
    }

    private Partitions open() {
        LogDirStore logs = openLogs();
        var peers = new WirePeers(client, id, link::nodeEpoch, link::image, SharedPool.unlimited());
        var throttle = new ReplicationThrottle(id, clock);
        var fetchers = new FetchersByLoop(partitionLoops, peers::leaderSource, throttle);
        var local = new Partitions(ports(logs, fetchers, peers), partitionLoops, this::configs);
        link.listen(image -> {
            fetchers.follow(image);
            local.follow(image);
        });
        Queues queues =
                WireQueuePorts.start(
                        id,
                        local,
                        client,
                        link,
                        this::configs,
                        () -> AccessRules.NONE,
                        Unauthenticated.ANONYMOUS,
                        SharedPool.unlimited(),
                        clock);
        network.listen(
                address,
                new ApiRouter()
                        .add(
                                BrokerHandlers.all(
                                        id,
                                        local,
                                        queues,
                                        logs,
                                        throttle,
                                        link,
                                        this::configs,
                                        () -> AccessRules.NONE,
                                        () -> null,
                                        new TransactionPartitions(client, link::image),
                                        RequestObserver.NONE,
                                        SharedPool.unlimited(),
                                        clock,
                                        new Random(id))));
        link.register(logs.directoryIds());
        return local;
    }

    private LogDirStore openLogs() {
        var disk = new MemoryDisk(clock);
        try {
            var check = StartCheck.run(disk, DIRECTORIES, id, link.image(), Set.of());
            var dirs =
                    LogDirs.open(
                            disk,
                            DIRECTORIES,
                            id,
                            link.image().clusterId(),
                            UUID::randomUUID,
                            failed -> {
                                throw new AssertionError(
                                        "the log directory failed", failed.failure());
                            },
                            new Journal.Size(3, 16 << 10, 8 << 10),
                            VolumeLimits.none());
            return new LogDirStore(
                    dirs,
                    DoubtLedger.begin(dirs, check, UUID.randomUUID()),
                    _ -> new ImmediateSyncs());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private PartitionPorts ports(LogDirStore logs, FetchersByLoop fetchers, WirePeers peers) {
        return new PartitionPorts(
                id,
                clock,
                logs,
                new WireIsrProposals(link, id, linkLoop),
                new WireReplicaReports(link, id, linkLoop),
                fetchers,
                peers,
                new PauseDetector(clock, NEVER_MS),
                new LastContacts(new DeposedLeaderRule(NEVER_MS, NEVER_MS), NEVER_MS),
                broker -> link.image().node(broker) instanceof NodeImage node && node.isActive(),
                link::nodeEpoch,
                link::refresh,
                () -> NEVER_MS,
                new Traffic(),
                DiskObserver.NONE,
                TopicSchemas.NONE);
    }

    private EffectiveConfigs configs(MetadataImage image) {
        List<String> listeners = List.of("KAFKA://" + address);
        return new EffectiveConfigs(
                image,
                id,
                settings,
                new NodeFacts(id, "broker", null, listeners, listeners, List.of("/logs")));
    }

    /** Appends a transactional batch without verifying it with a coordinator. */
    void appendUnverified(TopicPartition key, long producerId, ByteBuffer batch) {
        var result = new CompletableFuture<AppendResult>();
        partitions
                .find(key.topic(), key.partition())
                .append(
                        new PendingAppend(
                                new AppendRequest(batch, AppendOrigin.CLIENT),
                                Acks.ALL,
                                clock.nanoTime() + NEVER_MS * 1_000_000,
                                () -> {},
                                result::complete,
                                null,
                                new Unverified(producerId, (short) 0)));
        assertThat(loops.join(result)).isInstanceOf(AppendResult.Appended.class);
    }

    /**
     * Rolls the active segment and compacts the log. The topic's {@code max.compaction.lag.ms} must
     * be 1.
     */
    void compact(TopicPartition key) {
        skewMs += 2;
        partitions.tidy(Long.MAX_VALUE);
        loops.settle();
        PartitionCompaction partition = partitions.find(key.topic(), key.partition()).compacting();
        LogCompaction compaction = loops.join(partition.begin(COMPACTION));
        if (compaction == null) {
            return;
        }
        for (Next next = step(compaction); next != Next.END; next = step(compaction)) {
            if (next == Next.REPLACE) {
                assertThat(loops.join(partition.replace(compaction))).isTrue();
            }
        }
        loops.join(partition.end(compaction));
        onLoop(() -> {
            compaction.close();
            return null;
        });
    }

    private Next step(LogCompaction compaction) {
        return onLoop(compaction::step);
    }

    private <T> T onLoop(Callable<T> work) {
        var task = new FutureTask<>(work);
        loops.join(CompletableFuture.runAsync(task, linkLoop));
        return task.resultNow();
    }

    /**
     * Ends the broker as a killed process ends: its connections close, and the controller fences
     * it.
     */
    void kill() {
        linkLoop.close();
        partitionLoops.forEach(Loop::close);
        network.unlisten(address);
        client.close();
    }

    private record Unverified(long producerId, short producerEpoch) implements ProducerTransaction {
        @Override
        public CompletableFuture<Optional<Rejection>> confirm() {
            return CompletableFuture.completedFuture(Optional.empty());
        }

        @Override
        public Rejection toClient(Rejection rejection) {
            return rejection;
        }
    }

    private static final class ImmediateSyncs implements LogSyncs {
        @Override
        public void request(PartitionLog log, Loop loop, Runnable onSynced) {
            SyncTask task = log.beginSync();
            if (task == null) {
                return;
            }
            try {
                task.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            loop.execute(() -> {
                log.completeSync(task);
                onSynced.run();
            });
        }

        @Override
        public void close() {}
    }
}
