package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandCodec;
import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.CommandStamp;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.StampedCommand;
import io.taffrail.controller.decide.ClusterSize;
import io.taffrail.controller.decide.Decider;
import io.taffrail.controller.decide.FeatureRules;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.kernel.balance.JoinedNode;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Proposes the handlers' commands to the log, and waits at most for the client's timeout. */
final class Proposer {

    private static final long WAIT_MS_MIN = 100;
    private static final long WAIT_MS_MAX = 120_000;

    private final MetadataLog log;
    private final Loop loop;
    private final Clock clock;
    private final ClusterSize size;
    private final AtomicLong partitionsInFlight;

    /** Null unless this proposer belongs to one request. */
    private final @Nullable ProposalWindow window;

    private final AtomicInteger openReplies = new AtomicInteger();
    private @Nullable CompletableFuture<CommandReply> requestTimeout;

    Proposer(MetadataLog log, Loop loop, Clock clock, ClusterSize size) {
        this(log, loop, clock, size, new AtomicLong(), null);
    }

    private Proposer(
            MetadataLog log,
            Loop loop,
            Clock clock,
            ClusterSize size,
            AtomicLong partitionsInFlight,
            @Nullable ProposalWindow window) {
        this.partitionsInFlight = partitionsInFlight;
        this.window = window;
        this.loop = loop;
        this.log = log;
        this.clock = clock;
        this.size = size;
    }

    /**
     * A proposer for a request with any number of commands, which share the timeout of the first.
     * Only the request's handler may call it.
     */
    Proposer forRequest() {
        return new Proposer(log, loop, clock, size, partitionsInFlight, new ProposalWindow());
    }

    /**
     * The principal that the history records. For a forwarded request it is the original client.
     */
    static String principal(Exchange exchange) {
        return exchange.access().caller().principal().toString();
    }

    MetadataImage image() {
        return log.image();
    }

    boolean isVoter(JoinedNode node) {
        return log.quorum().voters().stream()
                .anyMatch(voter -> node.isAt(voter.host(), voter.port()));
    }

    long nowMs() {
        return clock.nowMs();
    }

    boolean isLeader() {
        return log.isLeader();
    }

    CompletableFuture<CommandReply> propose(
            ControllerCommand command, String principal, long timeoutMs) {
        MetadataImage image = log.image();
        long added = Math.max(0, ClusterSize.added(image, command));
        long inFlight = partitionsInFlight.getAndAdd(added);
        Optional<Rejected> tooLarge = size.rejection(image, command, inFlight);
        if (log.isLeader() && tooLarge.isPresent()) {
            partitionsInFlight.addAndGet(-added);
            return CompletableFuture.completedFuture(tooLarge.get());
        }
        Supplier<CompletableFuture<CommandReply>> proposal =
                () ->
                        log.propose(command, principal)
                                .whenComplete((_, _) -> partitionsInFlight.addAndGet(-added));
        if (window == null) {
            return withTimeout(proposal.get(), timeoutMs);
        }
        CompletableFuture<CommandReply> timeout =
                openReplies.getAndIncrement() == 0 || requestTimeout == null
                        ? withTimeout(new CompletableFuture<>(), timeoutMs)
                        : requestTimeout;
        requestTimeout = timeout;
        CompletableFuture<CommandReply> reply = window.add(proposal);
        var _ = timeout.thenAccept(reply::complete);
        var _ =
                reply.whenComplete((_, _) -> {
                    if (openReplies.decrementAndGet() == 0) {
                        // Until then, the timeout refers to every reply.
                        timeout.cancel(false);
                    }
                });
        return reply;
    }

    private CompletableFuture<CommandReply> withTimeout(
            CompletableFuture<CommandReply> reply, long timeoutMs) {
        long waitMs = Math.clamp(timeoutMs, WAIT_MS_MIN, WAIT_MS_MAX);
        return loop.completeOnTimeout(
                reply,
                Rejected.because(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "the change was not committed within %d ms: a majority of controllers may be down, and it"
                                + " may still be applied later",
                        waitMs),
                waitMs);
    }

    /**
     * Commits a command that changes nothing.
     *
     * @return whether the image then has every change that was committed before this call
     */
    CompletableFuture<Boolean> confirmLeadership() {
        return log.image().clusterId().isEmpty()
                ? CompletableFuture.completedFuture(true)
                : propose(CommandCodec.NO_CHANGE, "Controller", WAIT_MS_MAX)
                        .thenApply(Accepted.class::isInstance);
    }

    /** Computes the reply to a command without logging or applying it. */
    CompletableFuture<CommandReply> dryRun(ControllerCommand command, String principal) {
        if (!log.isLeader()) {
            return CompletableFuture.completedFuture(
                    Rejected.because(
                            ErrorCode.NOT_CONTROLLER,
                            "this is not the active controller: send the request to the active controller"));
        }
        MetadataImage image = log.image();
        Optional<Rejected> rejection =
                FeatureRules.rejection(image, command)
                        .or(() -> size.rejection(image, command, partitionsInFlight.get()));
        if (rejection.isPresent()) {
            return CompletableFuture.completedFuture(rejection.get());
        }
        var stamp = new CommandStamp(clock.nowMs(), clock.nanoTime(), principal);
        return CompletableFuture.completedFuture(
                Decider.decide(image, image.appliedIndex() + 1, new StampedCommand(stamp, command))
                        .reply());
    }

    CompletableFuture<CommandReply> submit(
            ControllerCommand command, String principal, long timeoutMs, boolean validateOnly) {
        return validateOnly ? dryRun(command, principal) : propose(command, principal, timeoutMs);
    }

    /** Runs the action when all replies are complete. */
    static void whenAll(List<? extends CompletableFuture<?>> replies, Runnable action) {
        CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new)).thenRun(action);
    }
}
