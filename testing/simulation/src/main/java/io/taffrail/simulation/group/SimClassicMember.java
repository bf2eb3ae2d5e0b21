package io.taffrail.simulation.group;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.classic.ClassicHeartbeatResult;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Heartbeat;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Join;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Leave;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Sync;
import io.taffrail.gateway.coordinator.group.classic.JoinResult;
import io.taffrail.gateway.coordinator.group.classic.JoinResult.Joined;
import io.taffrail.gateway.coordinator.group.classic.JoinResult.MemberIdRequired;
import io.taffrail.gateway.coordinator.group.classic.LeavingMember;
import io.taffrail.gateway.coordinator.group.classic.OfferedProtocol;
import io.taffrail.gateway.coordinator.group.classic.OpaqueBytes;
import io.taffrail.gateway.coordinator.group.classic.SyncResult;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.simulation.cluster.SimNetwork;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimScheduler;
import io.taffrail.simulation.cluster.Violation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A member of the classic protocol that behaves like Kafka's consumer. */
final class SimClassicMember implements SimConsumer {

    private static final long MS = 1_000_000;
    private static final int SESSION_MS = 4_000;
    private static final int REBALANCE_MS = 5_000;
    private static final int NONE = -1;

    private final int address;
    private final SimAssignor assignor;
    private final SimProcess process;
    private final SimGroupCalls calls;
    private final SimConsumption reading;
    private final GroupChecker checker;
    private MetadataImage image = MetadataImage.EMPTY;
    private String memberId = "";
    private int generation = NONE;
    // Incremented for each join attempt. Responses to earlier attempts are ignored.
    private int round;
    private boolean isJoined;

    SimClassicMember(
            int address,
            SimAssignor assignor,
            SimScheduler scheduler,
            SimNetwork network,
            Function<Integer, @Nullable SimGroupGateway> gateways,
            Random random,
            GroupChecker checker) {
        this.address = address;
        this.assignor = assignor;
        this.process = new SimProcess(scheduler);
        this.calls =
                new SimGroupCalls(
                        address, "member", process, scheduler, network, () -> image, gateways);
        this.checker = checker;
        this.reading =
                new SimConsumption(
                        calls, process, random, checker, () -> memberId, () -> generation);
    }

    @Override
    public void onMetadata(MetadataImage next) {
        process.run(() -> image = next);
    }

    @Override
    public void start() {
        reading.start();
        process.after(MS, this::rejoin);
        process.after(1_000 * MS, this::heartbeatPeriodically);
    }

    @Override
    public SimProcess process() {
        return process;
    }

    @Override
    public Set<TopicPartition> owned() {
        return reading.owned();
    }

    @Override
    public void leave() {
        isJoined = false;
        round++;
        reading.revoke(reading.owned())
                .thenRun(() ->
                        calls.send(
                                        new Leave(
                                                SimMember.GROUP,
                                                List.of(new LeavingMember(memberId, null, null))))
                                .thenRun(process::kill));
    }

    private void heartbeatPeriodically() {
        if (isJoined) {
            int requestRound = round;
            checker.watch(
                    calls.send(new Heartbeat(SimMember.GROUP, memberId, null, generation))
                            .thenAccept(response -> {
                                if (requestRound == round
                                        && response
                                                instanceof
                                                CallResult.Failure<ClassicHeartbeatResult> no) {
                                    onRejected(no.rejected());
                                }
                            }));
        }
        process.after(1_000 * MS, this::heartbeatPeriodically);
    }

    private void onRejected(Rejection why) {
        switch (why.reason()) {
            case REBALANCE_IN_PROGRESS -> rejoin();
            case ILLEGAL_GENERATION -> resetAndJoin(memberId);
            case UNKNOWN_MEMBER_ID -> resetAndJoin("");
            case COORDINATOR_LOAD_IN_PROGRESS,
                    COORDINATOR_NOT_AVAILABLE,
                    NOT_COORDINATOR,
                    NETWORK_EXCEPTION,
                    REQUEST_TIMED_OUT,
                    UNKNOWN_SERVER_ERROR -> {
                if (!isJoined) {
                    int requestRound = ++round;
                    process.after(
                            100 * MS,
                            () -> {
                                if (requestRound == round) {
                                    join();
                                }
                            });
                }
            }
            default -> throw new Violation("%s cannot be a member: %s", this, why);
        }
    }

    /** Rejoins from scratch, because another member may own its partitions. */
    private void resetAndJoin(String id) {
        isJoined = false;
        round++;
        memberId = id;
        generation = NONE;
        reading.lose(reading.owned());
        join();
    }

    private void rejoin() {
        isJoined = false;
        int requestRound = ++round;
        CompletableFuture<?> ready =
                assignor == SimAssignor.EAGER
                        ? reading.revoke(reading.owned())
                        : CompletableFuture.completedFuture(null);
        checker.watch(
                ready.thenRun(() -> {
                    if (requestRound == round) {
                        join();
                    }
                }));
    }

    private void join() {
        int requestRound = round;
        var join =
                new Join(
                        SimMember.GROUP,
                        memberId,
                        null,
                        "classic" + address,
                        "/host",
                        SESSION_MS,
                        REBALANCE_MS,
                        "consumer",
                        List.of(
                                new OfferedProtocol(
                                        assignor.wireName(),
                                        assignor.subscription(reading.owned()))),
                        true,
                        true);
        checker.watch(
                calls.send(join, REBALANCE_MS + 3_000)
                        .thenAccept(response -> {
                            if (requestRound == round) {
                                onJoinResponse(response);
                            }
                        }));
    }

    private void onJoinResponse(CallResult<JoinResult> response) {
        switch (response) {
            case CallResult.Failure<JoinResult> rejected -> onRejected(rejected.rejected());
            case CallResult.Success<JoinResult> given -> {
                memberId = given.value().memberId();
                switch (given.value()) {
                    case MemberIdRequired _ -> join();
                    case Joined joined -> sync(joined);
                }
            }
        }
    }

    private void sync(Joined joined) {
        int requestRound = round;
        generation = joined.generation();
        checker.mark(CoveredGroupPath.JOINED_CLASSIC);
        Map<String, OpaqueBytes> assignments = assignor.assign(joined.members(), image);
        var sync =
                new Sync(
                        SimMember.GROUP,
                        memberId,
                        null,
                        generation,
                        joined.protocolType(),
                        joined.protocolName(),
                        assignments);
        checker.watch(
                calls.send(sync, REBALANCE_MS + 3_000)
                        .thenAccept(response -> {
                            if (requestRound == round) {
                                onSyncResponse(response);
                            }
                        }));
    }

    private void onSyncResponse(CallResult<SyncResult> response) {
        switch (response) {
            case CallResult.Failure<SyncResult> rejected -> onRejected(rejected.rejected());
            case CallResult.Success<SyncResult> given ->
                    onAssigned(SimAssignor.read(given.value().assignment()));
        }
    }

    private void onAssigned(Set<TopicPartition> assigned) {
        isJoined = true;
        Set<TopicPartition> surplus = new HashSet<>(reading.owned());
        surplus.removeAll(assigned);
        Set<TopicPartition> more = new HashSet<>(assigned);
        more.removeAll(reading.owned());
        if (!more.isEmpty()) {
            reading.assign(more);
        }
        if (!surplus.isEmpty()) {
            int requestRound = round;
            checker.watch(
                    reading.revoke(surplus)
                            .thenRun(() -> {
                                if (requestRound == round) {
                                    rejoin();
                                }
                            }));
        }
    }

    @Override
    public String toString() {
        return "classic-"
                + address
                + "@"
                + generation
                + " "
                + (process.isAlive() ? reading.owned() : "dead");
    }
}
