package io.taffrail.controller.quorum;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the connections to controllers that do not respond, which resolves their names again.
 * Ratis sends no keep-alives and keeps a connection after a timeout, so it would not reach a peer
 * that vanished and returned at another address until TCP gives up. A follower sends nothing and
 * cannot notice that, so it closes the connections that remain from an election.
 */
final class SilentPeers implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SilentPeers.class);

    private static final long CHECK_MS = 5_000;

    /** Longer than the 5 s for which Ratis sends nothing to a follower that lacks entries. */
    private static final long SILENCE_MS_MAX = 8_000;

    private final RaftServer server;
    private final QuorumConfig config;
    private final ScheduledExecutorService checks;

    // Owned by the executor.
    private boolean hadLeader = true;
    private final Set<Integer> reported = new HashSet<>();

    SilentPeers(RaftServer server, QuorumConfig config) {
        this.config = config;
        this.server = server;
        this.checks =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform()
                                .daemon()
                                .name("controller-" + server.getId() + "-reconnects")
                                .factory());
    }

    void start() {
        var _ =
                checks.scheduleWithFixedDelay(
                        this::check, CHECK_MS, CHECK_MS, TimeUnit.MILLISECONDS);
    }

    private void check() {
        try {
            RaftServer.Division division = server.getDivision(RatisNames.GROUP);
            boolean wasLeader = division.getInfo().isLeader();
            for (RaftPeerId peer : silent(division)) {
                // Closing can take seconds, and a new leader needs its connections.
                if (division.getInfo().isLeader() == wasLeader) {
                    server.getServerRpc()
                            .handleException(peer, new IOException("no response"), true);
                }
            }
            RatisStatus.of(config, division).voters().forEach(this::report);
        } catch (IOException | RuntimeException e) {
            LOG.debug("cannot check the connections to other controllers", e);
        }
    }

    /** Replaces Ratis' warning for every failed request with one at the start of an outage. */
    private void report(QuorumStatus.Voter voter) {
        if (voter.silentMs() > SILENCE_MS_MAX) {
            if (reported.add(voter.id())) {
                Thread.startVirtualThread(() -> warn(LeadershipTransfer.peer(voter)));
            }
        } else if (reported.remove(voter.id()) && voter.silentMs() != QuorumStatus.UNKNOWN) {
            LOG.info("controller {} is responding again", voter.id());
        }
    }

    private void warn(QuorumConfig.Peer peer) {
        try (var probe = new PeerProbe(List.of(peer), config.keys())) {
            LOG.warn(
                    "controller {} at {}:{} has not accepted the metadata log for {} s: {}",
                    peer.id(),
                    peer.host(),
                    peer.port(),
                    SILENCE_MS_MAX / 1_000,
                    probe.probe(peer.id()) instanceof PeerProbe.Unavailable(String why)
                            ? why
                            : "see its log");
        } catch (IOException e) {
            LOG.debug("the connection to controller {} did not close", peer.id(), e);
        }
    }

    private List<RaftPeerId> silent(RaftServer.Division division) {
        boolean hasLeader = division.getInfo().getLeaderId() != null;
        boolean isElectionStuck = !hasLeader && !hadLeader;
        hadLeader = hasLeader;
        // Ratis does not report which peers respond to a candidate.
        if (isElectionStuck || (hasLeader && division.getInfo().isFollower())) {
            return division.getRaftConf().getAllPeers().stream().map(RaftPeer::getId).toList();
        }
        return division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                .filter(follower -> follower.getLastRpcElapsedTimeMs() > SILENCE_MS_MAX)
                .map(follower -> RaftPeerId.valueOf(follower.getId().getId()))
                .toList();
    }

    @Override
    public void close() {
        checks.shutdownNow();
    }
}
