package io.taffrail.controller.quorum;

import io.taffrail.controller.quorum.QuorumStatus.Voter;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Sleeper;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks what a follower knows about the health of its leader. If the leader closes its connection
 * and refuses a new one, the election starts without waiting for the timeout. Thread-safe.
 */
final class LeaderWatch {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderWatch.class);

    /** An exiting process closes its sockets in any order. */
    private static final int PROBES = 3;

    private static final Backoff PAUSES = new Backoff(20, 100);

    private final QuorumConfig config;
    private final Clock clock;
    private final Supplier<@Nullable RaftServer> server;
    private final AtomicReference<@Nullable Contact> last = new AtomicReference<>();

    /** The last message from a leader. */
    private record Contact(int leaderId, long timeMs, boolean hasExited) {}

    LeaderWatch(QuorumConfig config, Clock clock, Supplier<@Nullable RaftServer> server) {
        this.config = config;
        this.clock = clock;
        this.server = server;
    }

    void onMessage(int leaderId) {
        last.set(new Contact(leaderId, clock.stopwatchMs(), false));
    }

    /** Called when this controller's own leadership ends, which makes it the previous leader. */
    void forget() {
        last.set(null);
    }

    /** Called when a connection from another controller has closed. */
    void onClosed(int senderId) {
        Thread.startVirtualThread(() -> {
            try {
                for (int probe = 1; probe <= PROBES; probe++) {
                    Sleeper.SYSTEM.sleep(PAUSES.delayMs(probe));
                    if (!check(senderId)) {
                        return;
                    }
                }
            } catch (IOException | RuntimeException e) {
                LOG.debug("cannot check the leader, so the election timeout applies", e);
            }
        });
    }

    /**
     * Returns whether that controller is still taken for the leader. One connection is checked at a
     * time.
     */
    private synchronized boolean check(int id) throws IOException {
        RaftServer raft = server.get();
        Contact contact = last.get();
        if (raft == null || contact == null || contact.leaderId != id) {
            return false;
        }
        RaftServer.Division division = raft.getDivision(RatisNames.GROUP);
        QuorumStatus status = RatisStatus.of(config, division);
        Voter leader = voter(status, id).orElse(null);
        if (leader == null || status.leaderId() != id) {
            return false;
        }
        if (!refuses(leader.host(), leader.port())) {
            return true;
        }
        // A controller with a full disk closes only the port of its log.
        boolean hasExited = config.isJoinable() && refuses(leader.host(), leader.port() - 1);
        if (!last.compareAndSet(contact, new Contact(id, contact.timeMs, hasExited))) {
            return true;
        }
        if (shouldStand(status)) {
            startElection(raft, division, id);
        }
        return false;
    }

    /**
     * Ratis offers only the request with which a leader hands over. It rejects that if the term has
     * changed.
     */
    private void startElection(RaftServer raft, RaftServer.Division division, int leaderId)
            throws IOException {
        TermIndex end = division.getRaftLog().getLastEntryTermIndex();
        if (end != null) {
            LOG.info("controller {} refuses connections: starting an election", leaderId);
            var header =
                    RaftRpcRequestProto.newBuilder()
                            .setRequestorId(RatisNames.peerId(leaderId).toByteString())
                            .setReplyId(raft.getId().toByteString())
                            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RatisNames.GROUP));
            raft.startLeaderElection(
                    StartLeaderElectionRequestProto.newBuilder()
                            .setServerRequest(header)
                            .setLeaderLastEntry(end.toProto())
                            .build());
        }
    }

    /**
     * Only the lowest id stands, because two candidates would split the vote. One that all others
     * refuse may be behind a firewall.
     */
    private boolean shouldStand(QuorumStatus status) {
        List<Voter> others =
                status.voters().stream()
                        .filter(each ->
                                each.id() != status.leaderId() && each.id() != config.nodeId())
                        .toList();
        return others.stream().allMatch(each -> each.id() > config.nodeId())
                && others.stream().anyMatch(each -> !refuses(each.host(), each.port()));
    }

    /** A timeout or an unknown name is no evidence. */
    private boolean refuses(String host, int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), config.electionTimeoutMs());
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    /** See {@link MetadataLog#predecessor}. */
    Optional<Predecessor> predecessor() {
        RaftServer raft = server.get();
        Contact contact = last.get();
        if (raft == null || contact == null) {
            return Optional.empty();
        }
        try {
            RaftServer.Division division = raft.getDivision(RatisNames.GROUP);
            Optional<Voter> previous = voter(RatisStatus.of(config, division), contact.leaderId);
            // Until a follower responds, Ratis dates its last response to before the election.
            long leadingMs = division.getInfo().getRoleInfoProto().getRoleElapsedTimeMs();
            return previous.filter(each -> each.silentMs() > leadingMs)
                    .map(each ->
                            new Predecessor(
                                    LeadershipTransfer.peer(each),
                                    clock.stopwatchMs() - contact.timeMs,
                                    contact.hasExited));
        } catch (IOException | RuntimeException closing) {
            return Optional.empty();
        }
    }

    private static Optional<Voter> voter(QuorumStatus status, int id) {
        return status.voters().stream().filter(each -> each.id() == id).findFirst();
    }
}
