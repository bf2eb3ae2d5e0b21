package io.taffrail.simulation.transaction;

import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Fetch;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Found;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.simulation.cluster.ClusterChecker;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimControllers;
import io.taffrail.simulation.cluster.SimFaults;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimScheduler;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.cluster.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Simulates transactions on three brokers and two gateways in virtual time, from one seed. Faults
 * occur at any moment, and clients crash or resume after another client has taken their id. A
 * {@code read_committed} consumer sees each transaction completely or not at all, and none remains
 * open after the faults end.
 */
public final class TransactionSimulation {

    private static final int BROKERS = 3;
    private static final int GATEWAYS = 2;
    private static final int FIRST_CLIENT = 100;
    private static final long MS = 1_000_000;
    private static final long HEAL_MS_MAX = 60_000;
    private static final long READ_NS = 10 * MS;

    /** The cluster simulation covers the permanent loss of a replica or its records. */
    private static final Set<SimFaults.Kind> EXCLUDED =
            Set.of(SimFaults.Kind.WIPE, SimFaults.Kind.ROT, SimFaults.Kind.DISK_FAILS);

    private final Random random;
    private final SimScheduler scheduler;
    private final SimWorld world;
    private final SimFaults faults;
    private final SimCoordinators gateways = new SimCoordinators();
    private final TransactionLedger ledger = new TransactionLedger();
    private final List<CommittedReader> readers = new ArrayList<>();
    private final List<SimTransactionalProducer> producers = new ArrayList<>();
    private final int partitions;
    private final int ids;

    private int nextAddress = FIRST_CLIENT;
    private long events;

    public TransactionSimulation(long seed) {
        random = new Random(seed);
        partitions = 1 + random.nextInt(3);
        ids = 1 + random.nextInt(3);
        world = SimWorld.of(random, BROKERS, new ClusterChecker(BROKERS, 0, 1), false);
        scheduler = world.scheduler();
        faults = new SimFaults(world, new Random(random.nextLong()), EXCLUDED, SimBroker::crash);
        for (int p = 0; p < partitions; p++) {
            readers.add(new CommittedReader(SimTransactionalProducer.TOPIC, p, ledger));
        }
    }

    /** How many transactions were begun, and how many of them were committed. */
    public record Tally(long begun, long committed) {}

    public Tally run() {
        begin();
        for (int i = 0; i < ids; i++) {
            startProducer(i);
        }
        readPeriodically();
        watchOffsets();
        long endNs = scheduler.nowNs() + (1_000 + random.nextInt(6_000)) * MS;
        injectFaultsUntil(endNs, 100 + random.nextInt(1_500));
        while (scheduler.nowNs() < endNs) {
            step();
        }
        return settle();
    }

    /** The process that is killed in {@link #runWithOneKill}. */
    public enum Victim {
        COORDINATOR,
        LEADER,
        CLIENT
    }

    /**
     * Runs one client in a cluster whose only fault is one killed process.
     *
     * @param atStep counted from the start of the transactions; nothing is killed if it is beyond
     *     the end of the second one
     * @return false if there was no such step
     */
    public boolean runWithOneKill(Victim victim, long atStep) {
        begin();
        startProducer(0);
        readPeriodically();
        long first = events;
        while (events < first + atStep && ledger.count() < 3) {
            step();
        }
        boolean isWithin = ledger.count() < 3;
        if (isWithin) {
            kill(victim);
        }
        settle();
        return isWithin;
    }

    private void kill(Victim victim) {
        var image = world.controllers().image();
        switch (victim) {
            case COORDINATOR -> {
                PartitionImage coordinatorPartition =
                        CoordinatorPartitioner.partitionOfTransaction("id-0", image);
                SimCoordinator owner =
                        coordinatorPartition == null
                                ? null
                                : gateways.find(coordinatorPartition.coordinator());
                if (owner != null) {
                    owner.crash();
                }
            }
            case LEADER -> {
                PartitionImage led = image.partition(SimTransactionalProducer.TOPIC, 0);
                if (led != null && led.hasLeader()) {
                    world.broker(led.leader()).kill();
                }
            }
            case CLIENT -> {
                producers.getFirst().process().kill();
                startProducer(0);
            }
        }
    }

    /** Ends all faults, stops the clients and runs the final check. */
    private Tally settle() {
        faults.heal();
        gateways.all().forEach(each -> each.incarnation().process().resume());
        producers.forEach(each -> each.process().resume());
        producers.forEach(SimTransactionalProducer::stop);
        await("all transactions to end", HEAL_MS_MAX, this::hasConverged);
        ledger.check(committedOffsets());
        return new Tally(ledger.count(), ledger.committedCount());
    }

    public long events() {
        return events;
    }

    private void begin() {
        world.controllers().propose(new CreateCluster(), _ -> {});
        world.brokers().forEach(SimBroker::start);
        for (int i = 0; i < GATEWAYS; i++) {
            gateways.add(
                    new SimCoordinator(
                            world, SimCoordinators.FIRST_ID + i, new Random(random.nextLong())));
        }
        await("all nodes to register", 5_000, this::areAllActive);
        createTopic(SimTransactionalProducer.TOPIC, partitions);
        createTopic(CoordinatedTopics.TRANSACTION_STATE, 1 + random.nextInt(2));
        createTopic(CoordinatedTopics.CONSUMER_OFFSETS, 1);
    }

    private void createTopic(String name, int count) {
        var settings = Map.of("min.insync.replicas", "2", "segment.bytes", "1048576");
        world.controllers()
                .propose(new CreateTopic(name, count, BROKERS, List.of(), settings), _ -> {});
        await(name, 5_000, () -> world.controllers().image().topic(name) != null);
    }

    private boolean areAllActive() {
        var image = world.controllers().image();
        return image.nodes().size() == BROKERS + GATEWAYS
                && image.nodes().stream().allMatch(node -> node.isActive());
    }

    private void startProducer(int id) {
        producers.add(
                new SimTransactionalProducer(
                        world,
                        gateways,
                        nextAddress++,
                        "id-" + id,
                        random.nextInt(3) > 0,
                        partitions,
                        new Random(random.nextLong()),
                        ledger));
    }

    private void readPeriodically() {
        readers.forEach(each -> each.read(world.brokers()));
        scheduler.after(READ_NS, this::readPeriodically);
    }

    private void injectFaultsUntil(long untilNs, long everyMs) {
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
        switch (random.nextInt(8)) {
            case 0 -> gateways.all().get(random.nextInt(GATEWAYS)).crash();
            case 1 -> pause(gateways.all().get(random.nextInt(GATEWAYS)).incarnation().process());
            case 2 -> {
                // Another client starts while this one is paused or dead.
                int index = random.nextInt(producers.size());
                SimProcess process = producers.get(index).process();
                if (random.nextBoolean()) {
                    process.kill();
                } else {
                    pause(process);
                }
                startProducer(random.nextInt(ids));
            }
            case 3, 4 -> disturbLinks();
            default -> faults.inject();
        }
    }

    /**
     * Partitions or delays one kind of a gateway's links, often while the gateway is being
     * replaced.
     */
    private void disturbLinks() {
        int gateway = SimCoordinators.FIRST_ID + random.nextInt(GATEWAYS);
        List<Integer> peers =
                switch (random.nextInt(4)) {
                    case 0 -> List.of(SimControllers.ID);
                    case 1 -> world.brokers().stream().map(SimBroker::id).toList();
                    case 2 -> gateways.all().stream().map(SimCoordinator::id).toList();
                    default -> IntStream.range(FIRST_CLIENT, nextAddress).boxed().toList();
                };
        long durationNs = 1 + random.nextLong(5_000 * MS);
        boolean isDelayed = random.nextBoolean();
        for (int peer : peers) {
            if (isDelayed) {
                world.network().stall(gateway, peer, durationNs);
            } else {
                disconnect(gateway, peer, durationNs);
            }
        }
        if (isDelayed) {
            disconnect(gateway, SimControllers.ID, durationNs);
        }
    }

    private void disconnect(int one, int other, long durationNs) {
        world.network().disconnect(one, other);
        world.network().disconnect(other, one);
        scheduler.after(
                durationNs,
                () -> {
                    world.network().reconnect(one, other);
                    world.network().reconnect(other, one);
                });
    }

    /** A later commit would hide a wrong offset from the final check. */
    private void watchOffsets() {
        var request = new Fetch("id-" + random.nextInt(ids), null, -1, null);
        for (SimCoordinator gateway : gateways.all()) {
            gateway.incarnation()
                    .groups()
                    .route(request)
                    .thenAccept(response ->
                            scheduler.after(
                                    1,
                                    () ->
                                            response.accept(
                                                    found -> found.forEach(this::checkOffset),
                                                    _ -> {})));
        }
        scheduler.after(5 * READ_NS, this::watchOffsets);
    }

    private void checkOffset(Found found) {
        if (found.offset() != null) {
            ledger.onOffsetSeen(found.offset().offset());
        }
    }

    private void pause(SimProcess process) {
        process.pause();
        scheduler.after(1 + random.nextLong(4_000 * MS), process::resume);
    }

    private boolean hasConverged() {
        return producers.stream().allMatch(SimTransactionalProducer::isDone)
                && readers.stream().allMatch(CommittedReader::isAtEnd)
                && !committedOffsets().containsValue(OPEN);
    }

    private static final Long OPEN = -1L;

    /**
     * The committed offset of each group at its coordinator, or {@link #OPEN} if a transaction may
     * change it.
     */
    private Map<String, Long> committedOffsets() {
        Map<String, Long> offsets = new HashMap<>();
        PartitionImage coordinatorPartition =
                world.controllers().image().partition(CoordinatedTopics.CONSUMER_OFFSETS, 0);
        SimCoordinator owner =
                coordinatorPartition == null
                        ? null
                        : gateways.find(coordinatorPartition.coordinator());
        for (int i = 0; i < ids; i++) {
            String group = "id-" + i;
            var request =
                    new Fetch(
                            group,
                            null,
                            -1,
                            List.of(new TopicPartition(SimTransactionalProducer.TOPIC, 0)));
            CallResult<List<Found>> response = owner == null ? null : fetchOffsets(owner, request);
            if (response instanceof CallResult.Success<List<Found>> given) {
                Found found = given.value().getFirst();
                if (found.isOpen()) {
                    offsets.put(group, OPEN);
                } else if (found.offset() != null) {
                    offsets.put(group, found.offset().offset());
                }
            } else {
                offsets.put(group, OPEN);
            }
        }
        return offsets;
    }

    private CallResult<List<Found>> fetchOffsets(SimCoordinator owner, Fetch request) {
        var response = owner.incarnation().groups().route(request);
        long untilNs = scheduler.nowNs() + 2_000 * MS;
        while (!response.isDone() && scheduler.nowNs() < untilNs) {
            step();
        }
        return response.getNow(null);
    }

    /** Runs until the condition holds, and fails after the timeout. */
    private void await(String what, long timeoutMs, BooleanSupplier condition) {
        long untilNs = scheduler.nowNs() + timeoutMs * MS;
        for (int i = 0; i % 200 != 0 || !condition.getAsBoolean(); i++) {
            if (scheduler.nowNs() > untilNs) {
                throw new Violation(
                        "waited %d ms in vain for %s: %s, %s", timeoutMs, what, producers, readers);
            }
            step();
        }
    }

    private void step() {
        scheduler.step();
        events++;
    }
}
