package io.taffrail.controller.balance;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.UnregisterNode;
import io.taffrail.controller.decide.DefaultReplicasRules;
import io.taffrail.controller.decide.RebalanceRules;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.controller.quorum.QuorumStatus;
import io.taffrail.controller.quorum.VoterChange;
import io.taffrail.kernel.balance.JoinedNode;
import io.taffrail.kernel.balance.RebalanceState;
import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Loop;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@link DefaultReplicasRules} and {@link RebalanceRules} on the active controller, one
 * step at a time.
 */
public final class RebalanceWatch implements MetadataLog.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(RebalanceWatch.class);
    private static final String PRINCIPAL = "Controller";
    private static final long INTERVAL_MS = 500;
    private static final long RETRY_MS = 5_000;

    /** After this time, the gateway that was submitting the reassignments counts as failed. */
    private static final long SUBMISSION_MS_MAX = 60_000;

    private final MetadataLog log;
    private final Loop loop;

    // Owned by the loop.
    private int term;
    private long submittingMs;

    /** The history attributes the last steps of a rebalance to the user who started it. */
    private volatile String author = PRINCIPAL;

    public RebalanceWatch(MetadataLog log, Loop loop) {
        this.log = log;
        this.loop = loop;
    }

    @Override
    public void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after) {
        RebalanceState state = RebalanceState.of(after);
        if (state != null && !state.equals(RebalanceState.of(before))) {
            author = entry.principal();
        }
    }

    @Override
    public void onSnapshot(MetadataImage image) {
        author = PRINCIPAL;
    }

    @Override
    public void onLeadership(boolean isLeader) {
        loop.execute(() -> {
            term++;
            submittingMs = 0;
            if (isLeader) {
                checkAfter(INTERVAL_MS, term);
            }
        });
    }

    private void checkAfter(long delayMs, int ofTerm) {
        loop.schedule(
                delayMs,
                () -> {
                    if (ofTerm == term) {
                        step().thenCombine(
                                        adaptDefaults(),
                                        (one, other) -> one instanceof Rejected ? one : other)
                                .whenComplete(
                                        (reply, _) -> loop.execute(() -> onReply(reply, ofTerm)));
                    }
                });
    }

    private void onReply(@Nullable CommandReply reply, int ofTerm) {
        if (reply instanceof Rejected rejected) {
            LOG.warn(
                    "cannot finish a rebalance, a decommission or a change of the defaults yet: {}",
                    rejected.rejected().message());
        }
        checkAfter(reply instanceof Rejected ? RETRY_MS : INTERVAL_MS, ofTerm);
    }

    private CompletableFuture<CommandReply> step() {
        MetadataImage image = log.image();
        RebalanceState state = RebalanceState.of(image);
        submittingMs = state == null || state.isSubmitted() ? 0 : submittingMs + INTERVAL_MS;

        if (state == null) {
            return RebalanceRules.unregistration(image)
                    .map(this::remove)
                    .orElseGet(() -> propose(List.of(), PRINCIPAL));
        }
        boolean mayFinish = state.isSubmitted() || submittingMs > SUBMISSION_MS_MAX;
        return propose(mayFinish ? RebalanceRules.finish(image, state) : List.of(), author);
    }

    private CompletableFuture<CommandReply> adaptDefaults() {
        Map<String, String> before = log.image().configs(ClusterSettings.DEFAULTS);
        return propose(DefaultReplicasRules.defaults(log.image()), PRINCIPAL)
                .thenApply(reply -> {
                    Map<String, String> after = log.image().configs(ClusterSettings.DEFAULTS);
                    if (!after.equals(before)) {
                        LOG.info("the number of brokers has changed the defaults to {}", after);
                    }
                    return reply;
                });
    }

    /** Stops at the first rejection. */
    private CompletableFuture<CommandReply> propose(
            List<ControllerCommand> commands, String principal) {
        CompletableFuture<CommandReply> last = CompletableFuture.completedFuture(new Accepted());
        for (ControllerCommand command : commands) {
            last =
                    last.thenCompose(reply ->
                            reply instanceof Rejected
                                    ? CompletableFuture.completedFuture(reply)
                                    : log.propose(command, principal));
        }
        return last;
    }

    /**
     * An unregistered broker's process exits, so a controller in it must leave the quorum first.
     */
    private CompletableFuture<CommandReply> remove(UnregisterNode command) {
        for (QuorumStatus.Voter voter : log.quorum().voters()) {
            if (JoinedNode.brokerAt(log.image(), voter.host(), voter.port())
                    .equals(Optional.of(command.nodeId()))) {
                return log.changeVoters(new VoterChange.Remove(voter.id()), PRINCIPAL);
            }
        }
        return log.propose(command, PRINCIPAL);
    }
}
