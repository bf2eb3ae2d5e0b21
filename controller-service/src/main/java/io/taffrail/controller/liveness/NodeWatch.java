package io.taffrail.controller.liveness;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.liveness.Heartbeats.Heartbeat;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Turns heartbeats, closed connections and timeouts into commands while this controller is the
 * leader. Drives {@link Heartbeats}, which is owned by the loop.
 */
public final class NodeWatch implements MetadataLog.Listener {

    private static final String PRINCIPAL = "Controller";
    private static final int CHECKS_PER_SESSION = 8;

    private static final long CHECK_MS_MAX = 250;

    /** The interval after an election, while clients may be waiting for a node to be fenced. */
    private static final long AWAITING_CHECK_MS = 50;

    private final MetadataLog log;
    private final Loop loop;
    private final Clock clock;
    private final long checkMs;

    // Owned by the loop.
    private final Heartbeats heartbeats;
    private final AbsentGateways absentGateways = new AbsentGateways();
    private final Set<ControllerCommand> pendingFences = new HashSet<>();
    private int term;
    private long checkedMs;

    private volatile boolean retired;

    public NodeWatch(
            MetadataLog log,
            Loop loop,
            Clock clock,
            long sessionTimeoutMs,
            boolean fencesOnDisconnect) {
        this.log = log;
        this.loop = loop;
        this.clock = clock;
        this.heartbeats = new Heartbeats(sessionTimeoutMs, fencesOnDisconnect);
        this.checkMs = Math.clamp(sessionTimeoutMs / CHECKS_PER_SESSION, 1, CHECK_MS_MAX);
    }

    /**
     * Queues a heartbeat.
     *
     * @param connection identifies the connection
     * @param onFirst called if the connection is new for the node; the caller must then report its
     *     close to {@link #closed}
     * @param onDone called on any thread when the change that the heartbeat requested is decided or
     *     has failed
     * @return false if the loop is overloaded and the heartbeat was dropped
     */
    public boolean onHeartbeat(
            Heartbeat heartbeat, Object connection, Runnable onFirst, Runnable onDone) {
        return loop.offer(() -> {
            if (heartbeats.onHeartbeat(
                    heartbeat.nodeId(), heartbeat.epoch(), connection, nowMs())) {
                onFirst.run();
            }
            Heartbeats.commandFor(log.image(), heartbeat)
                    .ifPresentOrElse(command -> propose(command, _ -> onDone.run()), onDone);
        });
    }

    /** As {@link Heartbeats#rejection}; completes on the loop. */
    public CompletableFuture<Optional<Rejected>> rejection(
            RegisterNode command, long previousEpoch) {
        return CompletableFuture.supplyAsync(
                () ->
                        log.isLeader()
                                ? heartbeats.rejection(log.image(), command, previousEpoch, nowMs())
                                : Optional.empty(),
                loop::execute);
    }

    /** Reports that a registered process has repeated its registration. */
    public void onFound(int nodeId) {
        loop.execute(() -> heartbeats.onFound(nodeId, nowMs()));
    }

    /** Reports that a node's connection has closed. */
    public void closed(int nodeId, Object connection) {
        if (retired) {
            return;
        }
        loop.execute(() ->
                heartbeats
                        .closed(log.image(), nodeId, connection, checkForPause())
                        .ifPresent(this::fence));
    }

    /**
     * Ignores closed connections from here on. Called before this controller closes all connections
     * itself, which is no sign of a node failure.
     */
    public void retire() {
        retired = true;
    }

    @Override
    public void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after) {}

    @Override
    public void onSnapshot(MetadataImage image) {}

    @Override
    public void onLeadership(boolean isLeader) {
        loop.execute(() -> {
            term++;
            checkedMs = nowMs();
            pendingFences.clear();
            if (isLeader) {
                heartbeats.begin(log.image(), nowMs());
                absentGateways.begin();
                check(term);
            }
        });
    }

    private void check(int ofTerm) {
        if (ofTerm != term) {
            return;
        }
        long nowMs = checkForPause();
        MetadataImage image = log.image();
        if (heartbeats.isAwaitingNodes()) {
            log.predecessor().ifPresent(lost -> heartbeats.onPredecessor(image, lost, nowMs));
        }
        heartbeats.expired(image, nowMs).forEach(this::fence);
        absentGateways.expired(image, nowMs).forEach(this::fence);
        long dueMs =
                heartbeats.isAwaitingNodes() ? AWAITING_CHECK_MS : heartbeats.nextExpiryMs(nowMs);
        loop.schedule(Math.min(checkMs, dueMs), () -> check(ofTerm));
    }

    /** Returns the current time. A missed check means that this process was paused. */
    private long checkForPause() {
        long nowMs = nowMs();
        long lateMs = nowMs - checkedMs - checkMs;
        if (lateMs > checkMs) {
            heartbeats.resumed(lateMs, nowMs);
        }
        checkedMs = nowMs;
        return nowMs;
    }

    /**
     * Proposes the command unless it is pending. Duplicates queued behind a slow log would fence
     * the node again after it returns.
     */
    private void fence(ControllerCommand command) {
        if (pendingFences.add(command)) {
            propose(command, _ -> loop.execute(() -> pendingFences.remove(command)));
        }
    }

    private void propose(ControllerCommand command, Consumer<CommandReply> onReply) {
        log.propose(command, PRINCIPAL).thenAccept(onReply);
    }

    private long nowMs() {
        return clock.stopwatchMs();
    }
}
