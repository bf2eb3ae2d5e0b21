package io.taffrail.simulation.cluster;

import io.taffrail.broker.api.BrokerHandlers;
import io.taffrail.broker.api.WireIsrProposals;
import io.taffrail.broker.api.WirePeers;
import io.taffrail.broker.api.WireReplicaReports;
import io.taffrail.broker.link.FetchersByLoop;
import io.taffrail.broker.partition.CoalescedWork;
import io.taffrail.broker.partition.LastContacts;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionPorts;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.PauseDetector;
import io.taffrail.broker.partition.TopicSchemas;
import io.taffrail.broker.partition.Traffic;
import io.taffrail.broker.queue.Queues;
import io.taffrail.broker.queue.api.WireQueuePorts;
import io.taffrail.broker.recovery.DoubtLedger;
import io.taffrail.broker.recovery.StartCheck;
import io.taffrail.broker.replication.DeposedLeaderRule;
import io.taffrail.broker.replication.ReplicationThrottle;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.volume.OpenFiles;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.broker.store.LogDirStore;
import io.taffrail.broker.store.LogWork;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Creator.Unauthenticated;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.protocol.api.TransactionPartitions;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.simulation.disk.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a broker process: the production partitions, fetchers and logs, assembled as in the
 * real broker.
 */
public final class SimBrokerIncarnation {

    private static final Logger LOG = LoggerFactory.getLogger(SimBrokerIncarnation.class);
    static final Path DIRECTORY = Path.of("/data");

    /** Small enough to wrap around within a run. */
    private static final Journal.Size JOURNAL = new Journal.Size(3, 16 << 10, 8 << 10);

    private static final int MAILBOX_LIMIT = 100_000;
    private static final int OPEN_FILES_MAX = 4;
    private static final long BACKGROUND_NS_MAX = 20_000_000;
    private static final long BEAT_MS = 100;
    private static final long SESSION_MS = 2_000;
    private static final long SILENCE_MAX_MS = 1_000;
    private static final long LAG_MAX_MS = 1_000;
    private static final long MAINTENANCE_MS = 2_000;
    private static final long PRODUCER_EXPIRATION_MS = 24L * 60 * 60 * 1000;

    private final SimWorld world;
    private final int id;
    private final Map<String, String> properties;
    private final SimDisk disk;
    private final SimProcess process;
    private final SimClock clock;
    private final NodeAddress address;
    private final SimTransport sockets;
    private final NodeClient client;
    private final ControllerLink link;
    private final UUID incarnationId;
    private final SimLoop linkLoop;
    private final CoalescedWork<Boolean> metadataRefresh = new CoalescedWork<>();
    private final List<SimLoop> partitionLoops;
    private final PauseDetector pauseDetector;
    private final LastContacts contacts =
            new LastContacts(new DeposedLeaderRule(SESSION_MS, SILENCE_MAX_MS), BEAT_MS);
    private long syncNsMax;

    private @Nullable LogDirStore store;
    private @Nullable Partitions partitions;
    private @Nullable FetchersByLoop fetchers;
    private @Nullable Queues queues;
    private boolean hasFailedToStart;
    private final List<Runnable> background = new ArrayList<>();

    /**
     * @param syncNsMax the maximum duration of a disk sync
     */
    SimBrokerIncarnation(
            SimWorld world,
            int id,
            NodeAddress address,
            SimDisk disk,
            SimClock clock,
            long syncNsMax,
            Map<String, String> properties) {
        this.properties = properties;
        this.world = world;
        this.id = id;
        this.disk = disk;
        this.clock = clock;
        this.syncNsMax = syncNsMax;
        this.process = new SimProcess(world.scheduler());
        this.linkLoop = loop();
        this.partitionLoops = List.of(loop(), loop());
        this.pauseDetector = new PauseDetector(clock, SILENCE_MAX_MS);
        this.incarnationId = newId();
        this.address = address;
        this.sockets = new SimTransport(world.network(), id, process, () -> "broker-" + id);
        this.client = sockets.newClient();
        this.link =
                new ControllerLink(
                        world.controllers().linkOf(id, incarnationId, address), client, linkLoop);
    }

    private SimLoop loop() {
        return new SimLoop(process, MAILBOX_LIMIT);
    }

    private UUID newId() {
        return new UUID(world.random().nextLong(), world.random().nextLong());
    }

    public int id() {
        return id;
    }

    public SimProcess process() {
        return process;
    }

    public ControllerLink link() {
        return link;
    }

    /** The broker's partitions, or null until its logs are open. */
    public @Nullable Partitions partitions() {
        return partitions;
    }

    /** Sets the maximum duration of a disk sync, which ends a slow-disk fault. */
    void limitSyncDuration(long nanosMax) {
        syncNsMax = nanosMax;
    }

    /** Null until the logs are open. */
    @Nullable Queues queues() {
        return queues;
    }

    /**
     * @param onRejected called if the controllers reject this process for good
     */
    void start(Runnable onRejected) {
        link.discover().thenRun(() -> linkLoop.execute(this::open));
        link.ready()
                .whenComplete((_, failure) ->
                        linkLoop.execute(failure == null ? this::onCaughtUp : onRejected));
    }

    /** Ends the process. Unlike after a power loss, its peers see their connections close. */
    void exit() {
        sockets.close();
        process.kill();
    }

    private void open() {
        LogDirStore logs;
        try {
            List<Path> paths = List.of(DIRECTORY);
            var check = StartCheck.run(disk, paths, id, link.image(), Set.of());
            var dirs =
                    LogDirs.open(
                            disk,
                            paths,
                            id,
                            link.image().clusterId(),
                            this::newId,
                            this::onDirectoryOffline,
                            JOURNAL,
                            new VolumeLimits(
                                    0, 0, new OpenFiles(OPEN_FILES_MAX), this::inBackground));
            logs =
                    new LogDirStore(
                            dirs,
                            DoubtLedger.begin(dirs, check, incarnationId),
                            directory ->
                                    new SimSyncs(
                                            directory, process, world.random(), () -> syncNsMax),
                            SharedPool.unlimited(),
                            new LogWork(
                                    this::inBackground,
                                    this::inBackground,
                                    () -> List.copyOf(background).forEach(this::runBackground)));
        } catch (IOException e) {
            LOG.info("broker {} cannot start: {}", id, e.getMessage());
            hasFailedToStart = true;
            exit();
            return;
        }
        var peers = new WirePeers(client, id, link::nodeEpoch, link::image, SharedPool.unlimited());
        var throttle = new ReplicationThrottle(id, clock);
        var replicas =
                new FetchersByLoop(List.copyOf(partitionLoops), peers::leaderSource, throttle);
        var following =
                new Partitions(
                        ports(logs, replicas, peers), List.copyOf(partitionLoops), this::configs);
        store = logs;
        fetchers = replicas;
        partitions = following;
        link.listen(image -> {
            replicas.follow(image);
            following.follow(image);
        });
        listen(following, logs, throttle);
        link.fenceWhile(following::leadsOfflinePartition);
        link.whenUnfenced(contacts::onConfirmed);
        linkLoop.execute(() -> checkLiveness(following));
        checkIsrsLater(following);
        maintainLater(following, logs);
        if (world.isCompacted()) {
            new SimCompactor(following, process, world.checker(), new Random(id)).begin();
        }
        link.declare(properties);
        link.register(logs.directoryIds());
    }

    private void listen(Partitions local, LogDirStore logs, ReplicationThrottle throttle) {
        queues =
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
        sockets.serve(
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
                        world.random()),
                link::image);
        sockets.listen(address);
    }

    boolean hasFailedToStart() {
        return hasFailedToStart;
    }

    private void inBackground(Runnable job) {
        background.add(job);
        process.after(1 + world.random().nextLong(BACKGROUND_NS_MAX), () -> runBackground(job));
    }

    private void runBackground(Runnable job) {
        if (background.remove(job)) {
            job.run();
        }
    }

    private void onDirectoryOffline(LogDirectory failed) {
        if (!disk.hasFailed()) {
            world.scheduler()
                    .fail(
                            new Violation(
                                    "broker %d takes a healthy directory offline: %s",
                                    id, String.valueOf(failed.failure())));
        }
        Partitions local = partitions;
        if (local != null) {
            world.checker().mark(CoveredPath.DISK_FAILED);
            local.goOffline(LogDirStore.partitionsOf(failed), "the disk failed");
        }
    }

    private PartitionPorts ports(LogDirStore logs, FetchersByLoop replicas, WirePeers peers) {
        return new PartitionPorts(
                id,
                clock,
                logs,
                new WireIsrProposals(link, id, linkLoop),
                new WireReplicaReports(link, id, linkLoop),
                replicas,
                peers,
                pauseDetector,
                contacts,
                this::isActive,
                link::nodeEpoch,
                () -> metadataRefresh.join(link::refresh),
                () -> LAG_MAX_MS,
                new Traffic(),
                DiskObserver.NONE,
                TopicSchemas.NONE);
    }

    private EffectiveConfigs configs(MetadataImage image) {
        return new EffectiveConfigs(image, id, properties);
    }

    private boolean isActive(int brokerId) {
        NodeImage node = link.image().node(brokerId);
        return node != null && node.isActive();
    }

    private void onCaughtUp() {
        Partitions local = Objects.requireNonNull(partitions);
        local.caughtUp();
        // After a crash, logs are recovered immediately.
        local.all().forEach(Partition::open);
    }

    private void checkLiveness(Partitions following) {
        if (contacts.tick()) {
            following.checkDoubts();
        }
        if (following.all().stream().anyMatch(SimBrokerIncarnation::isIsolated)) {
            world.checker().mark(CoveredPath.LEADER_ISOLATED);
        }
        if (pauseDetector.tick()) {
            int asOf = pauseDetector.pauseCount();
            world.checker().mark(CoveredPath.BROKER_DOUBTED_ITSELF);
            link.refresh()
                    .thenAccept(known -> {
                        if (known) {
                            pauseDetector.confirm(List.copyOf(partitionLoops), asOf);
                        }
                    });
        }
        linkLoop.schedule(BEAT_MS, () -> checkLiveness(following));
    }

    private static boolean isIsolated(Partition partition) {
        PartitionView view = partition.view();
        return view != null && view.isIsolated();
    }

    private void checkIsrsLater(Partitions following) {
        linkLoop.schedule(
                LAG_MAX_MS / 2,
                () -> {
                    following.checkIsrs();
                    checkIsrsLater(following);
                });
    }

    private void maintainLater(Partitions following, LogDirStore logs) {
        linkLoop.schedule(
                MAINTENANCE_MS,
                () -> {
                    following.maintain(PRODUCER_EXPIRATION_MS);
                    logs.checkpoint(following::highWatermark);
                    logs.eraseDeleted();
                    maintainLater(following, logs);
                });
    }

    /**
     * Performs a controlled shutdown: moves leadership to other brokers, closes all logs and exits.
     */
    void stop(Runnable onStopped) {
        (store == null || store.prepareShutdown()
                        ? link.leave()
                        : CompletableFuture.<Void>completedFuture(null))
                .thenRun(() -> {
                    link.close();
                    LogDirStore logs = store;
                    Partitions local = partitions;

                    if (logs == null || local == null || fetchers == null) {
                        exit();
                        onStopped.run();
                        return;
                    }
                    fetchers.close();
                    logs.stopSyncing();
                    var highWatermarks = new HashMap<PartitionName, Long>();
                    local.all()
                            .forEach(each ->
                                    highWatermarks.put(
                                            each.id().name(),
                                            local.highWatermark(each.id().name())));
                    local.close()
                            .thenRun(() -> {
                                closeDirectory(logs, highWatermarks);
                                exit();
                                onStopped.run();
                            });
                });
    }

    private void closeDirectory(LogDirStore logs, Map<PartitionName, Long> highWatermarks) {
        try {
            logs.close(name -> highWatermarks.getOrDefault(name, -1L));
        } catch (IOException e) {
            // The next start recovers the logs.
            LOG.info("not closed cleanly: {}", e.toString());
        }
    }
}
