package io.taffrail.controller.quorum;

import io.taffrail.controller.quorum.PeerProbe.Empty;
import io.taffrail.controller.quorum.PeerProbe.Established;
import io.taffrail.controller.quorum.PeerProbe.PeerState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a controller with an empty directory a voter, on a separate thread. The controller may have
 * voted and acknowledged entries before it lost its disk, and Raft requires every voter to remember
 * both. Otherwise its vote could elect a leader that lacks committed entries.
 *
 * <ul>
 *   <li>If all others are empty too, they form a new quorum together.
 *   <li>If another has a log, this controller has the leader remove it from the quorum, and opens a
 *       log only after the removal is committed. The leader fills the log and adds the controller
 *       again. Until then it neither votes nor counts towards a majority.
 *   <li>If another has a log in which this controller is not a member, it waits until an operator
 *       adds it.
 *   <li>If this controller is a newcomer, whose id the cluster has just assigned, it adds itself.
 *   <li>If one is unreachable and the others are empty, it waits.
 * </ul>
 */
final class QuorumJoin implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(QuorumJoin.class);
    private static final long RETRY_MS = 200;

    private final QuorumConfig config;
    private final RaftServer server;
    private final JoinMarker marker;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private final Thread thread;

    // Owned by the thread.
    private boolean isOutsideQuorum;

    /** The voters that the others last reported. One that has joined since can be the leader. */
    private List<QuorumConfig.Peer> reported = List.of();

    private String lastStatus = "";
    private String lastFailure = "";

    /**
     * @param server started, without a log or with one that was opened outside the quorum
     */
    QuorumJoin(QuorumConfig config, RaftServer server, JoinMarker marker) {
        this.config = config;
        this.server = server;
        this.marker = marker;
        this.thread =
                Thread.ofPlatform().daemon().name("controller-admission").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            isOutsideQuorum = hasGroup();
            while (!isAdmitted() && !closed.await(RETRY_MS, TimeUnit.MILLISECONDS)) {
                continue;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            if (closed.getCount() > 0) {
                LOG.error("controller {} cannot join the quorum: restart it", config.nodeId(), e);
            }
        }
    }

    /** Performs one step, and returns whether the join is complete. */
    private boolean isAdmitted() {
        try (var probe = new PeerProbe(others(), config.keys())) {
            return step(probe);
        } catch (IOException e) {
            logFailure("is retrying, because " + e.getMessage());
            return false;
        }
    }

    private boolean step(PeerProbe probe) throws IOException {
        isOutsideQuorum |= marker.isNewcomer();
        if (isOutsideQuorum && knowsItIsVoter()) {
            marker.delete();
            LOG.info("controller {} has caught up and is now a voter", config.nodeId());
            return true;
        }
        Map<Integer, PeerState> others = new TreeMap<>();
        for (QuorumConfig.Peer peer : others()) {
            others.put(peer.id(), probe.probe(peer.id()));
        }
        List<Established> established =
                others.values().stream()
                        .filter(Established.class::isInstance)
                        .map(Established.class::cast)
                        .toList();
        if (established.isEmpty()) {
            return begin(others);
        }
        for (Established other : established) {
            if (other.isLeader() && other.isStable()) {
                return join(other, established);
            }
        }
        reported = established.stream().flatMap(other -> other.members().stream()).toList();
        logStatus("is waiting for the others to elect a leader: " + others);
        return false;
    }

    private boolean begin(Map<Integer, PeerState> others) throws IOException {
        boolean areAllEmpty = others.values().stream().allMatch(Empty.class::isInstance);
        if (!areAllEmpty || isOutsideQuorum || marker.isMember()) {
            logStatus(
                    "has no log, and is waiting until all other controllers report that they have none either,"
                            + " or one is the leader: "
                            + others);
            return false;
        }
        addGroup(RatisNames.group(config.peers()));
        marker.delete();
        LOG.info(
                "controller {} is starting a new quorum with {}", config.nodeId(), others.keySet());
        return true;
    }

    private boolean join(Established leader, List<Established> all) throws IOException {
        boolean isMember = leader.hasMember(config.nodeId());

        if (isMember && hasGroup()) {
            logStatus("has opened a log and is being added to the quorum");
            return false;
        }
        boolean isGuest = !isMember && !marker.isMember() && !marker.isNewcomer();
        if (isGuest) {
            return waitAsGuest(leader, all);
        }
        List<QuorumConfig.Peer> without =
                config.withAddresses(leader.members()).stream()
                        .filter(peer -> peer.id() != config.nodeId())
                        .toList();
        if (!isOutsideQuorum) {
            logStatus("has no log, but its quorum has one: rejoining");
            marker.write(true);
            PeerProbe.changeMembers(peer(leader.id()), leader.members(), without, config.keys());
            isOutsideQuorum = true;
        }
        if (!hasGroup()) {
            addGroup(RaftGroup.valueOf(RatisNames.GROUP));
        }
        var with = new ArrayList<>(without);
        with.add(peer(config.nodeId()));
        PeerProbe.changeMembers(peer(leader.id()), without, with, config.keys());
        return false;
    }

    /**
     * Opens a log, so that this controller can be added, once a majority confirms that it is not a
     * member. A deposed leader may not know that it was a member before it lost its disk, but every
     * majority includes a controller that does.
     */
    private boolean waitAsGuest(Established leader, List<Established> all) throws IOException {
        boolean isKnown = all.stream().anyMatch(other -> other.hasMember(config.nodeId()));
        boolean isMajority = 2 * all.size() > leader.members().size();
        if (isKnown || !isMajority) {
            logStatus("is waiting for a majority to confirm that it is not a member: " + all);
            return false;
        }
        if (!hasGroup()) {
            marker.write(false);
            addGroup(RaftGroup.valueOf(RatisNames.GROUP));
            isOutsideQuorum = true;
        }
        logStatus("is waiting to be added to the quorum (taffrail controller add)");
        return false;
    }

    private List<QuorumConfig.Peer> others() {
        return peers().values().stream().filter(peer -> peer.id() != config.nodeId()).toList();
    }

    private QuorumConfig.Peer peer(int id) {
        return Objects.requireNonNull(peers().get(id));
    }

    private Map<Integer, QuorumConfig.Peer> peers() {
        Map<Integer, QuorumConfig.Peer> byId = new TreeMap<>();
        reported.forEach(peer -> byId.put(peer.id(), peer));
        config.peers().forEach(peer -> byId.put(peer.id(), peer));
        return byId;
    }

    /** The others can commit the entry that adds this controller before it arrives here. */
    private boolean knowsItIsVoter() throws IOException {
        if (!hasGroup()) {
            return false;
        }
        RaftServer.Division division = server.getDivision(RatisNames.GROUP);
        if (division.getInfo().getLifeCycleState() != LifeCycle.State.RUNNING) {
            return false;
        }
        RaftConfiguration voters = division.getRaftConf();
        return voters.getPeer(server.getId()) != null
                && voters.getPreviousPeers().isEmpty()
                && division.getInfo().getLastAppliedIndex() >= voters.getLogEntryIndex();
    }

    private boolean hasGroup() {
        for (var id : server.getGroupIds()) {
            if (id.equals(RatisNames.GROUP)) {
                return true;
            }
        }
        return false;
    }

    private void addGroup(RaftGroup group) throws IOException {
        RaftClientReply reply =
                server.groupManagement(
                        GroupManagementRequest.newAdd(
                                clientId, server.getId(), callIds.incrementAndGet(), group, true));
        if (!reply.isSuccess()) {
            throw new IOException(String.valueOf(reply.getException()));
        }
    }

    private void logFailure(String why) {
        if (!why.equals(lastFailure)) {
            lastFailure = why;
            LOG.info("controller {} {}", config.nodeId(), why);
        }
    }

    /** Logs each reason once, not on every attempt. */
    private void logStatus(String what) {
        if (!what.equals(lastStatus)) {
            lastStatus = what;
            LOG.info("controller {} {}", config.nodeId(), what);
        }
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join(TimeUnit.SECONDS.toMillis(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
