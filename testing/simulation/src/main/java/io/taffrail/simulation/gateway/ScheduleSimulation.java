package io.taffrail.simulation.gateway;

import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.schedule.Entry;
import io.taffrail.gateway.schedule.Loaded;
import io.taffrail.gateway.schedule.Schedules;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.gateway.ScheduleLedger.Delivery;
import io.taffrail.simulation.gateway.ScheduleLedger.Fate;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates delayed delivery through two gateways and three compacting brokers, from one seed. An
 * acknowledged record is delivered once and never early, unless it is replaced or cancelled, and a
 * cancellation reports which of the two happened.
 */
public final class ScheduleSimulation {

    static final String TOPIC = "reminders";
    private static final String SCHEDULE = ScheduleTopics.of(TOPIC);
    private static final int CLIENTS = 4;

    /** Longer than a gateway's session, so that its schedule gets another owner meanwhile. */
    private static final long PAUSE_MS = 4_000;

    private final Random random;
    private final SimDeployment cluster;
    private final ScheduleLedger ledger = new ScheduleLedger();
    private final Map<Integer, SimSchedules> gateways = new TreeMap<>();
    private final int partitions;
    private final boolean hasRandomFaults;
    private final boolean hasClockSteps;
    private final int faultyStep;
    private final boolean isPause;
    private int steps;
    private boolean isHealed;

    /**
     * @param steps of the schedule's transactions
     */
    public record Tally(
            long delivered, long withdrawn, long pending, int steps, boolean wasCompacted) {}

    public ScheduleSimulation(long seed) {
        this(seed, true, new Random(~seed).nextInt(200), seed % 2 == 0);
    }

    /** A run whose only fault is a crash or a long pause of the owner, at one of its steps. */
    public static ScheduleSimulation withFaultAt(int step, boolean isPause) {
        return new ScheduleSimulation(1, false, step, isPause);
    }

    private ScheduleSimulation(
            long seed, boolean hasRandomFaults, int faultyStep, boolean isPause) {
        this.random = new Random(seed);
        this.hasRandomFaults = hasRandomFaults;
        this.hasClockSteps = hasRandomFaults && seed % 3 == 0;
        this.faultyStep = faultyStep;
        this.isPause = isPause;
        this.partitions = 1 + random.nextInt(3);
        this.cluster = new SimDeployment(random, true, this::assemble);
    }

    private void assemble(SimGateway gateway) {
        gateways.put(
                gateway.id, new SimSchedules(gateway, cluster.scheduler, () -> onStep(gateway)));
    }

    private void onStep(SimGateway gateway) {
        if (steps++ != faultyStep || isHealed) {
            return;
        }
        // Its current task ends, and no other begins.
        gateway.process.pause();
        cluster.scheduler.after(
                isPause ? PAUSE_MS * SimDeployment.MS : 1,
                isPause ? gateway.process::resume : () -> cluster.crash(gateway.id));
    }

    private SimSchedules anyGateway() {
        return Objects.requireNonNull(gateways.get(cluster.anyGateway().id));
    }

    public Tally run() {
        cluster.start();
        cluster.createTopic(TOPIC, partitions);
        cluster.createTopic(
                SCHEDULE,
                1,
                Map.of(
                        "min.insync.replicas",
                        "2",
                        "segment.bytes",
                        "1048576",
                        "segment.ms",
                        "300",
                        "min.cleanable.dirty.ratio",
                        "0.01"));
        List<SimScheduleClient> clients =
                Stream.generate(() ->
                                new SimScheduleClient(
                                        cluster.newClient(),
                                        this::anyGateway,
                                        ledger,
                                        new Random(random.nextLong()),
                                        !hasClockSteps))
                        .limit(CLIENTS)
                        .toList();
        long endNs =
                cluster.scheduler.nowNs()
                        + (hasRandomFaults ? 1_000 + random.nextInt(5_000) : 1_000)
                                * SimDeployment.MS;
        if (hasRandomFaults) {
            cluster.injectFaultsUntil(endNs, 200 + random.nextInt(1_500));
        }
        if (hasClockSteps) {
            stepClocksUntil(endNs);
        }
        cluster.healAfter(endNs);
        isHealed = true;
        gateways.values().forEach(each -> each.clock.skew(0));
        clients.forEach(SimScheduleClient::stop);
        cluster.await(
                () -> "all cancellations to have a result",
                () -> clients.stream().allMatch(SimScheduleClient::isDone));
        Set<Long> pending = awaitDeliveries();
        List<Delivery> deliveries = new ArrayList<>();
        for (int p = 0; p < partitions; p++) {
            int partition = p;
            deliveries.addAll(
                    CommittedLog.of(
                                    p,
                                    log(TOPIC, p),
                                    record ->
                                            new Delivery(
                                                    valueOf(record), partition, record.timestamp()))
                            .values());
        }
        ledger.check(deliveries, pending, partitions);
        long stored =
                CommittedLog.of(0, log(SCHEDULE, 0), BatchReader::valueLength).values().stream()
                        .filter(length -> length >= 0)
                        .count();
        return new Tally(
                deliveries.size(),
                ledger.count(Fate.NOT_DELIVERED),
                pending.size(),
                steps,
                stored < deliveries.size() + pending.size());
    }

    private void stepClocksUntil(long endNs) {
        cluster.scheduler.after(
                1 + random.nextLong(1_000 * SimDeployment.MS),
                () -> {
                    if (cluster.scheduler.nowNs() < endNs) {
                        long skewMs =
                                switch (random.nextInt(4)) {
                                    case 0 -> 0;
                                    case 1 -> -3_600_000;
                                    case 2 -> SimScheduleClient.LATER_MS + 60_000;
                                    default -> random.nextInt(-500, 500);
                                };
                        anyGateway().clock.skew(skewMs);
                        stepClocksUntil(endNs);
                    }
                });
    }

    /** Returns the values that stay pending, once nothing is due, has failed or is in flight. */
    private Set<Long> awaitDeliveries() {
        Set<Long> pending = new HashSet<>();
        long[] quietEnd = {-1};
        cluster.await(
                () -> "all due records to be delivered",
                () -> {
                    List<Loaded> listed = list();
                    long soonMs = new SimClock(cluster.scheduler).nowMs() + 60_000;
                    PartitionView schedule = cluster.leader(SCHEDULE, 0);
                    boolean isIdle =
                            listed != null
                                    && schedule != null
                                    && IntStream.range(0, partitions)
                                            .allMatch(p -> cluster.leader(TOPIC, p) != null)
                                    && listed.stream()
                                            .allMatch(each ->
                                                    each.entry().state() == Entry.State.WAITING
                                                            && each.entry().dueMs() > soonMs);
                    long end = isIdle ? Objects.requireNonNull(schedule).log().endOffset() : -1;
                    if (listed != null && end >= 0 && end == quietEnd[0]) {
                        listed.forEach(each ->
                                pending.add(
                                        ByteBuffer.wrap(
                                                        Objects.requireNonNull(each.record())
                                                                .storedValue())
                                                .getLong()));
                        return true;
                    }
                    quietEnd[0] = end;
                    cluster.runFor(1_000);
                    return false;
                });
        return pending;
    }

    /** Null unless the owner responds. */
    private @Nullable List<Loaded> list() {
        SimSchedules owner =
                gateways.get(Schedules.owner(TOPIC, cluster.world.controllers().image()));
        if (owner == null) {
            return null;
        }
        var page = owner.schedules.list(TOPIC, Entry.before(Entry.State.FAILED), 1_000, 0);
        cluster.await(() -> "a listing", page::isDone);
        return page.join() instanceof CallResult.Success<Schedules.Page>(var given)
                ? given.records()
                : null;
    }

    private LogView log(String topic, int partition) {
        return Objects.requireNonNull(cluster.leader(topic, partition)).log();
    }

    private static long valueOf(BatchReader record) {
        ByteBuffer value = Objects.requireNonNull(record.value());
        return value.getLong(value.position());
    }
}
