package io.taffrail.broker;

import io.taffrail.broker.BrokerEnvironment.KafkaListeners;
import io.taffrail.broker.api.BrokerHandlers;
import io.taffrail.broker.api.WireHoldSources;
import io.taffrail.broker.api.WireIsrProposals;
import io.taffrail.broker.api.WirePeers;
import io.taffrail.broker.api.WireReplicaReports;
import io.taffrail.broker.api.WireSchemaLog;
import io.taffrail.broker.compactor.CompactionRunner;
import io.taffrail.broker.compactor.CompactorSettings;
import io.taffrail.broker.erasure.ErasureWatch;
import io.taffrail.broker.expiry.ExpiryLedger;
import io.taffrail.broker.expiry.LedgerFile;
import io.taffrail.broker.hold.TopicHolds;
import io.taffrail.broker.link.FetchersByLoop;
import io.taffrail.broker.logdirs.HungDisks;
import io.taffrail.broker.logdirs.LogDirStore;
import io.taffrail.broker.partition.CoalescedWork;
import io.taffrail.broker.partition.IsrChanges;
import io.taffrail.broker.partition.LastContacts;
import io.taffrail.broker.partition.LogStore;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionPorts;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.PauseDetector;
import io.taffrail.broker.partition.PeerRecords;
import io.taffrail.broker.partition.Traffic;
import io.taffrail.broker.queue.Queues;
import io.taffrail.broker.queue.api.WireQueuePorts;
import io.taffrail.broker.replication.ReplicationThrottle;
import io.taffrail.broker.schema.RegistryReader;
import io.taffrail.broker.schema.SchemaChecks;
import io.taffrail.broker.storage.compact.CompactorActivity;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.scheduler.DiskScheduler;
import io.taffrail.broker.tier.TierPorts;
import io.taffrail.broker.tier.Tiering;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.NodeAccess;
import io.taffrail.kernel.disk.DiskProbe;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.SettingsWarnings;
import io.taffrail.protocol.access.ApiAuthorizer;
import io.taffrail.protocol.access.AuditTrail;
import io.taffrail.protocol.access.AuditedHandler;
import io.taffrail.protocol.access.ClientQuotas;
import io.taffrail.protocol.access.QuotaEnforcer;
import io.taffrail.protocol.api.IsolationCheck;
import io.taffrail.protocol.api.TransactionPartitions;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.legacy.LegacyVersions;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.link.LinkConfig;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.ApiVersionsHandler;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.SharedListener;
import io.taffrail.protocol.wire.ChangeApiKeyResponse;
import io.taffrail.protocol.wire.ChangeErasuresRequest;
import io.taffrail.protocol.wire.ChangeTiersRequest;
import io.taffrail.protocol.wire.ChangeTiersResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assembles a broker: the controller link, the log directories, the partitions that follow the
 * metadata image, and the listeners. A node and a simulation differ only in their {@link
 * BrokerEnvironment}.
 */
public final class BrokerNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerNode.class);
    private static final long HEARTBEAT_MS = 500;
    private static final long RETRY_MS = 100;
    private static final long CHANGE_TIMEOUT_MS = 5_000;

    private final BrokerConfig config;
    private final BrokerEnvironment environment;
    private final Clock clock;
    private final RequestObserver observer;
    private final DiskObserver disk;
    private final SharedListener listener;
    private final BrokerLoops loops;
    private final PauseDetector pauseDetector;
    private final LastContacts contacts;
    private final ReplicationThrottle throttle;
    private final Traffic traffic = new Traffic();
    private final ExpiryLedger expired;
    private final IsrChanges isrChanges;
    private final CoalescedWork<Boolean> metadataRefreshes = new CoalescedWork<>();
    private final NodeSecurity security;
    private final NodeClient client;
    private final ControllerLink link;
    private final NodeAccess access;
    private final UUID incarnationId;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();

    private @Nullable LogDirStore store;
    private @Nullable Partitions partitions;
    private @Nullable FetchersByLoop fetchers;
    private volatile CompactionRunner compactor = CompactionRunner.NONE;
    private volatile @Nullable Queues queues;
    private volatile @Nullable Tiering tiering;
    private @Nullable KafkaListeners listeners;
    private volatile List<Endpoint> endpoints = List.of();
    private volatile PeriodicTasks.Settings settings;

    private boolean isClosed;

    /**
     * @param disk receives append and sync latencies, and failures
     * @param listener the listener shared with the other roles of this process
     * @param security the protections that this node declares to the cluster
     */
    public BrokerNode(
            BrokerConfig config,
            BrokerEnvironment environment,
            RequestObserver observer,
            DiskObserver disk,
            SharedListener listener,
            NodeSecurity security) {
        this.config = config;
        this.listener = listener;
        this.environment = environment;
        this.clock = environment.clock();
        this.incarnationId = environment.newId();
        this.expired = new ExpiryLedger(incarnationId);
        this.observer = observer;
        this.disk = disk;
        this.access = new NodeAccess(config.properties());
        this.isrChanges = new IsrChanges(config.nodeId());
        this.settings = PeriodicTasks.Settings.of(configs(MetadataImage.EMPTY));
        this.loops = BrokerLoops.start(config.loops(), environment);
        this.pauseDetector = new PauseDetector(clock);
        this.contacts =
                new LastContacts(
                        LeadershipTimeouts.deposedLeader(MetadataImage.EMPTY),
                        PeriodicTasks.TICK_MS);
        this.throttle = new ReplicationThrottle(config.nodeId(), clock);
        this.security = security;
        this.client = environment.newClient(this::image);
        this.link =
                new ControllerLink(
                        new LinkConfig(
                                config.controllers(),
                                config.nodeId(),
                                incarnationId,
                                () -> endpoints,
                                config.rack(),
                                HEARTBEAT_MS,
                                RETRY_MS),
                        client,
                        loops.link());
    }

    /**
     * Starts the broker. {@link #ready} completes when it serves requests, or fails with the reason
     * why it cannot.
     */
    public void start() {
        SettingsWarnings.of(config.properties()).forEach(LOG::warn);
        loops.link().execute(this::join);
    }

    /** Every step runs on the link's loop. */
    private void join() {
        var _ =
                link.discover(security)
                        .thenRun(this::open)
                        .thenCompose(_ -> link.ready())
                        .thenRun(this::onCaughtUp)
                        .whenComplete((_, failure) -> {
                            if (failure == null) {
                                ready.complete(null);
                            } else {
                                ready.completeExceptionally(failure);
                            }
                        });
    }

    public CompletableFuture<Void> ready() {
        return ready;
    }

    private synchronized void open() {
        if (isClosed) {
            return;
        }
        try {
            LogDirStore opened =
                    Recovery.openLogs(
                            config,
                            environment,
                            link.image(),
                            incarnationId,
                            disk,
                            failed -> Recovery.onOffline(failed, partitions));
            store = opened;
            new LedgerFile(expired, environment.disk(), opened::onlineDirectories)
                    .start(loops.checkpoints());
            var peers =
                    new WirePeers(
                            client,
                            config.nodeId(),
                            link::nodeEpoch,
                            link::image,
                            environment.pool(NodeMemory.Use.REPLICATION));
            var replicas = new FetchersByLoop(loops.partitions(), peers::leaderSource, throttle);
            var tiers = new Tiering(environment.newBucket(), tierPorts());
            tiering = tiers;
            var following =
                    new Partitions(
                            ports(opened, replicas, peers, tiers),
                            loops.partitions(),
                            this::configs);
            partitions = following;
            CompactionRunner compacting =
                    environment.newCompactor(
                            following, CompactorSettings.of(configs(link.image())));
            compactor = compacting;
            var erasures =
                    new ErasureWatch(
                            nodeId(),
                            loops.checkpoints(),
                            clock,
                            following,
                            opened,
                            compacting::wake,
                            reports ->
                                    link.send(
                                            new ChangeErasuresRequest(List.of(), reports),
                                            CHANGE_TIMEOUT_MS,
                                            ChangeApiKeyResponse.class));
            // Before any client connects: until this call, only the rules in this node's
            // configuration file apply.
            access.follow(link.image());
            link.listen(image -> {
                access.follow(image);
                readSettings(image);
                replicas.follow(image);
                following.follow(image);
                tiers.follow(image);
                isrChanges.follow(image);
                erasures.onImage();
                compacting.follow(CompactorSettings.of(configs(image)));
            });
            var hungDisks =
                    new HungDisks(path ->
                            new DiskProbe(
                                    environment.disk(), path, environment.newWorker("disk-probe")));
            link.fenceWhile(hungDisks::isHung);
            link.whenUnfenced(contacts::onConfirmed);
            fetchers = replicas;
            queues =
                    WireQueuePorts.start(
                            nodeId(),
                            following,
                            client,
                            link,
                            this::configs,
                            access,
                            security.unauthenticated(),
                            environment.pool(NodeMemory.Use.QUEUE_STATE),
                            clock);
            var holds =
                    new TopicHolds(
                            following,
                            queues,
                            new WireHoldSources(client, peers, link::image, link::refresh),
                            environment.newWorker("retention"));
            List<ApiHandler> handlers =
                    BrokerHandlers.all(
                            config.nodeId(),
                            following,
                            queues,
                            tiers,
                            holds,
                            opened,
                            expired,
                            throttle,
                            link,
                            new IsolationCheck(client, link, nodeId()),
                            contacts,
                            this::configs,
                            access,
                            this::compactorActivity,
                            new TransactionPartitions(client, link::image),
                            observer,
                            environment.pool(NodeMemory.Use.FETCH_SESSIONS),
                            clock,
                            environment.newRandom());
            listen(handlers);
            if (environment.runsPeriodicTasks()) {
                new PeriodicTasks(
                                loops,
                                link,
                                pauseDetector,
                                contacts,
                                hungDisks,
                                () -> releaseClients(handlers),
                                following,
                                holds,
                                opened,
                                () -> settings,
                                config.maintenanceMs(),
                                environment.storageLimits().eraseMs())
                        .begin();
            }
            link.declare(config.properties());
            if (tiers.hasStore()) {
                link.declareStore(tiers.storeAddress());
            }
            if (opened.ignoresCase()) {
                link.declareIgnoredCase();
            }
            link.register(opened.directoryIds());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void listen(List<ApiHandler> handlers) throws IOException {
        var audits = AuditTrail.through(link);
        var quotas = new ClientQuotas(() -> image().access());
        var router = new ApiRouter();
        router.add(List.of(new ApiVersionsHandler(router, nodeId(), link::image)));
        // The handlers of other roles in this process take precedence over the broker's own.
        router.add(guarded(listener.handlers(), audits, quotas));
        router.add(LegacyVersions.wrap(guarded(handlers, audits, quotas), clock));
        listeners = environment.listen(router, quotas, access);
        endpoints = listeners.endpoints();
        listener.openedAt(endpoints);
    }

    /**
     * A hung disk blocks the loops that would reject the waiting requests. Once other replicas
     * lead, a closed connection sends the clients there.
     */
    private void releaseClients(List<ApiHandler> handlers) {
        NodeImage self = link.image().node(nodeId());
        KafkaListeners open = listeners;
        if (open != null && self != null && self.fenced()) {
            long beforeNs = clock.nanoTime() - DiskProbe.HUNG_MS * 1_000_000;
            open.closeWaiting(request ->
                    request.receivedNs() - beforeNs < 0
                            && handlers.stream()
                                    .anyMatch(each -> each.range().key() == request.api().key()));
        }
    }

    private List<ApiHandler> guarded(
            List<ApiHandler> handlers, AuditTrail audits, ClientQuotas quotas) {
        List<ApiHandler> audited = AuditedHandler.around(handlers, audits, clock);
        return QuotaEnforcer.wrap(ApiAuthorizer.wrap(audited, link::image), quotas, clock);
    }

    private TierPorts tierPorts() {
        return new TierPorts(
                nodeId(),
                incarnationId,
                clock,
                loops.link(),
                DiskActivity.UPLOAD.on(environment.newWorker("uploads")),
                () -> environment.newId().getLeastSignificantBits(),
                environment::pool,
                environment.tierLimits(),
                link::image,
                link::refresh,
                changes ->
                        link.send(
                                new ChangeTiersRequest(nodeId(), changes),
                                CHANGE_TIMEOUT_MS,
                                ChangeTiersResponse.class),
                () -> settings.tierIntervalMs(),
                () -> settings.uploadBytesPerSecond(),
                () -> settings.downloadBytesPerSecond());
    }

    private PartitionPorts ports(
            LogStore logs, FetchersByLoop replicas, PeerRecords peers, Tiering tiers) {
        return new PartitionPorts(
                config.nodeId(),
                clock,
                logs,
                new WireIsrProposals(link, config.nodeId(), loops.isr()),
                new WireReplicaReports(link, config.nodeId(), loops.isr()),
                replicas,
                peers,
                pauseDetector,
                contacts,
                this::isActive,
                link::nodeEpoch,
                () -> metadataRefreshes.join(link::refresh),
                () -> settings.replicaLagMaxMs(),
                traffic,
                expired,
                disk,
                new SchemaChecks(
                        new RegistryReader(
                                loops.schemas(),
                                new WireSchemaLog(
                                        config.nodeId(),
                                        client,
                                        peers,
                                        link::image,
                                        this::firstPartition),
                                link::refresh)),
                tiers);
    }

    /** Partition 0 of the topic with that ID, if this broker hosts it. */
    private @Nullable Partition firstPartition(UUID topicId) {
        Partitions local = partitions;
        return local == null ? null : local.find(topicId, 0);
    }

    private boolean isActive(int brokerId) {
        NodeImage node = link.image().node(brokerId);
        return node != null && node.isActive();
    }

    private void readSettings(MetadataImage image) {
        EffectiveConfigs now = configs(image);
        settings = PeriodicTasks.Settings.of(now);
        throttle.follow(image, now);
    }

    private EffectiveConfigs configs(MetadataImage image) {
        return new EffectiveConfigs(
                image, config.nodeId(), config.properties(), config.facts(endpoints));
    }

    /** Runs on the link's loop, before any newer image is applied. */
    private void onCaughtUp() {
        LogDirStore logs = store;
        Partitions local = partitions;
        if (logs == null || local == null) {
            return;
        }
        local.caughtUp();

        Recovery.begin(logs, local);
        Objects.requireNonNull(tiering).begin();
    }

    public int nodeId() {
        return config.nodeId();
    }

    public MetadataImage image() {
        return link.image();
    }

    /** The partitions hosted here; empty before the broker has discovered its cluster. */
    public List<Partition> partitions() {
        Partitions local = partitions;
        return local == null ? List.of() : List.copyOf(local.all());
    }

    /** Looks up the partitions; null before the broker has discovered its cluster. */
    public @Nullable Partitions hosted() {
        return partitions;
    }

    public ControllerLink link() {
        return link;
    }

    /** The number of times that this process was found to have been paused. */
    public int pauseCount() {
        return pauseDetector.pauseCount();
    }

    /** Null before the broker has discovered its cluster. */
    public @Nullable Queues queues() {
        return queues;
    }

    /** Null before the broker has discovered its cluster. */
    public @Nullable Tiering tiering() {
        return tiering;
    }

    /** Inbound and outbound traffic since startup. */
    public Traffic traffic() {
        return traffic;
    }

    /** The ISR change counts of the partitions that this broker leads. */
    public IsrChanges isrChanges() {
        return isrChanges;
    }

    /** The compactor's statistics; null before the broker has discovered its cluster. */
    public @Nullable CompactorActivity compactorActivity() {
        return compactor.activity();
    }

    /** The disk usage of each log directory; empty before the broker has discovered its cluster. */
    public List<LogStore.DirectoryUse> disks() {
        LogDirStore logs = store;
        return logs == null ? List.of() : logs.disks();
    }

    /** See {@link LogDirStore#diskUses}. */
    public Map<Path, List<DiskScheduler.Use>> diskUses() {
        LogDirStore logs = store;
        return logs == null ? Map.of() : logs.diskUses();
    }

    /** Whether this directory, one of {@link #disks}, rejects producers for lack of space. */
    public boolean isFull(String directory) {
        LogDirStore logs = store;
        return logs != null && logs.fullDirectories().contains(directory);
    }

    /** The number of subdirectories of the log directories that are not replica logs. */
    public int strayCount() {
        LogDirStore logs = store;
        return logs == null ? 0 : logs.strayCount();
    }

    /** The bound port, or -1 if the broker is not listening. */
    public int port() {
        KafkaListeners open = listeners;
        return open == null ? -1 : open.port();
    }

    public long heldRequestBytes() {
        KafkaListeners open = listeners;
        return open == null ? 0 : open.heldRequestBytes();
    }

    /** Waits for {@link #shutDown}. */
    @Override
    public void close() {
        shutDown().join();
    }

    /**
     * Leaves the cluster, then closes the logs cleanly so that the next start needs no recovery.
     * Only the first call does anything.
     */
    public CompletableFuture<Void> shutDown() {
        if (!beginToClose()) {
            return CompletableFuture.completedFuture(null);
        }
        Executor worker = environment.newWorker("broker-shutdown");
        CompletableFuture<Void> handedOver =
                store == null || store.prepareShutdown()
                        ? ControlledShutdown.handOver(link, partitions, client.eventLoop())
                        : CompletableFuture.completedFuture(null);
        return handedOver
                .thenRunAsync(this::disconnect, worker)
                .thenComposeAsync(
                        _ -> ControlledShutdown.closeLogs(compactor, store, partitions, worker),
                        worker)
                .thenRunAsync(
                        () -> {
                            client.close();
                            loops.close();
                            Tiering tiers = tiering;
                            if (tiers != null) {
                                tiers.close();
                            }
                        },
                        worker);
    }

    private void disconnect() {
        link.close();
        if (listeners != null) {
            listeners.close();
        }
        if (fetchers != null) {
            fetchers.close();
        }
    }

    /**
     * The rest of the shutdown runs without the lock: it waits for the link's loop, which may be
     * about to open the broker.
     */
    private synchronized boolean beginToClose() {
        boolean isFirst = !isClosed;
        isClosed = true;
        return isFirst;
    }
}
