package io.taffrail.gateway.clusterclient;

import io.taffrail.controller.api.ControllerHandlers;
import io.taffrail.controller.api.HistoryHandler;
import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandStamp;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.StampedCommand;
import io.taffrail.controller.decide.Decider;
import io.taffrail.controller.decide.FeatureRules;
import io.taffrail.controller.liveness.NodeWatch;
import io.taffrail.controller.quorum.EntryFeed;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.controller.quorum.MetadataLog.Listener;
import io.taffrail.controller.quorum.QuorumStatus;
import io.taffrail.controller.quorum.VoterChange;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.link.LinkConfig;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.EnvelopeHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The controller's production handlers and rules, on a log without Raft. The quorum is scripted:
 * controller 3 leads, controller 2 lags by 10 entries, and controller 4 is down.
 */
final class MemoryController implements MetadataLog {
    static final NodeAddress ADDRESS = new NodeAddress("controller", 9093);

    /** No node is fenced because a test is slow. */
    static final long SESSION_MS = 24 * 3_600_000;

    /**
     * With a running clock, the controller would take a slow test for a pause of its own, and leave
     * a killed broker unfenced until the end of its session.
     */
    private static final Clock STOPPED =
            new Clock() {
                @Override
                public long nowMs() {
                    return 0;
                }

                @Override
                public long nanoTime() {
                    return 0;
                }
            };

    private static final int LEADER = 3;

    private final MemoryLoops loops;
    private final Loop loop;
    private final Random random = new Random(1);
    private final List<Listener> listeners = new ArrayList<>();
    private final List<QuorumStatus.Voter> voters =
            new ArrayList<>(
                    List.of(
                            new QuorumStatus.Voter(2, "controller-2", 9094, 90, 1_000),
                            new QuorumStatus.Voter(LEADER, "controller-3", 9094, 100, 0),
                            new QuorumStatus.Voter(
                                    4, "", 0, QuorumStatus.UNKNOWN, QuorumStatus.UNKNOWN)));
    private volatile MetadataImage image = MetadataImage.EMPTY;

    MemoryController(
            MemoryLoops loops,
            MemoryNetwork network,
            Map<String, String> settings,
            MemoryHistory history) {
        this.loops = loops;
        this.loop = loops.newLoop();
        var feed = new EntryFeed(10_000);
        var watch = new NodeWatch(this, loop, STOPPED, SESSION_MS, true);
        listen(feed);
        listen(watch);
        var router =
                new ApiRouter()
                        .add(ControllerHandlers.of(this, feed, watch, loop, loops, settings));
        router.add(List.of(new EnvelopeHandler(router), new HistoryHandler(history::lines)));
        network.listen(ADDRESS, router);
        watch.onLeadership(true);
    }

    static LinkConfig linkOf(int nodeId, NodeAddress at, Endpoint... others) {
        List<Endpoint> endpoints =
                Stream.concat(
                                Stream.of(new Endpoint(Endpoint.KAFKA, at.host(), at.port())),
                                Stream.of(others))
                        .toList();
        return new LinkConfig(
                List.of(ADDRESS), nodeId, new UUID(0, nodeId), () -> endpoints, null, 500, 20);
    }

    /** Appends the event as if the rules had decided it. */
    void apply(MetadataEvent event) {
        loops.join(CompletableFuture.runAsync(() -> append("User:test", List.of(event)), loop));
    }

    private void append(String principal, List<MetadataEvent> events) {
        MetadataImage before = image;
        var entry = new MetadataEntry(before.appliedIndex() + 1, loops.nowMs(), principal, events);
        image = before.evolve(entry);
        listeners.forEach(each -> each.onApplied(entry, before, image));
    }

    @Override
    public CompletableFuture<CommandReply> propose(ControllerCommand command, String principal) {
        return CompletableFuture.supplyAsync(() -> decide(command, principal), loop);
    }

    private CommandReply decide(ControllerCommand command, String principal) {
        var rejection = FeatureRules.rejection(image, command);
        if (rejection.isPresent()) {
            return rejection.get();
        }
        var stamp = new CommandStamp(loops.nowMs(), random.nextLong(), principal);
        var decision =
                Decider.decide(image, image.appliedIndex() + 1, new StampedCommand(stamp, command));
        append(principal, decision.events());
        return decision.reply();
    }

    @Override
    public QuorumStatus quorum() {
        return new QuorumStatus(LEADER, 7, 100, voters);
    }

    @Override
    public CompletableFuture<CommandReply> changeVoters(VoterChange change, String principal) {
        boolean isVoter = voters.stream().anyMatch(voter -> voter.id() == change.id());
        return CompletableFuture.completedFuture(
                switch (change) {
                    case VoterChange.Add _ when isVoter ->
                            CommandReply.Rejected.because(
                                    ErrorCode.DUPLICATE_VOTER,
                                    "controller %d is a voter already",
                                    change.id());
                    case VoterChange.Remove _ when !isVoter ->
                            CommandReply.Rejected.because(
                                    ErrorCode.VOTER_NOT_FOUND,
                                    "controller %d is not a voter",
                                    change.id());
                    case VoterChange.Add(var peer) -> {
                        voters.add(
                                new QuorumStatus.Voter(
                                        peer.id(),
                                        peer.host(),
                                        peer.port(),
                                        QuorumStatus.UNKNOWN,
                                        QuorumStatus.UNKNOWN));
                        yield new CommandReply.Accepted();
                    }
                    case VoterChange.Remove(int id) -> {
                        voters.removeIf(voter -> voter.id() == id);
                        yield new CommandReply.Accepted();
                    }
                });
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
        return true;
    }

    @Override
    public int leaderId() {
        return LEADER;
    }

    @Override
    public void start() {}

    @Override
    public void resign() {}

    @Override
    public void close() {}
}
