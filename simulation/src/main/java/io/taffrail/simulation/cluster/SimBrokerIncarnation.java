package io.taffrail.simulation.cluster;

import io.taffrail.broker.link.FetchersByLoop;
import io.taffrail.broker.partition.Acks;
import io.taffrail.broker.partition.CoalescedWork;
import io.taffrail.broker.partition.LastContacts;
import io.taffrail.broker.partition.LogDirStore;
import io.taffrail.broker.partition.LogWork;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionPorts;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.PauseDetector;
import io.taffrail.broker.partition.PendingAppend;
import io.taffrail.broker.partition.TopicSchemas;
import io.taffrail.broker.partition.Traffic;
import io.taffrail.broker.recovery.DoubtLedger;
import io.taffrail.broker.recovery.StartCheck;
import io.taffrail.broker.replication.DeposedLeaderRule;
import io.taffrail.broker.replication.ReplicationThrottle;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.volume.OpenFiles;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.simulation.disk.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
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
    private final SimLink link;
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
    private boolean hasCaughtUp;
    private boolean hasFailedToStart;
    private final List<Runnable> background = new ArrayList<>();

    /**
     * @param syncNsMax the maximum duration of a disk sync
     */
    SimBrokerIncarnation(
            SimWorld world,
            int id,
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
        this.link = new SimLink(world, id, process, incarnationId);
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

    public SimLink link() {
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

    void start() {
        link.discover(this::open);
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
            process.kill();
            return;
        }
        var replicas =
                new FetchersByLoop(
                        List.copyOf(partitionLoops),
                        (leader, _) -> new SimLeaderSource(world, this, id, leader),
                        new ReplicationThrottle(id, clock));
        var following =
                new Partitions(ports(logs, replicas), List.copyOf(partitionLoops), this::configs);

        store = logs;
        fetchers = replicas;
        partitions = following;
        link.listen(image -> {
            replicas.follow(image);
            following.follow(image);
            if (link.nodeEpoch() >= 0 && image.appliedIndex() >= link.nodeEpoch()) {
                onCaughtUp(following);
            }
        });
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

    private PartitionPorts ports(LogDirStore logs, FetchersByLoop replicas) {
        return new PartitionPorts(
                id,
                clock,
                logs,
                new SimIsrProposals(link, id, process),
                link::report,
                replicas,
                new SimPeerRecords(world, id, process),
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

    private void onCaughtUp(Partitions following) {
        if (!hasCaughtUp) {
            hasCaughtUp = true;
            following.caughtUp();
            // After a crash, logs are recovered immediately.
            following.all().forEach(Partition::open);
        }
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

    /** Handles a produce request for one partition. */
    void produce(
            int partition,
            ByteBuffer batches,
            boolean requiresAllReplicas,
            long timeoutMs,
            Consumer<AppendResult> response) {
        Partitions local = partitions;
        Partition found = local == null ? null : local.find(ClusterChecker.TOPIC, partition);
        if (local == null || found == null) {
            var absent =
                    local == null
                            ? ErrorCode.NOT_LEADER_OR_FOLLOWER
                            : local.notFoundError(ClusterChecker.TOPIC, partition);
            response.accept(new AppendResult.Rejected(new Rejection(absent, "not here")));
            return;
        }
        found.append(
                new PendingAppend(
                        new AppendRequest(batches, AppendOrigin.CLIENT),
                        requiresAllReplicas ? Acks.ALL : Acks.LEADER,
                        clock.nanoTime() + timeoutMs * 1_000_000,
                        () -> {},
                        response));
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
                        process.kill();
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
                                process.kill();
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
