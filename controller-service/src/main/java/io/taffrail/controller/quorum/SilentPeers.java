package io.taffrail.controller.quorum;

import java.io.IOException;
import java.util.List;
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
 * that vanished and returned at another address until TCP gives up.
 */
final class SilentPeers implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SilentPeers.class);

    private static final long CHECK_MS = 5_000;

    /** Longer than the 5 s for which Ratis sends nothing to a follower that lacks entries. */
    private static final long SILENCE_MS_MAX = 8_000;

    private final RaftServer server;
    private final ScheduledExecutorService checks;

    // Owned by the executor.
    private boolean hadLeader = true;

    SilentPeers(RaftServer server) {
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
            for (RaftPeerId peer : silent(server.getDivision(RatisNames.GROUP))) {
                server.getServerRpc().handleException(peer, new IOException("no response"), true);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("cannot check the connections to other controllers", e);
        }
    }

    private List<RaftPeerId> silent(RaftServer.Division division) {
        boolean hasLeader = division.getInfo().getLeaderId() != null;
        boolean isElectionStuck = !hasLeader && !hadLeader;
        hadLeader = hasLeader;
        if (isElectionStuck) {
            // Ratis does not report which peers respond to a candidate.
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
