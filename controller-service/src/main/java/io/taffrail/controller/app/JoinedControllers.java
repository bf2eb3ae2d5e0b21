package io.taffrail.controller.app;

import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.controller.quorum.QuorumConfig;
import io.taffrail.controller.quorum.QuorumConfig.Peer;
import io.taffrail.controller.quorum.QuorumStatus;
import io.taffrail.controller.quorum.ReportedVoters;
import io.taffrail.kernel.balance.JoinedNode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.security.QuorumKeys;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the controllers of a cluster that grows with {@code taffrail up --join}. Each listens for
 * brokers and gateways on the port below its quorum port. Thread-safe.
 */
public final class JoinedControllers {

    private static final Logger LOG = LoggerFactory.getLogger(JoinedControllers.class);
    private static final long INTERVAL_MS = 250;
    private static final int CHECKS_PER_INQUIRY = 12;

    private final int nodeId;
    private final CopyOnWriteArrayList<NodeAddress> addresses = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> admitted = new CompletableFuture<>();
    private volatile List<Peer> peers = List.of();
    private Consumer<List<Peer>> listener = _ -> {};
    private volatile @Nullable QuorumKeys keys;
    private volatile List<Peer> reported = List.of();

    // Owned by the loop.
    private int checksWithoutLeader;
    private @Nullable Thread inquiry;

    JoinedControllers(QuorumConfig config) {
        this.nodeId = config.nodeId();
        update(config.peers());
    }

    /** Completes when this controller is a voter and knows the leader. */
    public CompletableFuture<Void> admitted() {
        return admitted;
    }

    /** Calls the listener immediately, and after each change. */
    public synchronized void listen(Consumer<List<Peer>> onChange) {
        listener = onChange;
        onChange.accept(peers);
    }

    List<NodeAddress> addresses() {
        return addresses;
    }

    /** The hosts whose certificates are accepted: a joining controller connects before it votes. */
    List<String> hosts(MetadataImage image) {
        return Stream.concat(
                        Stream.concat(peers.stream(), reported.stream()).map(Peer::host),
                        JoinedNode.all(image).stream().map(JoinedNode::host))
                .toList();
    }

    void encryptWith(@Nullable QuorumKeys quorumKeys) {
        keys = quorumKeys;
    }

    /**
     * A controller that was down during a join must accept the new controller, which may be the
     * leader.
     */
    private void inquire() {
        try {
            reported =
                    ReportedVoters.of(
                            peers.stream().filter(peer -> peer.id() != nodeId).toList(), keys);
        } catch (IOException e) {
            LOG.debug("the other controllers did not report their voters", e);
        }
    }

    void follow(MetadataLog log, Loop loop) {
        loop.schedule(
                INTERVAL_MS,
                () -> {
                    try {
                        check(log.quorum());
                    } catch (RuntimeException e) {
                        LOG.debug("the voters are unknown while the log opens or closes", e);
                    }
                    follow(log, loop);
                });
    }

    /** A log that is being copied lists earlier voters, and does not include this controller. */
    private void check(QuorumStatus status) {
        if (keys != null
                && peers.size() > 1
                && status.leaderId() < 0
                && ++checksWithoutLeader % CHECKS_PER_INQUIRY == 0
                && (inquiry == null || !inquiry.isAlive())) {
            inquiry = Thread.startVirtualThread(this::inquire);
        }
        List<Peer> voters =
                status.voters().stream()
                        .map(voter -> new Peer(voter.id(), voter.host(), voter.port()))
                        .toList();
        if (status.term() > 0 && voters.stream().anyMatch(voter -> voter.id() == nodeId)) {
            update(voters);
            if (status.leaderId() >= 0) {
                admitted.complete(null);
            }
        }
    }

    private synchronized void update(List<Peer> voters) {
        if (!voters.equals(peers)) {
            peers = voters;
            List<NodeAddress> wanted =
                    voters.stream()
                            .map(voter -> new NodeAddress(voter.host(), voter.port() - 1))
                            .toList();
            addresses.addAllAbsent(wanted);
            addresses.retainAll(wanted);
            listener.accept(voters);
        }
    }
}
