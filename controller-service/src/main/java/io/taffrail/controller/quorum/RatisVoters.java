package io.taffrail.controller.quorum;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Refused;
import io.taffrail.kernel.fault.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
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
        List<QuorumConfig.Peer> present;
        try {
            present =
                    server.getDivision(RatisNames.GROUP).getRaftConf().getCurrentPeers().stream()
                            .map(RatisNames::peer)
                            .toList();
        } catch (IOException e) {
            return CompletableFuture.completedFuture(unknownOutcome(change, e));
        }
        Optional<Refused> objection = objection(change, present);
        if (objection.isPresent()) {
            return CompletableFuture.completedFuture(objection.get());
        }
        if (change instanceof VoterChange.Add) {
            return submit(change, config.withAddresses(present));
        }
        // A removal blocks on other controllers, so it runs on its own thread.
        return CompletableFuture.supplyAsync(
                () -> remove(change, present),
                task -> Thread.ofPlatform().daemon().name("voter-removal").start(task));
    }

    /**
     * Ratis uses the new members as soon as the change is in the log. Without a majority of them it
     * can neither commit nor revert the change, and can never elect a leader again.
     */
    private CommandReply remove(VoterChange change, List<QuorumConfig.Peer> present) {
        List<QuorumConfig.Peer> remaining = changed(change, present);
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
            return Refused.because(
                    ErrorCode.INVALID_REQUEST,
                    "controller %d cannot be removed: of the remaining voters %s only %s respond, and a majority is %d. Start the others or remove them first",
                    change.id(),
                    remaining.stream().map(QuorumConfig.Peer::id).toList(),
                    live,
                    needed);
        }
        return change.id() == config.nodeId()
                ? transfer.removeItself()
                : submit(change, present).join();
    }

    private CompletableFuture<CommandReply> submit(
            VoterChange change, List<QuorumConfig.Peer> present) {
        try {
            return server.setConfigurationAsync(request(present, changed(change, present)))
                    .handle((reply, failure) -> reply(change, reply, failure));
        } catch (IOException e) {
            return CompletableFuture.completedFuture(unknownOutcome(change, e));
        }
    }

    static Optional<Refused> objection(VoterChange change, List<QuorumConfig.Peer> present) {
        List<Integer> ids = present.stream().map(QuorumConfig.Peer::id).toList();
        return switch (change) {
            case VoterChange.Add add when ids.contains(add.id()) ->
                    refused(
                            ErrorCode.DUPLICATE_VOTER,
                            "controller %d is already one of the voters %s",
                            add.id(),
                            ids);
            case VoterChange.Add _ -> Optional.empty();
            case VoterChange.Remove remove when !ids.contains(remove.id()) ->
                    refused(
                            ErrorCode.VOTER_NOT_FOUND,
                            "controller %d is not one of the voters %s",
                            remove.id(),
                            ids);
            case VoterChange.Remove remove when ids.size() == 1 ->
                    refused(
                            ErrorCode.INVALID_REQUEST,
                            "controller %d is the last voter: add another first",
                            remove.id());
            case VoterChange.Remove _ -> Optional.empty();
        };
    }

    private static List<QuorumConfig.Peer> changed(
            VoterChange change, List<QuorumConfig.Peer> present) {
        var changed = new ArrayList<>(present);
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
            case NotLeaderException _ -> lost();
            case LeaderNotReadyException _ -> lost();
            case LeaderSteppingDownException _ -> lost();
            case ReconfigurationInProgressException _ ->
                    Refused.because(
                            ErrorCode.REQUEST_TIMED_OUT,
                            "another voter change is in progress: wait for it to complete, and check the voters before"
                                    + " you retry");
            case ReconfigurationTimeoutException _ ->
                    Refused.because(
                            ErrorCode.REQUEST_TIMED_OUT,
                            "controller %d did not catch up, so the voters are unchanged: start it with that id and"
                                    + " an empty directory at the address that you specified",
                            change.id());
            case null, default -> unknownOutcome(change, cause);
        };
    }

    private static CommandReply lost() {
        return Refused.because(
                ErrorCode.NOT_CONTROLLER,
                "this is no longer the active controller: send the request to the active controller");
    }

    private static Refused unknownOutcome(VoterChange change, @Nullable Throwable cause) {
        return Refused.because(
                ErrorCode.REQUEST_TIMED_OUT,
                "the quorum did not respond about controller %d (%s): check the voters before you retry",
                change.id(),
                cause == null ? "no reason given" : String.valueOf(cause.getMessage()));
    }

    private static Optional<Refused> refused(ErrorCode reason, String message, Object... values) {
        return Optional.of(Refused.because(reason, message, values));
    }
}
