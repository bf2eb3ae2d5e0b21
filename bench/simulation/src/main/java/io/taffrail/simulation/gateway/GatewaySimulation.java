package io.taffrail.simulation.gateway;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.simulation.cluster.BrokerLife;
import io.taffrail.simulation.cluster.ClusterChecker;
import io.taffrail.simulation.cluster.Faults;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimScheduler;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.gateway.WriteLedger.Kind;
import io.taffrail.simulation.gateway.WriteLedger.Place;
import io.taffrail.simulation.transaction.SimCalls;
import io.taffrail.simulation.transaction.SimCoordinator;
import io.taffrail.simulation.transaction.SimCoordinators;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Plain, keyed and transactional writes through two gateways to three brokers, from one seed, while
 * anything fails. Every acknowledged record is at its offset, none is stored twice or reported
 * missing, an invalid one fails alone, a resumed stream has no gap, and a table is linearizable.
 */
public final class GatewaySimulation {

    static final String TOPIC = "orders";

    private static final int BROKERS = 3;
    private static final int GATEWAYS = 2;
    private static final int FIRST_CLIENT = 100;
    private static final long MS = 1_000_000;
    private static final int METADATA_ENTRIES_MAX = 500;

    /** The cluster simulation covers lost and damaged replicas. */
    private static final Set<Faults.Kind> EXCLUDED = Set.of(Faults.Kind.WIPE, Faults.Kind.ROT);

    private final Random random;
    private final SimWorld world;
    private final SimScheduler scheduler;
    private final Faults faults;
    private final int partitions;
    private final SimCoordinators coordinators = new SimCoordinators();
    private final Map<Integer, SimGateway> gateways = new TreeMap<>();
    private final WriteLedger ledger = new WriteLedger();
    private final List<SimWriter> writers = new ArrayList<>();
    private final List<SimFollower> followers = new ArrayList<>();
    private final Map<Place, Long> streamed = new HashMap<>();
    private long nextProducerId = 1;
    private int nextAddress = FIRST_CLIENT;

    /** The acknowledged writes of each kind. */
    public record Tally(long plain, long transactions, long keyed, long conditional) {}

    public GatewaySimulation(long seed) {
        random = new Random(seed);
        partitions = 1 + random.nextInt(2);
        world = SimWorld.of(random, BROKERS, new ClusterChecker(BROKERS, 0, 1), false);
        scheduler = world.scheduler();
        faults = new Faults(world, new Random(random.nextLong()), EXCLUDED, SimBroker::crash);
    }

    public Tally run() {
        startCluster();
        for (Kind kind :
                List.of(
                        Kind.PLAIN,
                        Kind.PLAIN,
                        Kind.INVALID,
                        Kind.TRANSACTION,
                        Kind.KEYED,
                        Kind.KEYED)) {
            writers.add(
                    new SimWriter(
                            newClient(),
                            this::anyGateway,
                            ledger,
                            kind,
                            partitions,
                            new Random(random.nextLong())));
        }
        for (int p = 0; p < partitions; p++) {
            followers.add(new SimFollower(newClient(), this::anyGateway, p, streamed));
        }
        var table =
                new TableLoad(
                        this::newClient,
                        this::anyGateway,
                        partitions,
                        p -> leader(SimTableClient.TOPIC, p),
                        random);
        long endNs = scheduler.nowNs() + (1_000 + random.nextInt(6_000)) * MS;
        strikeUntil(endNs, 100 + random.nextInt(1_500));
        await(
                "the end of the faults",
                () -> scheduler.nowNs() > endNs && !faults.isAnyInProgress());

        faults.heal();
        writers.forEach(SimWriter::stop);
        table.stop();
        await("the table to recover", table::isDone);
        long conditional = table.check();
        await(
                "all writes to end and be read",
                () ->
                        writers.stream().allMatch(SimWriter::isDone)
                                && IntStream.range(0, partitions).allMatch(this::isRead));
        Map<Place, Long> committed = new HashMap<>();
        for (int p = 0; p < partitions; p++) {
            committed.putAll(CommittedLog.of(p, Objects.requireNonNull(leader(p)).log()));
        }
        ledger.check(committed);
        long entries = world.controllers().image().appliedIndex();
        if (entries > METADATA_ENTRIES_MAX) {
            throw new Violation("the metadata log has %d entries: something flaps", entries);
        }
        if (!streamed.equals(committed)) {
            throw new Violation(
                    "the streams have %d records, and the log has %d",
                    streamed.size(), committed.size());
        }
        return new Tally(
                ledger.acknowledgedCount(Kind.PLAIN),
                ledger.acknowledgedCount(Kind.TRANSACTION),
                ledger.acknowledgedCount(Kind.KEYED),
                conditional);
    }

    private void startCluster() {
        world.controllers().propose(new CreateCluster(), _ -> {});
        world.brokers().forEach(SimBroker::start);
        for (int i = 0; i < GATEWAYS; i++) {
            var node =
                    new SimCoordinator(
                            world,
                            coordinators,
                            SimCoordinators.FIRST_ID + i,
                            () -> nextProducerId++,
                            new Random(random.nextLong()));
            coordinators.add(node);
            assemble(node);
        }
        await(
                "all nodes to register",
                () ->
                        world.controllers().image().nodes().stream()
                                        .filter(NodeImage::isActive)
                                        .count()
                                == BROKERS + GATEWAYS);
        createTopic(TOPIC, partitions);
        createTopic(SimTableClient.TOPIC, partitions);
        createTopic(CoordinatedTopics.TRANSACTION_STATE, 2);
        createTopic(IdempotencyTopic.NAME, IdempotencyTopic.PARTITIONS);
    }

    private void assemble(SimCoordinator node) {
        gateways.put(
                node.id(),
                new SimGateway(
                        world,
                        coordinators,
                        node,
                        this::gateway,
                        () -> nextProducerId++,
                        new Random(random.nextLong())));
    }

    private void createTopic(String name, int count) {
        var settings =
                Map.of(
                        "min.insync.replicas",
                        "2",
                        "segment.bytes",
                        "1048576",
                        "retention.ms",
                        "-1");
        world.controllers()
                .propose(new CreateTopic(name, count, BROKERS, List.of(), settings), _ -> {});
        await(name, () -> world.controllers().image().topic(name) != null);
    }

    private SimCalls newClient() {
        return new SimCalls(world, nextAddress++, new SimProcess(scheduler));
    }

    private SimGateway gateway(int id) {
        return Objects.requireNonNull(gateways.get(id));
    }

    private SimGateway anyGateway() {
        return gateway(SimCoordinators.FIRST_ID + random.nextInt(GATEWAYS));
    }

    private void strikeUntil(long endNs, long everyMs) {
        scheduler.after(
                1 + random.nextLong(2 * everyMs * MS),
                () -> {
                    if (scheduler.nowNs() < endNs) {
                        strike();
                        strikeUntil(endNs, everyMs);
                    }
                });
    }

    private void strike() {
        SimCoordinator node = coordinators.all().get(random.nextInt(GATEWAYS));
        switch (random.nextInt(6)) {
            case 0 -> {
                node.crash();
                assemble(node);
            }
            case 1 -> {
                SimProcess process = node.life().process();
                process.pause();
                scheduler.after(1 + random.nextLong(4_000 * MS), process::resume);
            }
            default -> faults.strike();
        }
    }

    private boolean isRead(int partition) {
        PartitionView view = leader(partition);
        return view != null && followers.get(partition).position() == view.log().endOffset();
    }

    private @Nullable PartitionView leader(int partition) {
        return leader(TOPIC, partition);
    }

    private @Nullable PartitionView leader(String topic, int partition) {
        PartitionImage image =
                Objects.requireNonNull(world.controllers().image().partition(topic, partition));
        BrokerLife life = image.hasLeader() ? world.broker(image.leader()).life() : null;
        Partitions all = life == null ? null : life.partitions();
        Partition found = all == null ? null : all.find(topic, partition);
        PartitionView view = found == null ? null : found.view();
        return view != null && view.isLeader() && view.leaderEpoch() == image.leaderEpoch()
                ? view
                : null;
    }

    private void await(String what, BooleanSupplier isReached) {
        long untilNs = scheduler.nowNs() + 60_000 * MS;
        for (int i = 0; i % 100 != 0 || !isReached.getAsBoolean(); i++) {
            if (scheduler.nowNs() > untilNs) {
                throw new Violation("waited 60 s for %s: %s", what, writers);
            }
            scheduler.step();
        }
    }
}
