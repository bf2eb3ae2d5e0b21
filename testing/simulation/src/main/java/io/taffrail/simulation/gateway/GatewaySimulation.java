package io.taffrail.simulation.gateway;

import io.taffrail.broker.partition.PartitionView;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.gateway.WriteLedger.Kind;
import io.taffrail.simulation.gateway.WriteLedger.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Simulates plain, keyed and transactional writes through two gateways to three brokers under
 * faults, from one seed. Every acknowledged record is at its offset, none is stored twice or
 * reported missing, an invalid record does not fail others, a resumed stream has no gap, and a
 * table is linearizable.
 */
public final class GatewaySimulation {

    static final String TOPIC = "orders";

    private static final int METADATA_ENTRIES_MAX = 500;

    private final Random random;
    private final SimDeployment cluster;
    private final int partitions;
    private final int keyPartitions;

    private final WriteLedger ledger = new WriteLedger();
    private final List<SimWriter> writers = new ArrayList<>();
    private final List<SimFollower> followers = new ArrayList<>();
    private final Map<Place, Long> streamed = new HashMap<>();

    /** The acknowledged writes of each kind. */
    public record Tally(long plain, long transactions, long keyed, long conditional) {}

    public GatewaySimulation(long seed) {
        random = new Random(seed);
        partitions = 1 + random.nextInt(2);
        keyPartitions = seed % 4 == 3 ? 1 : IdempotencyTopic.PARTITIONS;
        cluster = new SimDeployment(random);
    }

    public Tally run() {
        cluster.start();
        cluster.createTopic(TOPIC, partitions);
        cluster.createTopic(SimTableClient.TOPIC, partitions);
        cluster.createTopic(IdempotencyTopic.NAME, keyPartitions);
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
                            cluster.newClient(),
                            cluster::anyGateway,
                            ledger,
                            kind,
                            partitions,
                            new Random(random.nextLong())));
        }
        for (int p = 0; p < partitions; p++) {
            followers.add(new SimFollower(cluster.newClient(), cluster::anyGateway, p, streamed));
        }
        var table =
                new TableLoad(
                        cluster::newClient,
                        cluster::anyGateway,
                        partitions,
                        p -> cluster.leader(SimTableClient.TOPIC, p),
                        random);
        long endNs = cluster.scheduler.nowNs() + (1_000 + random.nextInt(6_000)) * SimDeployment.MS;
        cluster.injectFaultsUntil(endNs, 100 + random.nextInt(1_500));
        cluster.healAfter(endNs);
        writers.forEach(SimWriter::stop);
        table.stop();
        cluster.await(() -> "the table to recover", table::isDone);
        long conditional = table.check();
        cluster.await(
                () -> "all writes to end and be read",
                () ->
                        writers.stream().allMatch(SimWriter::isDone)
                                && IntStream.range(0, partitions).allMatch(this::isRead));
        Map<Place, Long> committed = new HashMap<>();
        for (int p = 0; p < partitions; p++) {
            committed.putAll(
                    CommittedLog.of(p, Objects.requireNonNull(cluster.leader(TOPIC, p)).log()));
        }
        ledger.check(committed);
        long entries = cluster.world.controllers().image().appliedIndex();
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

    private boolean isRead(int partition) {
        PartitionView view = cluster.leader(TOPIC, partition);
        return view != null && followers.get(partition).position() == view.log().endOffset();
    }
}
