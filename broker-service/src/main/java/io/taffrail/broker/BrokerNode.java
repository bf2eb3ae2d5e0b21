package io.taffrail.broker;

import io.taffrail.broker.api.BrokerHandlers;
import io.taffrail.broker.api.WireIsrProposals;
import io.taffrail.broker.api.WirePeers;
import io.taffrail.broker.api.WireReplicaReports;
import io.taffrail.broker.api.WireSchemaLog;
import io.taffrail.broker.compactor.Compactor;
import io.taffrail.broker.compactor.CompactorSettings;
import io.taffrail.broker.link.FetchersByLoop;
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
import io.taffrail.broker.storage.directory.GroupCommit;
import io.taffrail.broker.store.HungDisks;
import io.taffrail.broker.store.LogDirStore;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.NodeAccess;
import io.taffrail.kernel.disk.DiskProbe;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.SettingsWarnings;
import io.taffrail.protocol.access.AuditTrail;
import io.taffrail.protocol.access.AuditedHandler;
import io.taffrail.protocol.api.TransactionPartitions;
import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.link.LinkConfig;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.SharedListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assembles a broker: the controller link, the log directories, the partitions that follow the
 * metadata image, and the listeners.
 */
public final class BrokerNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerNode.class);
    private static final long HEARTBEAT_MS = 500;
    private static final long RETRY_MS = 100;

    private final BrokerConfig config;
    private final Clock clock;
    private final RequestObserver observer;
    private final DiskObserver disk;
    private final SharedListener listener;
    private final BrokerLoops loops;
    private final PauseDetector pauseDetector;
    private final LastContacts contacts;
    private final ReplicationThrottle throttle;
    private final Traffic traffic = new Traffic();
    private final IsrChanges isrChanges;
    private final CoalescedWork<Boolean> metadataRefreshes = new CoalescedWork<>();
    private final NodeSecurity security;
    private final NodeClient client;
    private final ControllerLink link;
    private final NodeAccess access;
    private final UUID incarnationId = UUID.randomUUID();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();

    private @Nullable LogDirStore store;
    private @Nullable Partitions partitions;
    private @Nullable FetchersByLoop fetchers;
    private volatile @Nullable Compactor compactor;
    private volatile @Nullable Queues queues;
    private @Nullable BrokerListeners listeners;
    private volatile List<Endpoint> endpoints = List.of();
    private volatile PeriodicTasks.Settings settings;

    private boolean isClosed;

    /**
     * @param disk receives append and sync latencies
     * @param listener the listener shared with the other roles of this process
     * @param security the settings for connections to other nodes and for client authentication
     */
    public BrokerNode(
            BrokerConfig config,
            Clock clock,
            RequestObserver observer,
            DiskObserver disk,
            SharedListener listener,
            NodeSecurity security) {
        this.config = config;
        this.listener = listener;
        this.clock = clock;
        this.observer = observer;
        this.disk = disk;
        this.access = new NodeAccess(config.properties());
        this.isrChanges = new IsrChanges(config.nodeId());
        this.settings = PeriodicTasks.Settings.of(configs(MetadataImage.EMPTY));
        this.loops = BrokerLoops.start(config.loops(), clock);
        this.pauseDetector =
                new PauseDetector(clock, LeadershipTimeouts.pauseLimitMs(MetadataImage.EMPTY));
        this.contacts =
                new LastContacts(
                        LeadershipTimeouts.deposedLeader(MetadataImage.EMPTY),
                        PeriodicTasks.TICK_MS);
        this.throttle = new ReplicationThrottle(config.nodeId(), clock);
        this.security = security;
        ClientConfig named = ClientConfig.named("broker-" + config.nodeId());
        this.client =
                new NodeClient(
                        named,
                        named::clientId,
                        security,
                        config.controllers()::contains,
                        this::image);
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
        link.discover(security)
                .thenRun(this::open)
                .thenCompose(opened -> link.ready())
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        onCaughtUp();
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
                            link.image(),
                            incarnationId,
                            failed -> Recovery.onOffline(failed, partitions),
                            directory -> new GroupCommit(directory, clock, disk));
            store = opened;
            var peers =
                    new WirePeers(
                            client,
                            config.nodeId(),
                            link::nodeEpoch,
                            link::image,
                            NodeMemory.OF_PROCESS.pool(NodeMemory.Use.REPLICATION));
            var replicas = new FetchersByLoop(loops.partitions(), peers::leaderSource, throttle);
            var following =
                    new Partitions(
                            ports(opened, replicas, peers), loops.partitions(), this::configs);
            partitions = following;
            var compacting =
                    new Compactor(
                            following::all,
                            clock,
                            CompactorSettings.of(link.image(), configs(link.image())));
            compactor = compacting;
            // Before any client connects: until this call, only the rules in this node's
            // configuration file apply.
            access.follow(link.image());
            link.listen(image -> {
                access.follow(image);
                readSettings(image);
                replicas.follow(image);
                following.follow(image);
                isrChanges.follow(image);
                compacting.follow(CompactorSettings.of(image, configs(image)));
            });
            var hungDisks = new HungDisks(DiskProbe::of);
            link.fenceWhile(() -> hungDisks.isHung() || following.leadsOfflinePartition());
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
                            NodeMemory.OF_PROCESS.pool(NodeMemory.Use.QUEUE_STATE),
                            clock);
            List<ApiHandler> handlers =
                    BrokerHandlers.all(
                            config.nodeId(),
                            following,
                            queues,
                            opened,
                            throttle,
                            link,
                            this::configs,
                            access,
                            this::compactorActivity,
                            new TransactionPartitions(client, link::image),
                            observer,
                            NodeMemory.OF_PROCESS.pool(NodeMemory.Use.FETCH_SESSIONS),
                            clock,
                            new SplittableRandom(clock.nanoTime()));
            var audits = AuditTrail.through(link);
            listeners =
                    BrokerListeners.open(
                            config,
                            AuditedHandler.around(listener.handlers(), audits, clock),
                            AuditedHandler.around(handlers, audits, clock),
                            link::image,
                            access,
                            clock,
                            observer,
                            security);
            endpoints = listeners.endpoints();
            listener.openedAt(endpoints);
            new PeriodicTasks(
                            loops,
                            link,
                            pauseDetector,
                            contacts,
                            hungDisks,
                            following,
                            opened,
                            () -> settings,
                            config.maintenanceMs())
                    .begin();
            link.declare(config.properties());
            link.register(opened.directoryIds());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private PartitionPorts ports(LogStore logs, FetchersByLoop replicas, PeerRecords peers) {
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
                                link::refresh)));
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
        pauseDetector.setPauseLimit(LeadershipTimeouts.pauseLimitMs(image));
        contacts.follow(LeadershipTimeouts.deposedLeader(image));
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

    /** Null before the broker has discovered its cluster. */
    public @Nullable Queues queues() {
        return queues;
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
        Compactor running = compactor;
        return running == null ? null : running.activity();
    }

    /** The disk usage of each log directory; empty before the broker has discovered its cluster. */
    public List<LogStore.DirectoryUse> disks() {
        LogDirStore logs = store;
        return logs == null ? List.of() : logs.disks();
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
        BrokerListeners open = listeners;
        return open == null ? -1 : open.port();
    }

    public long heldRequestBytes() {
        BrokerListeners open = listeners;
        return open == null ? 0 : open.heldRequestBytes();
    }

    /**
     * Leaves the cluster, then closes the logs cleanly so that the next start needs no recovery.
     */
    @Override
    public void close() {
        if (!beginToClose()) {
            return;
        }
        if (store == null || store.prepareShutdown()) {
            ControlledShutdown.run(link, partitions);
        }
        link.close();
        if (listeners != null) {
            listeners.close();
        }
        if (fetchers != null) {
            fetchers.close();
        }
        ControlledShutdown.closeLogs(compactor, store, partitions);
        client.close();
        loops.close();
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
