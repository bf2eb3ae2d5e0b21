package io.taffrail.controller.quorum;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership to another voter, in three cases. A leader that is stopping does so to avoid
 * an interruption for clients. A leader that is being removed from the voters must: when Ratis
 * commits a leader's own removal, it closes the leader under a lock that its pending writes need,
 * and then waits for them. A leader with a wrong match index for a voter does so because its
 * successor starts with new match indexes.
 */
final class LeadershipTransfer {

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);

    /** Longer than a vote takes. After this time, an election is quicker. */
    private static final long HAND_OVER_MS = 1_000;

    /** No election follows a failed removal, and the successor may have only just started. */
    static final long REMOVAL_HAND_OVER_MS = 5_000;

    private static final long RETRY_MS = 100;

    private final QuorumConfig config;
    private final RaftServer server;
    private final Clock clock;
    private final Method endOfTransfer =
            endOfTransfer("org.apache.ratis.server.impl.RaftServerImpl");
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();

    LeadershipTransfer(QuorumConfig config, RaftServer server, Clock clock) {
        this.config = config;
        this.server = server;
        this.clock = clock;
    }

    /**
     * Transfers leadership to the other voter with the longest log.
     *
     * @return the new leader; empty if the transfer failed, in which case the others elect one
     */
    Optional<QuorumConfig.Peer> handOver() {
        try {
            return handOver(_ -> true);
        } catch (IOException e) {
            LOG.info(
                    "controller {} could not transfer leadership ({}): the others will elect a leader",
                    config.nodeId(),
                    e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Transfers leadership to the matching voter with the longest log.
     *
     * @return the new leader; empty if no other voter matches
     * @throws IOException if the transfer failed or its outcome is unknown
     */
    Optional<QuorumConfig.Peer> handOver(Predicate<QuorumStatus.Voter> among) throws IOException {
        Optional<QuorumStatus.Voter> furthest =
                voters().stream()
                        .filter(voter -> voter.id() != config.nodeId())
                        .filter(among)
                        .max(Comparator.comparingLong(QuorumStatus.Voter::lastIndex));
        if (furthest.isPresent()) {
            RaftClientReply reply = server.transferLeadership(request(furthest.get().id()));
            if (!reply.isSuccess()) {
                endTransfer();
                throw reply.getException();
            }
        }
        return furthest.map(LeadershipTransfer::peer);
    }

    /**
     * If the request to the successor fails immediately, Ratis 3.3.0 reports the failure but keeps
     * the transfer pending, and rejects all writes until the next election. No public method ends a
     * transfer. The private one is looked up when the controller starts.
     */
    static Method endOfTransfer(String divisionClass) {
        try {
            Method end = Class.forName(divisionClass).getDeclaredMethod("onGroupLeaderElected");
            end.setAccessible(true);
            return end;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "this version of Ratis has no method %s.onGroupLeaderElected(): use the Ratis jars of this release"
                            .formatted(divisionClass),
                    e);
        }
    }

    private void endTransfer() throws IOException {
        try {
            endOfTransfer.invoke(server.getDivision(RatisNames.GROUP));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot end a failed transfer of leadership", e);
        }
    }

    /**
     * Waits for the successor to remove this controller. A successor rejects the request until the
     * first entry of its term is committed. No later leader is asked: the successor may have
     * stopped, and the remaining voters may then lack a majority.
     *
     * @param present the voters; the successor rejects the removal if they have changed
     */
    CommandReply removeItself(QuorumConfig.Peer successor, List<QuorumConfig.Peer> present) {
        List<QuorumConfig.Peer> rest =
                present.stream().filter(peer -> peer.id() != config.nodeId()).toList();
        long deadlineMs = clock.stopwatchMs() + REMOVAL_HAND_OVER_MS;
        while (true) {
            try {
                PeerProbe.changeMembers(successor, present, rest, config.keys());
                return new Accepted();
            } catch (IOException e) {
                if (clock.stopwatchMs() >= deadlineMs) {
                    return Rejected.because(
                            ErrorCode.REQUEST_TIMED_OUT,
                            "controller %d, which took over from controller %d, did not confirm the removal (%s): check"
                                    + " the voters before you retry",
                            successor.id(),
                            config.nodeId(),
                            String.valueOf(e.getMessage()));
                }
                pause();
            }
        }
    }

    /**
     * Repeats the transfer until any other voter leads. Ratis reports a failure unless the chosen
     * voter wins the election, which the third voter or this controller can also win.
     *
     * @param live the voters to choose from
     */
    Optional<QuorumConfig.Peer> awaitSuccessor(List<Integer> live) {
        long deadlineMs = clock.stopwatchMs() + REMOVAL_HAND_OVER_MS;
        Optional<QuorumConfig.Peer> successor = tryHandOver(live);
        while (successor.isEmpty() && clock.stopwatchMs() < deadlineMs) {
            pause();
            successor = tryHandOver(live);
        }
        return successor;
    }

    private Optional<QuorumConfig.Peer> tryHandOver(List<Integer> live) {
        try {
            QuorumStatus status = status();
            if (status.leaderId() == config.nodeId()) {
                return handOver(voter -> live.contains(voter.id()));
            }
            return status.voters().stream()
                    .filter(voter -> voter.id() == status.leaderId())
                    .findFirst()
                    .map(LeadershipTransfer::peer);
        } catch (IOException e) {
            LOG.info(
                    "controller {} could not transfer leadership for its removal: {}",
                    config.nodeId(),
                    e.getMessage());
            return Optional.empty();
        }
    }

    private static void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MS));
    }

    private List<QuorumStatus.Voter> voters() throws IOException {
        return status().voters();
    }

    private QuorumStatus status() throws IOException {
        return RatisStatus.of(config, server.getDivision(RatisNames.GROUP));
    }

    private TransferLeadershipRequest request(int successor) {
        return new TransferLeadershipRequest(
                clientId,
                server.getId(),
                RatisNames.GROUP,
                callIds.incrementAndGet(),
                RatisNames.peerId(successor),
                HAND_OVER_MS);
    }

    static QuorumConfig.Peer peer(QuorumStatus.Voter voter) {
        return new QuorumConfig.Peer(voter.id(), voter.host(), voter.port());
    }
}
