package io.taffrail.simulation.cluster;

import io.taffrail.controller.api.ControllerHandlers;
import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandStamp;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.StampedCommand;
import io.taffrail.controller.decide.Decider;
import io.taffrail.controller.liveness.NodeWatch;
import io.taffrail.controller.quorum.EntryFeed;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.controller.quorum.QuorumStatus;
import io.taffrail.controller.quorum.VoterChange;
import io.taffrail.kernel.balance.JoinedNode;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.link.LinkConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Listener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The production controller's handlers on a simulated log, which applies the production rules and
 * sometimes has no leader. A command that was sent to a lost leader may or may not be committed.
 */
public final class SimControllers {

    public static final int ID = 0;

    private static final Logger LOG = LoggerFactory.getLogger(SimControllers.class);
    private static final long COMMIT_NS_MAX = 3_000_000;
    private static final int SESSION_MS = 2_000;
    private static final int FOLLOWED_EVENTS_MAX = 200;
    private static final long HEARTBEAT_MS = 500;
    private static final long RETRY_MS = 40;

    private final SimScheduler scheduler;
    private final Random random;
    private final SimClock clock;
    private final SimProcess process;
    private final NodeAddress address;
    private final Consumer<MetadataImage> onApplied;
    private final List<MetadataLog.Listener> listeners = new ArrayList<>();
    private final List<QuorumStatus.Voter> voters = new ArrayList<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private boolean hasLeader = true;
    private int term;
    private long lastCommitNs;

    /**
     * @param onApplied called with each image as soon as it is committed
     */
    public SimControllers(SimNetwork network, Random random, Consumer<MetadataImage> onApplied) {
        this.scheduler = network.scheduler();
        this.random = random;
        this.clock = new SimClock(scheduler);
        this.process = new SimProcess(scheduler);
        this.address = network.newAddress();
        this.onApplied = onApplied;
        var log = new Log();
        var loop = new SimLoop(process, Integer.MAX_VALUE);
        var feed = new EntryFeed(FOLLOWED_EVENTS_MAX);
        var watch = new NodeWatch(log, loop, clock, SESSION_MS, true);
        log.listen(feed);
        log.listen(watch);
        var sockets = new SimTransport(network, ID, process, () -> "controller");
        sockets.serve(ControllerHandlers.of(log, feed, watch, loop, clock, Map.of()), log::image);
        sockets.listen(address);
        setLeader(true);
    }

    NodeAddress address() {
        return address;
    }

    /** The settings of the link of a node that listens at that address. */
    public LinkConfig linkOf(int nodeId, UUID incarnationId, NodeAddress at) {
        return new LinkConfig(
                List.of(address),
                nodeId,
                incarnationId,
                () -> List.of(new Endpoint(Endpoint.KAFKA, at.host(), at.port())),
                null,
                HEARTBEAT_MS,
                RETRY_MS);
    }

    /** The committed metadata, which no node may have received yet. */
    public MetadataImage image() {
        return image;
    }

    /** Continues from a copy of another cluster's metadata. Call before any node starts. */
    public void restore(MetadataImage copy) {
        image = copy;
        listeners.forEach(each -> each.onSnapshot(copy));
        setLeader(true);
    }

    boolean hasLeader() {
        return hasLeader;
    }

    /** Removes the leader for a while. The next leader starts without any heartbeats. */
    void changeLeader(long withoutMs) {
        if (hasLeader) {
            term++;
            setLeader(false);
            process.after(withoutMs * 1_000_000, () -> setLeader(true));
        }
    }

    private void setLeader(boolean isLeader) {
        hasLeader = isLeader;
        listeners.forEach(each -> each.onLeadership(isLeader));
    }

    /**
     * @param onReply called with the decision, or never if the leader is lost first
     */
    public void propose(ControllerCommand command, Consumer<CommandReply> onReply) {
        commit(command, onReply, () -> {});
    }

    private void commit(
            ControllerCommand command, Consumer<CommandReply> onReply, Runnable onUnknown) {
        int ofTerm = term;
        lastCommitNs =
                Math.max(lastCommitNs, scheduler.nowNs()) + 1 + random.nextLong(COMMIT_NS_MAX);
        process.after(
                lastCommitNs - scheduler.nowNs(),
                () -> {
                    if (ofTerm == term) {
                        onReply.accept(apply(command));
                        return;
                    }
                    if (random.nextBoolean()) {
                        apply(command);
                    }
                    onUnknown.run();
                });
    }

    /** Adds the controller of a joining node to the quorum. */
    public void addVoter(JoinedNode node) {
        voters.add(new QuorumStatus.Voter(voters.size(), node.host(), node.port(), 0, 0));
    }

    private CommandReply apply(ControllerCommand command) {
        MetadataImage before = image;
        long index = before.appliedIndex() + 1;
        var stamp = new CommandStamp(clock.nowMs(), random.nextLong(), "Simulation");
        Decision<MetadataEvent, CommandReply> decision =
                Decider.decide(before, index, new StampedCommand(stamp, command));
        var entry = new MetadataEntry(index, stamp.nowMs(), stamp.principal(), decision.events());
        LOG.info("{} ms: {} makes {}", scheduler.nowNs() / 1_000_000, command, entry);
        image = before.evolve(entry);
        onApplied.accept(image);
        listeners.forEach(each -> each.onApplied(entry, before, image));
        return decision.reply();
    }

    private final class Log implements MetadataLog {

        @Override
        public CompletableFuture<CommandReply> propose(
                ControllerCommand command, String principal) {
            var reply = new CompletableFuture<CommandReply>();
            if (hasLeader) {
                commit(
                        command,
                        reply::complete,
                        () ->
                                reply.complete(
                                        CommandReply.Rejected.because(
                                                ErrorCode.REQUEST_TIMED_OUT,
                                                "the leader was lost")));
            } else {
                reply.complete(
                        CommandReply.Rejected.because(
                                ErrorCode.NOT_CONTROLLER, "there is no leader"));
            }
            return reply;
        }

        @Override
        public void listen(Listener listener) {
            listeners.add(listener);
        }

        @Override
        public MetadataImage image() {
            return image;
        }

        @Override
        public boolean isLeader() {
            return hasLeader;
        }

        @Override
        public int leaderId() {
            return hasLeader ? ID : -1;
        }

        @Override
        public QuorumStatus quorum() {
            return new QuorumStatus(leaderId(), term, image.appliedIndex(), voters);
        }

        @Override
        public CompletableFuture<CommandReply> changeVoters(VoterChange change, String principal) {
            throw new Violation("no simulated node changes the voters");
        }

        @Override
        public void start() {}

        @Override
        public void resign() {}

        @Override
        public void close() {}
    }
}
