package io.taffrail.controller.quorum;

import io.taffrail.controller.command.CommandCodec;
import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.CommandStamp;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.StampedCommand;
import io.taffrail.controller.decide.FeatureRules;
import io.taffrail.kernel.disk.DiskProbe;
import io.taffrail.kernel.disk.DiskReserve;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.security.QuorumKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metadata log on Apache Ratis. A command is synced on a majority before it is decided, so a
 * reply means that the outcome is durable.
 */
public final class RatisMetadataLog implements MetadataLog {

    private static final Logger LOG = LoggerFactory.getLogger(RatisMetadataLog.class);

    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(10);

    private final QuorumConfig config;
    private final Clock clock;
    private final SplittableRandom random;
    private final Consumer<Throwable> onBroken;
    private final AppliedState state = new AppliedState();
    private final ClusterIdFile clusterId;
    private final AutomaticUpgrade upgrade;
    private final Set<Integer> seenVoters = ConcurrentHashMap.newKeySet();
    private final ClusterCheck clusterCheck;
    private final LeaderWatch leaderWatch;
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private final AtomicInteger pending = new AtomicInteger();

    /**
     * Ratis blocks the caller until it has appended a request. One thread keeps the commands in
     * order, and ends when it is idle. {@link #pending} limits its queue.
     */
    private final Executor submissions =
            new ThreadPoolExecutor(
                    0,
                    1,
                    1,
                    TimeUnit.MINUTES,
                    new LinkedBlockingQueue<>(),
                    Thread.ofPlatform().daemon().name("controller-submissions").factory());

    /** An elected controller leads only once the metadata has a supported level. */
    private volatile boolean isElected;

    private volatile boolean isLeader;
    private volatile int leaderId = -1;
    private volatile @Nullable RaftServer server;
    private @Nullable QuorumJoin admission;
    private volatile @Nullable RatisVoters voters;
    private @Nullable VoterAudit audit;
    private @Nullable SilentPeers silentPeers;
    private @Nullable HungLeader hungLeader;
    private @Nullable TransitionNotices notices;
    private @Nullable DiskWatch diskWatch;

    /** The last entry that was applied before the server was suspended. */
    private long resumedIndex = -1;

    /** Also the lock for opening and closing the server. */
    private final Suspension suspension = new Suspension();

    private boolean isClosed;

    /**
     * @param seed initializes the generator of the seeds that this controller stamps commands with
     * @param onBroken stops the node; called if the log cannot be applied, or cannot be written and
     *     there are other controllers
     */
    public RatisMetadataLog(
            QuorumConfig config, Clock clock, long seed, Consumer<Throwable> onBroken) {
        this.config = config;
        this.clock = clock;
        this.random = new SplittableRandom(seed);
        this.onBroken = onBroken;
        this.clusterId = new ClusterIdFile(config.directory());
        this.clusterCheck =
                new ClusterCheck(
                        config, clusterId::id, () -> RatisStatus.isOnlyVoter(server), onBroken);
        this.leaderWatch = new LeaderWatch(config, clock, () -> server);
        this.upgrade = new AutomaticUpgrade(config, this, onBroken);
        state.listen(clusterId);
    }

    /** Makes the log survive a full disk. Call it before {@link #start}. */
    public void useReserve(DiskReserve reserve) {
        diskWatch = new DiskWatch(config.directory(), reserve, suspension, onBroken);
    }

    private final class Suspension implements DiskWatch.Server {
        @Override
        public boolean hasLeader() {
            return leaderId >= 0;
        }

        @Override
        public synchronized void suspend() {
            try {
                closeServer();
            } catch (IOException e) {
                LOG.debug("the failed metadata log did not close cleanly", e);
            }
            server = null;
            onLeaderChanged(null);
        }

        @Override
        public synchronized void resume() throws IOException {
            resumedIndex = state.image().appliedIndex();
            openServer();
        }
    }

    @Override
    public void listen(Listener listener) {
        state.listen(listener);
    }

    @Override
    public void start() throws IOException {
        openServer();
        if (!config.isAlone()) {
            upgrade.watchVoters();
        }
        QuorumWarnings.warnOfOpenListener(config);
        if (diskWatch != null) {
            diskWatch.start();
        }
    }

    private void openServer() throws IOException {
        Files.createDirectories(config.directory());
        var marker = new JoinMarker(config.directory());
        if (marker.exists() && !marker.isNewcomer()) {
            marker.deleteLog();
        }
        clusterId.load(marker.hasLog());
        clusterCheck.beforeStart();
        try {
            new LogCheck(config.directory()).repair();
            open(marker);
        } catch (IOException | RuntimeException failure) {
            rejoin(marker, DamagedFiles.in(config, failure));
        }
    }

    private void open(JoinMarker marker) throws IOException {
        var machine =
                new RatisStateMachine(
                        state,
                        resumedIndex,
                        clusterId::id,
                        this::onElection,
                        this::onLeaderChanged,
                        onBroken,
                        this::onLogFailed,
                        this::onNotVoter,
                        seenVoters);
        var builder =
                RaftServer.newBuilder()
                        .setServerId(RatisNames.peerId(config.nodeId()))
                        .setStateMachine(machine)
                        .setProperties(RatisProperties.of(config))
                        .setParameters(parameters())
                        .setOption(marker.hasLog() ? StartupOption.RECOVER : StartupOption.FORMAT);
        boolean mustBeAdmitted = config.peers().size() > 1 && (!marker.hasLog() || marker.exists());
        if (!mustBeAdmitted) {
            builder.setGroup(RatisNames.group(config.peers()));
        }
        RaftServer raft = builder.build();
        server = raft;
        var transfer = new LeadershipTransfer(config, raft, clock);
        voters = new RatisVoters(config, raft, transfer);
        // Ratis keeps the first address that it learns of a peer, and the log may have an older
        // one.
        raft.getServerRpc().addRaftPeers(RatisNames.raftPeers(config.peers()));
        raft.start();
        if (!config.isAlone()) {
            var auditing = new VoterAudit(config, raft, transfer, clock);
            audit = auditing;
            auditing.start();
            silentPeers = new SilentPeers(raft, config);
            silentPeers.start();
            hungLeader =
                    new HungLeader(
                            DiskProbe.of(config.directory()),
                            () -> isLeader && !RatisStatus.isOnlyVoter(raft),
                            this::resign);
            hungLeader.start();
            QuorumKeys keys = config.keys();
            if (keys != null && keys.isTransition()) {
                notices = new TransitionNotices(keys, () -> others(raft));
                notices.start();
            }
        }
        if (mustBeAdmitted) {
            var join = new QuorumJoin(config, raft, marker);
            admission = join;
            join.start();
        }
    }

    private Set<QuorumConfig.Peer> others(RaftServer raft) {
        Set<QuorumConfig.Peer> peers = new HashSet<>(config.peers());
        try {
            raft.getDivision(RatisNames.GROUP)
                    .getRaftConf()
                    .getAllPeers()
                    .forEach(peer -> peers.add(RatisNames.peer(peer)));
        } catch (IOException | RuntimeException e) {
            LOG.debug("the quorum's members are not known yet", e);
        }
        peers.removeIf(peer -> peer.id() == config.nodeId());
        return peers;
    }

    private Parameters parameters() throws IOException {
        Parameters parameters = QuorumTlsTransition.parameters(config);
        // A quorum of one loads none of gRPC's classes.
        return config.isAlone()
                ? parameters
                : new SenderFilter(config.nodeId(), clusterCheck, leaderWatch).addTo(parameters);
    }

    /**
     * Ratis never retries the write, and a leader would keep sending heartbeats, so the node stops
     * to let the others elect a leader that can write. A single controller keeps running: it has no
     * successor, and may share its process with a broker that is still serving.
     */
    private void onLogFailed(Throwable failure) {
        if (diskWatch != null && diskWatch.handles(failure)) {
            return;
        }
        LOG.error(
                "controller {} cannot write its metadata log in {} and accepts no more changes: repair the"
                        + " disk, then restart the controller",
                config.nodeId(),
                config.directory(),
                failure);
        if (!config.isAlone()) {
            onBroken.accept(failure);
        }
    }

    private void onNotVoter() {
        RaftServer closed = server;
        Thread.ofPlatform().daemon().name("controller-reopening").start(() -> continueJoin(closed));
    }

    /**
     * Ratis starts a joining controller's election timer before the entry that adds it has arrived,
     * and closes the log if that entry is late. The log has caught up by then, so it is kept.
     */
    private void continueJoin(@Nullable RaftServer closed) {
        var marker = new JoinMarker(config.directory());
        synchronized (suspension) {
            if (isClosed || closed == null || closed != server || !marker.exists()) {
                return;
            }
            LOG.info(
                    "controller {} lost the leader while it was being added: retrying",
                    config.nodeId());
            suspension.suspend();
            try {
                resumedIndex = state.image().appliedIndex();
                open(marker);
            } catch (IOException | RuntimeException e) {
                onLogFailed(e);
            }
        }
    }

    /** Rejoins as after a disk loss, because a controller must not vote with a damaged log. */
    private void rejoin(JoinMarker marker, DamagedFiles damage) throws IOException {
        RaftServer raft = server;
        if (raft != null) {
            BoundedClose.close("damaged-controller-" + config.nodeId(), raft, CLOSE_LIMIT);
        }
        marker.write(true);
        LOG.error(
                "{}: it was moved to {}, and this controller will rejoin and copy the log from the others",
                damage.description(),
                marker.moveLogAside());
        clusterId.load(false);
        open(marker);
    }

    @Override
    public MetadataImage image() {
        return state.image();
    }

    @Override
    public boolean isLeader() {
        return isLeader;
    }

    @Override
    public int leaderId() {
        return leaderId;
    }

    @Override
    public Optional<Predecessor> predecessor() {
        return leaderWatch.predecessor();
    }

    @Override
    public boolean forgetVoter(int id) {
        return seenVoters.remove(id);
    }

    @Override
    public QuorumStatus quorum() {
        RaftServer raft = server;
        try {
            return RatisStatus.of(config, raft == null ? null : raft.getDivision(RatisNames.GROUP));
        } catch (IOException | IllegalStateException e) {
            // Ratis throws the latter while it opens or closes its log.
            LOG.debug("the quorum's state is not known yet", e);
            return RatisStatus.of(config, null);
        }
    }

    @Override
    public CompletableFuture<CommandReply> propose(ControllerCommand command, String principal) {
        RaftServer raft = server;
        if (raft == null || !isLeader) {
            return CompletableFuture.completedFuture(notController());
        }
        Optional<Rejected> rejection = FeatureRules.rejection(state.image(), command);
        if (rejection.isPresent()) {
            return CompletableFuture.completedFuture(rejection.get());
        }
        return UpgradeCheck.rejection(config, this, command)
                .thenCompose(rejected ->
                        rejected.map(CompletableFuture::<CommandReply>completedFuture)
                                .orElseGet(() -> submit(raft, command, principal)));
    }

    private CompletableFuture<CommandReply> submit(
            RaftServer raft, ControllerCommand command, String principal) {
        byte[] bytes = CommandCodec.encode(new StampedCommand(stamp(principal), command));
        if (bytes.length > RatisProperties.COMMAND_BYTES_MAX) {
            return CompletableFuture.completedFuture(
                    Rejected.because(
                            ErrorCode.INVALID_REQUEST,
                            "the request needs %d bytes in the metadata log, but the limit is %d: split it",
                            bytes.length,
                            RatisProperties.COMMAND_BYTES_MAX));
        }
        var request =
                RaftClientRequest.newBuilder()
                        .setClientId(clientId)
                        .setServerId(raft.getId())
                        .setGroupId(RatisNames.GROUP)
                        .setCallId(callIds.incrementAndGet())
                        .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(bytes)))
                        .setType(RaftClientRequest.writeRequestType())
                        .build();
        if (pending.incrementAndGet() > RatisProperties.PENDING_MAX) {
            pending.decrementAndGet();
            return CompletableFuture.completedFuture(
                    Rejected.because(
                            ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                            "%d changes are already waiting for the metadata log: retry later",
                            RatisProperties.PENDING_MAX));
        }
        return CompletableFuture.supplyAsync(() -> append(raft, request), submissions)
                .thenCompose(Function.identity())
                .handle((reply, failure) -> {
                    pending.decrementAndGet();
                    return reply(
                            reply,
                            failure instanceof CompletionException ? failure.getCause() : failure);
                });
    }

    private static CompletableFuture<RaftClientReply> append(
            RaftServer raft, RaftClientRequest request) {
        try {
            return raft.submitClientRequestAsync(request);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<CommandReply> changeVoters(VoterChange change, String principal) {
        RatisVoters voters = this.voters;
        if (voters == null || !isLeader) {
            return CompletableFuture.completedFuture(notController());
        }
        if (config.isAlone()) {
            return CompletableFuture.completedFuture(
                    Rejected.because(
                            ErrorCode.INVALID_REQUEST,
                            "controller %d runs alone and has no port for other controllers: list it with the others in"
                                    + " its taffrail.controller.peers, and restart it",
                            config.nodeId()));
        }
        LOG.info("{} requested a voter change: {}", principal, change);
        return voters.change(change);
    }

    @Override
    public void resign() {
        RaftServer raft = server;
        if (raft == null || !isLeader || config.isAlone()) {
            return;
        }
        try {
            BoundedClose.close(
                    "the leadership of controller-" + config.nodeId(),
                    () -> new LeadershipTransfer(config, raft, clock).handOver(),
                    CLOSE_LIMIT);
        } catch (IOException e) {
            LOG.warn("controller {} has no successor", config.nodeId(), e);
        }
    }

    @Override
    public void close() throws IOException {
        upgrade.close();
        if (diskWatch != null) {
            diskWatch.close();
        }
        synchronized (suspension) {
            isClosed = true;
            closeServer();
        }
    }

    private void closeServer() throws IOException {
        QuorumJoin join = admission;
        if (join != null) {
            join.close();
        }
        if (notices != null) {
            notices.close();
        }
        if (silentPeers != null) {
            silentPeers.close();
        }
        if (hungLeader != null) {
            hungLeader.close();
        }
        VoterAudit auditing = audit;
        if (auditing != null) {
            auditing.close();
        }
        RaftServer raft = server;
        if (raft == null) {
            return;
        }
        RaftStorage storage = storageOf(raft);
        BoundedClose.close("controller-" + config.nodeId(), raft, CLOSE_LIMIT);
        if (storage != null) {
            // Ratis can deadlock with its cache eviction after an election, and then keeps the
            // directory's lock.
            storage.close();
        }
    }

    private static @Nullable RaftStorage storageOf(RaftServer raft) {
        try {
            return raft.getDivision(RatisNames.GROUP).getRaftStorage();
        } catch (IOException | IllegalStateException notOpened) {
            return null;
        }
    }

    private CommandStamp stamp(String principal) {
        synchronized (random) {
            return new CommandStamp(clock.nowMs(), random.nextLong(), principal);
        }
    }

    private CommandReply reply(@Nullable RaftClientReply reply, @Nullable Throwable failure) {
        if (reply == null) {
            return unknownOutcome(failure);
        }
        if (reply.isSuccess()
                && reply.getMessage() instanceof RatisStateMachine.ReplyMessage message) {
            return message.reply();
        }
        return switch (reply.getException()) {
            case NotLeaderException _ -> notController();
            case LeaderNotReadyException _ -> notController();
            case LeaderSteppingDownException _ -> notController();
            case null, default -> unknownOutcome(reply.getException());
        };
    }

    private CommandReply notController() {
        int leader = leaderId;
        boolean isKnown = leader >= 0 && leader != config.nodeId();
        return Rejected.because(
                ErrorCode.NOT_CONTROLLER,
                "controller %d is not the active controller: %s",
                config.nodeId(),
                isKnown
                        ? "send the request to controller %d at %s"
                                .formatted(leader, hostOf(leader))
                        : "a leader election is in progress, so retry");
    }

    private String hostOf(int leader) {
        return config.peers().stream()
                .filter(peer -> peer.id() == leader)
                .map(QuorumConfig.Peer::host)
                .findFirst()
                .orElse("an unknown address");
    }

    private static CommandReply unknownOutcome(@Nullable Throwable cause) {
        return Rejected.because(
                ErrorCode.REQUEST_TIMED_OUT,
                "the metadata log did not respond (%s): the change may or may not have been applied, so"
                        + " check before you retry",
                cause == null ? "no reason given" : String.valueOf(cause.getMessage()));
    }

    private synchronized void onElection(boolean isWon) {
        isElected = isWon;
        RaftServer raft = server;
        if (isWon && raft != null && upgrade.isDue()) {
            upgrade.raise(
                    () -> isElected && server == raft,
                    command -> submit(raft, command, "Controller"),
                    this::updateLeadership);
        }
        updateLeadership();
    }

    private synchronized void updateLeadership() {
        boolean leads = isElected && !upgrade.isDue();
        if (isLeader != leads) {
            isLeader = leads;
            LOG.info(
                    "controller {} {}",
                    config.nodeId(),
                    leads ? "is now the leader" : "is no longer the leader");
            state.lead(leads);
            if (leads) {
                CompletableFuture.runAsync(() -> QuorumWarnings.warnOfNonVoters(config, quorum()));
            } else {
                leaderWatch.forget();
            }
        }
    }

    private void onLeaderChanged(@Nullable RaftPeerId leader) {
        leaderId = leader == null ? -1 : RatisNames.id(leader);
        if (leaderId != config.nodeId()) {
            onElection(false);
        }
    }
}
