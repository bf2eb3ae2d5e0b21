package io.taffrail.controller.quorum;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Changes the voters on the leader (KIP-853). A voter change is not a command but a Raft
 * configuration entry, which both the old and the new majority must accept.
 */
final class RatisVoters {

    private final QuorumConfig config;
    private final RaftServer server;
    private final LeadershipTransfer transfer;
    private final ClientId clientId = ClientId.randomId();
    private long callId;

    RatisVoters(QuorumConfig config, RaftServer server, LeadershipTransfer transfer) {
        this.config = config;
        this.server = server;
        this.transfer = transfer;
    }

    CompletableFuture<CommandReply> change(VoterChange change) {
        List<QuorumConfig.Peer> current;
        try {
            current =
                    server.getDivision(RatisNames.GROUP).getRaftConf().getCurrentPeers().stream()
                            .map(RatisNames::peer)
                            .toList();
        } catch (IOException e) {
            return CompletableFuture.completedFuture(unknownOutcome(change, e));
        }
        Optional<Rejected> rejection = rejection(change, current);
        if (rejection.isPresent()) {
            return CompletableFuture.completedFuture(rejection.get());
        }
        if (change instanceof VoterChange.Add) {
            return submit(change, config.withAddresses(current));
        }
        // A removal blocks on other controllers, so it runs on its own thread.
        return CompletableFuture.supplyAsync(
                () -> remove(change, current),
                task -> Thread.ofPlatform().daemon().name("voter-removal").start(task));
    }

    /**
     * Ratis uses the new members as soon as the change is in the log. Without a majority of them it
     * can neither commit nor revert the change, and can never elect a leader again.
     */
    private CommandReply remove(VoterChange change, List<QuorumConfig.Peer> current) {
        return withLiveMajority(
                change,
                current,
                live ->
                        change.id() == config.nodeId()
                                ? removeItself(change, current, live)
                                : submit(change, current).join());
    }

    private CommandReply removeItself(
            VoterChange change, List<QuorumConfig.Peer> current, List<Integer> live) {
        Optional<QuorumConfig.Peer> successor = transfer.awaitSuccessor(live);
        if (successor.isEmpty()) {
            return Rejected.because(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "controller %d is the leader and was not removed, because no other voter took over within %d"
                            + " ms: check that the others are running, and retry",
                    config.nodeId(),
                    LeadershipTransfer.REMOVAL_HAND_OVER_MS);
        }
        // A voter can stop during the transfer.
        return withLiveMajority(
                change,
                current,
                _ -> transfer.removeItself(successor.get(), config.withAddresses(current)));
    }

    /** Runs the step with the ids of a majority of the remaining voters, if so many respond. */
    private CommandReply withLiveMajority(
            VoterChange change,
            List<QuorumConfig.Peer> current,
            Function<List<Integer>, CommandReply> step) {
        List<QuorumConfig.Peer> remaining = changed(change, current);
        int needed = remaining.size() / 2 + 1;
        List<Integer> live;
        try (var probe = new PeerProbe(remaining, config.keys())) {
            live =
                    remaining.stream()
                            .map(QuorumConfig.Peer::id)
                            .filter(id -> id == config.nodeId() || probe.logEnd(id).isPresent())
                            .limit(needed)
                            .toList();
        } catch (IOException e) {
            return unknownOutcome(change, e);
        }
        if (live.size() < needed) {
            return Rejected.because(
                    ErrorCode.INVALID_REQUEST,
                    "controller %d cannot be removed: of the remaining voters %s only %s respond, and a majority is %d. Start the others or remove them first",
                    change.id(),
                    remaining.stream().map(QuorumConfig.Peer::id).toList(),
                    live,
                    needed);
        }
        return step.apply(live);
    }

    private CompletableFuture<CommandReply> submit(
            VoterChange change, List<QuorumConfig.Peer> current) {
        try {
            return server.setConfigurationAsync(request(current, changed(change, current)))
                    .handle((reply, failure) -> reply(change, reply, failure));
        } catch (IOException e) {
            return CompletableFuture.completedFuture(unknownOutcome(change, e));
        }
    }

    static Optional<Rejected> rejection(VoterChange change, List<QuorumConfig.Peer> current) {
        List<Integer> ids = current.stream().map(QuorumConfig.Peer::id).toList();
        return switch (change) {
            case VoterChange.Add add when ids.contains(add.id()) ->
                    reject(
                            ErrorCode.DUPLICATE_VOTER,
                            "controller %d is already one of the voters %s",
                            add.id(),
                            ids);
            case VoterChange.Add _ -> Optional.empty();
            case VoterChange.Remove remove when !ids.contains(remove.id()) ->
                    reject(
                            ErrorCode.VOTER_NOT_FOUND,
                            "controller %d is not one of the voters %s",
                            remove.id(),
                            ids);
            case VoterChange.Remove remove when ids.size() == 1 ->
                    reject(
                            ErrorCode.INVALID_REQUEST,
                            "controller %d is the last voter: add another first",
                            remove.id());
            case VoterChange.Remove _ -> Optional.empty();
        };
    }

    private static List<QuorumConfig.Peer> changed(
            VoterChange change, List<QuorumConfig.Peer> current) {
        var changed = new ArrayList<>(current);
        switch (change) {
            case VoterChange.Add add -> changed.add(add.peer());
            case VoterChange.Remove remove -> changed.removeIf(peer -> peer.id() == remove.id());
        }
        return changed;
    }

    private synchronized SetConfigurationRequest request(
            List<QuorumConfig.Peer> from, List<QuorumConfig.Peer> to) {
        callId++;
        return new SetConfigurationRequest(
                clientId, server.getId(), RatisNames.GROUP, callId, PeerProbe.change(from, to));
    }

    private static CommandReply reply(
            VoterChange change, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
        if (reply != null && reply.isSuccess()) {
            return new Accepted();
        }
        Throwable failed = failure instanceof CompletionException ? failure.getCause() : failure;
        Throwable cause = reply == null ? failed : reply.getException();
        return switch (cause) {
            case NotLeaderException _ -> notController();
            case LeaderNotReadyException _ -> notController();
            case LeaderSteppingDownException _ -> notController();
            case ReconfigurationInProgressException _ ->
                    Rejected.because(
                            ErrorCode.REQUEST_TIMED_OUT,
                            "another voter change is in progress: wait for it to complete, and check the voters before"
                                    + " you retry");
            case ReconfigurationTimeoutException _ ->
                    Rejected.because(
                            ErrorCode.REQUEST_TIMED_OUT,
                            "controller %d did not catch up, so the voters are unchanged: start it with that id and"
                                    + " an empty directory at the address that you specified",
                            change.id());
            case null, default -> unknownOutcome(change, cause);
        };
    }

    private static CommandReply notController() {
        return Rejected.because(
                ErrorCode.NOT_CONTROLLER,
                "this is no longer the active controller: send the request to the active controller");
    }

    private static Rejected unknownOutcome(VoterChange change, @Nullable Throwable cause) {
        return Rejected.because(
                ErrorCode.REQUEST_TIMED_OUT,
                "the quorum did not respond about controller %d (%s): check the voters before you retry",
                change.id(),
                cause == null ? "no reason given" : String.valueOf(cause.getMessage()));
    }

    private static Optional<Rejected> reject(ErrorCode reason, String message, Object... values) {
        return Optional.of(Rejected.because(reason, message, values));
    }
}
