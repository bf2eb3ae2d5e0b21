package io.taffrail.simulation.group;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GatewayIncarnation;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.DirectoryRequest.ListGroups;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Fetch;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Found;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.simulation.cluster.SimNetwork;
import io.taffrail.simulation.cluster.SimScheduler;
import io.taffrail.simulation.cluster.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Simulates one coordinator partition on three gateways in virtual time, from one seed. Members
 * join, leave, pause and crash; the coordinator moves; gateways crash with their streams, pause or
 * are fenced; messages are delayed or lost. After the faults end, each partition must have one
 * owner again.
 */
public final class GroupSimulation {

    private static final long MS = 1_000_000;
    private static final long HEAL_MS_MAX = 60_000;
    private static final long ISOLATION_MS = 7_700;
    private static final int FIRST_GATEWAY = 1000;
    private static final int GATEWAYS = 3;
    private static final int MEMBERS_MAX = 5;

    private final Random random;
    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final GroupChecker checker = new GroupChecker();
    private final SimOwnership ownership;
    private final SimCoordinatorLog log;
    private final List<SimGroupGateway> gateways = new ArrayList<>();
    private final List<SimConsumer> members = new ArrayList<>();
    private final int partitions;
    private final boolean isStreams;
    private final SimAssignor assignor;
    private int classicPercent;
    private final List<GatewayIncarnation> incarnations = new ArrayList<>();
    private final Set<GatewayIncarnation> fenced = new HashSet<>();
    private long nextProducerId;
    private int nextAddress = 1;
    private int owner;
    private long events;

    public GroupSimulation(long seed) {
        this(seed, false);
    }

    GroupSimulation(long seed, boolean isStreams) {
        this.isStreams = isStreams;
        random = new Random(seed);
        partitions = 1 + random.nextInt(6);
        assignor = random.nextBoolean() ? SimAssignor.EAGER : SimAssignor.COOPERATIVE;
        classicPercent = random.nextBoolean() ? 100 : 0;
        scheduler = new SimScheduler(new Random(random.nextLong()));
        network = new SimNetwork(scheduler, new Random(random.nextLong()));
        network.delay((1 + random.nextInt(20)) * MS);
        ownership = new SimOwnership(scheduler, new Random(random.nextLong()), partitions);
        if (isStreams) {
            ownership.createChangelog(partitions);
        }
        log = new SimCoordinatorLog(scheduler, network, new Random(random.nextLong()), checker);
        ownership.follow(
                image -> log.advanceEpoch(SimOwnership.coordinatorPartition(image).leaderEpoch()));
        for (int i = 0; i < GATEWAYS; i++) {
            var gateway =
                    new SimGroupGateway(
                            FIRST_GATEWAY + i,
                            scheduler,
                            log,
                            () -> nextProducerId++,
                            new Random(random.nextLong()));
            gateways.add(gateway);
            ownership.follow(gateway::onMetadata);
            incarnations.add(ownership.register(gateway.id()));
            gateway.registered(incarnations.getLast());
        }
        assignOwner(FIRST_GATEWAY);
        var observer =
                new SimObserver(
                        nextAddress++,
                        scheduler,
                        network,
                        this::find,
                        partitions,
                        new Random(random.nextLong()),
                        checker);
        ownership.follow(observer::onMetadata);
        observer.start();
    }

    /** Runs the simulation and returns how often each path was covered. */
    public Map<CoveredGroupPath, Integer> run() {
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            addMember();
        }
        long endNs = scheduler.nowNs() + (3_000 + random.nextInt(20_000)) * MS;
        network.lossProbability(random.nextInt(3) == 0 ? 0.02 : 0);
        injectFaultsUntil(endNs, 100 + random.nextInt(3_000));
        while (scheduler.nowNs() < endNs) {
            step();
        }
        heal();
        long untilNs = scheduler.nowNs() + HEAL_MS_MAX * MS;
        for (int i = 0; i % 50 != 0 || !hasConverged(); i++) {
            if (scheduler.nowNs() > untilNs) {
                throw new Violation(
                        "after %d ms of peace there is no balance: %s, %s",
                        HEAL_MS_MAX, members, checker);
            }
            step();
        }
        return checker.marks();
    }

    public long events() {
        return events;
    }

    private void step() {
        events++;
        if (!scheduler.step()) {
            throw new Violation("nothing will ever happen again");
        }
        checker.check();
    }

    private void injectFaultsUntil(long untilNs, int everyMs) {
        scheduler.after(
                1 + random.nextLong(2 * everyMs * MS),
                () -> {
                    if (scheduler.nowNs() < untilNs) {
                        injectFault();
                        injectFaultsUntil(untilNs, everyMs);
                    }
                });
    }

    private void injectFault() {
        switch (random.nextInt(12)) {
            case 0, 1 -> assignOwner(FIRST_GATEWAY + random.nextInt(GATEWAYS));
            case 2 -> assignOwner(owner);
            case 3 -> crash(gateway(random.nextInt(GATEWAYS)));
            case 4 -> pause(gateway(random.nextInt(GATEWAYS)));
            case 5 -> ownership.delay(1 + random.nextInt(2_000));
            case 6 -> addMember();
            case 7 -> leave();
            case 8 -> kill();
            case 9 -> fence(incarnations.get(random.nextInt(GATEWAYS)));
            case 10 -> isolate(gateway(owner - FIRST_GATEWAY));
            default -> pauseMember();
        }
    }

    /**
     * Isolates the owner from the controllers and replaces it, while clients keep their
     * connections.
     */
    private void isolate(SimGroupGateway gateway) {
        if (gateway.isIsolated()) {
            return;
        }
        gateway.isolate(true);
        scheduler.after(ISOLATION_MS * MS, () -> gateway.isolate(false));
        if (random.nextBoolean()) {
            log.stall(gateway.id(), 2_500 * MS);
            scheduler.after(2_400 * MS, () -> gateway.process().run(() -> readOffset(gateway)));
        }
        scheduler.after(
                random.nextLong(300 * MS),
                () -> assignOwner(FIRST_GATEWAY + (gateway.id() - FIRST_GATEWAY + 1) % GATEWAYS));
        long endNs = scheduler.nowNs() + ISOLATION_MS * MS;
        var process = gateway.process();
        // The first request triggers an epoch check. The second is sent after that check has timed
        // out.
        process.after(
                4_000 * MS,
                () ->
                        checker.watch(
                                gateway.submit(new ListGroups())
                                        .thenRun(() ->
                                                process.after(
                                                        3_500 * MS,
                                                        () -> requireRedirect(gateway, endNs)))));
    }

    private void readOffset(SimGroupGateway gateway) {
        int moment = checker.historyPosition(0);
        var request =
                new Fetch(
                        SimMember.GROUP,
                        null,
                        -1,
                        List.of(new TopicPartition(SimOwnership.ORDERS, 0)));
        checker.watch(
                gateway.submit(request)
                        .thenAccept(response -> {
                            if (response instanceof CallResult.Success<List<Found>>(var found)) {
                                var offset = found.getFirst().offset();
                                checker.onFetched(
                                        0, offset == null ? null : offset.offset(), moment);
                            }
                        }));
    }

    private void requireRedirect(SimGroupGateway gateway, long endNs) {
        checker.watch(
                gateway.submit(new ListGroups())
                        .thenAccept(response -> {
                            boolean keepsClient =
                                    response.fold(
                                            _ -> true,
                                            why ->
                                                    why.reason()
                                                            == ErrorCode
                                                                    .COORDINATOR_LOAD_IN_PROGRESS);
                            if (keepsClient && scheduler.nowNs() < endNs) {
                                throw new Violation(
                                        "replaced gateway %d keeps its clients: %s",
                                        gateway.id(), response);
                            }
                        }));
    }

    private SimGroupGateway gateway(int index) {
        return gateways.get(index);
    }

    private void assignOwner(int gateway) {
        checker.mark(gateway == owner ? CoveredGroupPath.LEADER_CHANGED : CoveredGroupPath.MOVED);
        owner = gateway;
        checker.onOwnerAssigned(gateway, ownership.assign(gateway));
    }

    private void crash(SimGroupGateway gateway) {
        checker.mark(CoveredGroupPath.GATEWAY_CRASHED);
        gateway.crash();
        restart(gateway.id() - FIRST_GATEWAY);
        if (gateway.id() == owner) {
            assignOwner(FIRST_GATEWAY + random.nextInt(GATEWAYS));
        }
    }

    /** Kills the gateway's streams and registers a new incarnation. */
    private void restart(int index) {
        GatewayIncarnation before = incarnations.get(index);
        for (SimConsumer member : liveMembers()) {
            if (member.runsOn(before)) {
                checker.mark(CoveredGroupPath.STREAMS_CRASHED);
                member.process().kill();
            }
        }
        if (random.nextBoolean()) {
            ownership.fence(before);
        }
        fenced.remove(before);
        incarnations.set(index, ownership.register(before.nodeId()));
        gateways.get(index).registered(incarnations.get(index));
    }

    /** Fences a running gateway for a while, as if its heartbeats were lost. */
    private void fence(GatewayIncarnation incarnation) {
        if (fenced.add(incarnation)) {
            checker.mark(CoveredGroupPath.GATEWAY_FENCED);
            ownership.fence(incarnation);
            scheduler.after(random.nextLong(5_000 * MS), () -> unfence(incarnation));
        }
    }

    private void unfence(GatewayIncarnation incarnation) {
        if (fenced.remove(incarnation)) {
            ownership.unfence(incarnation);
        }
    }

    private void pause(SimGroupGateway gateway) {
        checker.mark(CoveredGroupPath.GATEWAY_PAUSED);
        var process = gateway.process();
        long pauseNs = 1 + random.nextLong(5_000 * MS);
        process.pause();
        scheduler.after(pauseNs, process::resume);
        if (gateway.id() == owner && random.nextBoolean()) {
            assignOwner(FIRST_GATEWAY + random.nextInt(GATEWAYS));
            if (random.nextBoolean()) {
                // The gateway resumes as the owner again, with earlier requests still in its
                // sockets.
                scheduler.after(random.nextLong(pauseNs), () -> assignOwner(gateway.id()));
            }
        }
    }

    private void addMember() {
        if (liveMembers().size() < MEMBERS_MAX) {
            if (random.nextInt(3) == 0) {
                // New clients use a different protocol, as in a rolling migration.
                classicPercent = random.nextInt(101);
            }
            SimConsumer member = newMember(random.nextInt(100) < classicPercent);
            members.add(member);
            ownership.follow(member::onMetadata);
            member.start();
        }
    }

    private SimConsumer newMember(boolean isClassic) {
        int address = nextAddress++;
        var itsRandom = new Random(random.nextLong());
        if (isStreams) {
            return new SimStreamThread(address, scheduler, network, this::find, itsRandom, checker);
        }
        return isClassic
                ? new SimClassicMember(
                        address, assignor, scheduler, network, this::find, itsRandom, checker)
                : new SimMember(
                        address,
                        random.nextBoolean() ? incarnations.get(random.nextInt(GATEWAYS)) : null,
                        scheduler,
                        network,
                        this::find,
                        itsRandom,
                        checker);
    }

    private @Nullable SimGroupGateway find(int id) {
        int index = id - FIRST_GATEWAY;
        return index < 0 || index >= GATEWAYS ? null : gateways.get(index);
    }

    private @Nullable SimConsumer anyMember() {
        List<SimConsumer> living = liveMembers();
        return living.size() < 2 ? null : living.get(random.nextInt(living.size()));
    }

    private void leave() {
        SimConsumer member = anyMember();
        if (member != null) {
            checker.mark(CoveredGroupPath.MEMBER_LEFT);
            members.remove(member);
            member.leave();
        }
    }

    private void kill() {
        SimConsumer member = anyMember();
        if (member != null) {
            checker.mark(CoveredGroupPath.MEMBER_CRASHED);
            member.process().kill();
        }
    }

    private void pauseMember() {
        SimConsumer member = anyMember();
        if (member != null) {
            checker.mark(CoveredGroupPath.MEMBER_PAUSED);
            member.process().pause();
            scheduler.after(random.nextLong(12_000 * MS), member.process()::resume);
        }
    }

    private List<SimConsumer> liveMembers() {
        return members.stream().filter(member -> member.process().isAlive()).toList();
    }

    private void heal() {
        network.heal();
        ownership.delay(20);
        List.copyOf(fenced).forEach(this::unfence);
        gateways.forEach(gateway -> gateway.process().resume());
        liveMembers().forEach(member -> member.process().resume());
        if (liveMembers().isEmpty()) {
            // All members were streams of gateways that crashed.
            addMember();
        }
    }

    /** Whether every partition has one owner, and the running consumers have equal shares. */
    private boolean hasConverged() {
        Set<TopicPartition> all = new HashSet<>();
        int count = 0;
        int least = partitions;
        int most = 0;
        for (SimConsumer member : liveMembers()) {
            all.addAll(member.owned());
            count += member.owned().size();
            least = Math.min(least, member.owned().size());
            most = Math.max(most, member.owned().size());
        }
        return all.size() == partitions && count == partitions && (isStreams || most - least <= 1);
    }
}
