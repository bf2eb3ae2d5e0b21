package io.taffrail.simulation.cluster;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandStamp;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.StampedCommand;
import io.taffrail.controller.decide.Decider;
import io.taffrail.controller.decide.RebalanceRules;
import io.taffrail.controller.liveness.Heartbeats;
import io.taffrail.controller.liveness.Heartbeats.Heartbeat;
import io.taffrail.kernel.balance.JoinedNode;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controllers as seen by other nodes: an ordered log that applies the production rules and
 * sometimes has no leader. A command sent to a leader that is then lost may or may not be
 * committed, and its sender gets no response.
 */
public final class SimControllers {

    public static final int ID = 0;

    private static final Logger LOG = LoggerFactory.getLogger(SimControllers.class);

    private static final long COMMIT_NS_MAX = 3_000_000;
    private static final int SESSION_MS = 2_000;
    private static final int CHECK_MS = 250;

    private final SimScheduler scheduler;
    private final Random random;
    private final SimClock clock;
    private final SimProcess process;
    private final Heartbeats heartbeats = new Heartbeats(SESSION_MS);
    private final List<MetadataEntry> entries = new ArrayList<>();
    private final List<Consumer<List<MetadataEntry>>> waiting = new ArrayList<>();
    private final Consumer<MetadataImage> onApplied;
    private final List<JoinedNode> voters = new ArrayList<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private boolean hasLeader = true;
    private int term;
    private long lastCommitNs;

    /**
     * The response to a heartbeat.
     *
     * @param isRegistered whether the node is registered with the heartbeat's epoch
     */
    record HeartbeatStatus(boolean isRegistered, boolean isFenced, boolean mayStop) {}

    /**
     * @param onApplied called with each image as soon as it is committed
     */
    public SimControllers(
            SimScheduler scheduler, Random random, Consumer<MetadataImage> onApplied) {
        this.scheduler = scheduler;
        this.random = random;
        this.clock = new SimClock(scheduler);
        this.process = new SimProcess(scheduler);
        this.onApplied = onApplied;
        process.after(0, this::checkSessions);
    }

    /** The process that receives messages to the controllers. */
    public SimProcess process() {
        return process;
    }

    /** The committed metadata, which no node may have received yet. */
    public MetadataImage image() {
        return image;
    }

    /** Whether there is a leader to respond. */
    boolean hasLeader() {
        return hasLeader;
    }

    /** Removes the leader for a while. The next leader starts without any heartbeats. */
    void changeLeader(long withoutMs) {
        if (!hasLeader) {
            return;
        }
        hasLeader = false;
        term++;
        waiting.clear();
        process.after(
                withoutMs * 1_000_000,
                () -> {
                    hasLeader = true;
                    heartbeats.begin(image, nowMs());
                });
    }

    /**
     * @param onReply called with the decision, or never if the leader is lost first
     */
    public void propose(ControllerCommand command, Consumer<CommandReply> onReply) {
        int ofTerm = term;
        lastCommitNs =
                Math.max(lastCommitNs, scheduler.nowNs()) + 1 + random.nextLong(COMMIT_NS_MAX);
        process.after(
                lastCommitNs - scheduler.nowNs(),
                () -> {
                    if (ofTerm == term) {
                        onReply.accept(apply(command));
                    } else if (random.nextBoolean()) {
                        apply(command);
                    }
                });
    }

    /** Adds the controller of a joining node to the quorum. */
    public void addVoter(JoinedNode node) {
        voters.add(node);
    }

    /**
     * Like the registration handler, rejects a second process of a live broker before the command
     * is logged.
     */
    void register(RegisterNode command, long previousEpoch, Consumer<CommandReply> onReply) {
        heartbeats
                .rejection(image, command, previousEpoch, nowMs())
                .or(() -> RebalanceRules.uncommittedJoinRejection(image, command, voters::contains))
                .ifPresentOrElse(onReply, () -> propose(command, onReply));
    }

    private CommandReply apply(ControllerCommand command) {
        long index = entries.size() + 1;
        var stamp = new CommandStamp(clock.nowMs(), random.nextLong(), "Simulation");
        Decision<MetadataEvent, CommandReply> decision =
                Decider.decide(image, index, new StampedCommand(stamp, command));
        var entry = new MetadataEntry(index, stamp.nowMs(), stamp.principal(), decision.events());
        LOG.info("{} ms: {} makes {}", nowMs(), command, entry);
        entries.add(entry);
        image = image.evolve(entry);
        onApplied.accept(image);
        var woken = List.copyOf(waiting);
        waiting.clear();
        woken.forEach(each -> each.accept(List.of(entry)));
        return decision.reply();
    }

    /**
     * Returns all entries after the index, or else the next entry once it is committed.
     *
     * @param mayWait whether to wait instead of returning an empty response
     */
    void follow(long afterIndex, boolean mayWait, Consumer<List<MetadataEntry>> onEntries) {
        if (afterIndex < entries.size() || !mayWait) {
            onEntries.accept(List.copyOf(entries.subList((int) afterIndex, entries.size())));
        } else {
            waiting.add(onEntries);
        }
    }

    /**
     * @param connection identifies the node's process
     */
    void heartbeat(Heartbeat heartbeat, Object connection, Consumer<HeartbeatStatus> onStatus) {
        if (!isRegistered(heartbeat)) {
            onStatus.accept(new HeartbeatStatus(false, true, false));
            return;
        }
        heartbeats.onHeartbeat(heartbeat.nodeId(), heartbeat.epoch(), connection, nowMs());
        Heartbeats.commandFor(image, heartbeat)
                .ifPresentOrElse(
                        command -> propose(command, _ -> onStatus.accept(status(heartbeat))),
                        () -> onStatus.accept(status(heartbeat)));
    }

    private boolean isRegistered(Heartbeat heartbeat) {
        NodeImage node = image.node(heartbeat.nodeId());
        return node != null && node.epoch() == heartbeat.epoch();
    }

    private HeartbeatStatus status(Heartbeat heartbeat) {
        NodeImage node = image.node(heartbeat.nodeId());
        if (node == null || node.epoch() != heartbeat.epoch()) {
            return new HeartbeatStatus(false, true, false);
        }
        boolean hasHandedOver = node.inControlledShutdown() || node.fenced();
        return new HeartbeatStatus(true, node.fenced(), heartbeat.wantsShutdown() && hasHandedOver);
    }

    /** Handles the close of a node's last connection. */
    public void closed(int nodeId, Object connection) {
        if (hasLeader) {
            heartbeats
                    .closed(image, nodeId, connection, nowMs())
                    .ifPresent(command -> propose(command, _ -> {}));
        }
    }

    private void checkSessions() {
        if (hasLeader) {
            heartbeats.expired(image, nowMs()).forEach(command -> propose(command, _ -> {}));
        }
        process.after(CHECK_MS * 1_000_000L, this::checkSessions);
    }

    private long nowMs() {
        return clock.nanoTime() / 1_000_000;
    }
}
