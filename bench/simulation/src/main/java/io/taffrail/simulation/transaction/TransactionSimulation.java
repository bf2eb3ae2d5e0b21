package io.taffrail.simulation.transaction;

import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Fetch;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Found;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.api.CoordinatorShards;
import io.taffrail.simulation.cluster.ClusterChecker;
import io.taffrail.simulation.cluster.Faults;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimControllers;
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
    private static final Set<Faults.Kind> EXCLUDED =
            Set.of(Faults.Kind.WIPE, Faults.Kind.ROT, Faults.Kind.DISK_FAILS);

    private final Random random;
    private final SimScheduler scheduler;
    private final SimWorld world;
    private final Faults faults;
    private final SimCoordinators gateways = new SimCoordinators();
    private final TransactionLedger ledger = new TransactionLedger();
    private final List<CommittedReader> readers = new ArrayList<>();
    private final List<SimTransactionalProducer> producers = new ArrayList<>();
    private final int partitions;
    private final int ids;
    private long nextProducerId = 1;
    private int nextAddress = FIRST_CLIENT;
    private long events;

    public TransactionSimulation(long seed) {
        random = new Random(seed);
        partitions = 1 + random.nextInt(3);
        ids = 1 + random.nextInt(3);
        world = SimWorld.of(random, BROKERS, new ClusterChecker(BROKERS, 0, 1), false);
        scheduler = world.scheduler();
        faults = new Faults(world, new Random(random.nextLong()), EXCLUDED, SimBroker::crash);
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
        readOn();
        watchOffsets();
        long endNs = scheduler.nowNs() + (1_000 + random.nextInt(6_000)) * MS;
        strikeOn(endNs, 100 + random.nextInt(1_500));
        while (scheduler.nowNs() < endNs) {
            step();
        }
        return settle();
    }

    /** The process that is killed in {@link #runWithOneDeath}. */
    public enum Victim {
        COORDINATOR,
        LEADER,
        CLIENT
    }

    /**
     * Runs one client in a cluster whose only fault is one killed process.
     * @param atStep counted from the start of the transactions; nothing is killed if it is beyond
     * the end of the second one
     * @return false if there was no such step
     */
    public boolean runWithOneDeath(Victim victim, long atStep) {
        begin();
        startProducer(0);
        readOn();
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
                PartitionImage shard = CoordinatorShards.shardOfTransaction("id-0", image);
                SimCoordinator owner = shard == null ? null : gateways.find(shard.coordinator());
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
        gateways.all().forEach(each -> each.life().process().resume());
        producers.forEach(each -> each.process().resume());
        producers.forEach(SimTransactionalProducer::stop);
        await("all transactions to end", HEAL_MS_MAX, this::isAtRest);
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
                            world,
                            gateways,
                            SimCoordinators.FIRST_ID + i,
                            () -> nextProducerId++,
                            new Random(random.nextLong())));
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

    private void readOn() {
        readers.forEach(each -> each.read(world.brokers()));
        scheduler.after(READ_NS, this::readOn);
    }

    private void strikeOn(long untilNs, long everyMs) {
        scheduler.after(
                1 + random.nextLong(2 * everyMs * MS),
                () -> {
                    if (scheduler.nowNs() < untilNs) {
                        strike();
                        strikeOn(untilNs, everyMs);
                    }
                });
    }

    private void strike() {
        switch (random.nextInt(8)) {
            case 0 -> gateways.all().get(random.nextInt(GATEWAYS)).crash();
            case 1 -> pause(gateways.all().get(random.nextInt(GATEWAYS)).life().process());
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
            default -> faults.strike();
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
                cut(gateway, peer, durationNs);
            }
        }
        if (isDelayed) {
            cut(gateway, SimControllers.ID, durationNs);
        }
    }

    private void cut(int one, int other, long durationNs) {
        world.network().cut(one, other);
        world.network().cut(other, one);
        scheduler.after(
                durationNs,
                () -> {
                    world.network().join(one, other);
                    world.network().join(other, one);
                });
    }

    /** A later commit would hide a wrong offset from the final check. */
    private void watchOffsets() {
        var request = new Fetch("id-" + random.nextInt(ids), null, -1, null);
        for (SimCoordinator gateway : gateways.all()) {
            gateway.life()
                    .groups()
                    .ask(request)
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

    private boolean isAtRest() {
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
        PartitionImage shard =
                world.controllers().image().partition(CoordinatedTopics.CONSUMER_OFFSETS, 0);
        SimCoordinator owner = shard == null ? null : gateways.find(shard.coordinator());
        for (int i = 0; i < ids; i++) {
            String group = "id-" + i;
            var asked =
                    new Fetch(
                            group,
                            null,
                            -1,
                            List.of(new TopicPartition(SimTransactionalProducer.TOPIC, 0)));
            Answer<List<Found>> answer = owner == null ? null : ask(owner, asked);
            if (answer instanceof Answer.Given<List<Found>> given) {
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

    private Answer<List<Found>> ask(SimCoordinator owner, Fetch asked) {
        var answer = owner.life().groups().ask(asked);
        long untilNs = scheduler.nowNs() + 2_000 * MS;
        while (!answer.isDone() && scheduler.nowNs() < untilNs) {
            step();
        }
        return answer.getNow(null);
    }

    /** Runs until the condition holds, and fails after the timeout. */
    private void await(String what, long timeoutMs, BooleanSupplier isSo) {
        long untilNs = scheduler.nowNs() + timeoutMs * MS;
        for (int i = 0; i % 200 != 0 || !isSo.getAsBoolean(); i++) {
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
