package io.taffrail.simulation.gateway;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.RecordsDeleted;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.GroupServices;
import io.taffrail.gateway.consume.OpenStreams;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.stream.FeedLimits;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.gateway.stream.SharedFetches;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.Subscriptions;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.cluster.SimLoop;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.gateway.WriteLedger.Place;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Simulates WebSockets, event streams and REST consumers that read a topic through the production
 * gateway code, from one seed, while faults are injected and the topic grows, is purged or is
 * recreated. Reading speed, record size, credit, buffers and the partition count vary by orders of
 * magnitude. No record is skipped, no commit passes an unconsumed record or moves back, no two
 * members read the same partition, and every partition is read to its end without starvation. A
 * client that keeps reading is not disconnected, and a new reader receives no purged record.
 */
public final class MemberSimulation {
    static final String TOPIC = "orders";
    static final String RESULTS = "results";
    static final String GROUP = "g";

    private static final long MS = SimDeployment.MS;

    final SimDeployment cluster;
    final SimThreads threads;
    final ReadLedger ledger;
    final Mode mode;
    final boolean seeks;
    final boolean hasFaults;
    final boolean purges;

    /**
     * Whether the run is long enough for the inactivity timeout, with clients that take up to 20 s
     * per record.
     */
    final boolean isLong;

    /**
     * The only fault is a recreated topic. Sockets stall without credit, so they do not notice the
     * deletion, and are assigned the new topic when their revocation times out.
     */
    final boolean outlivesTopic;

    private final boolean recreates;
    private final int keyBytesMax;

    private final Random random;

    private final boolean isFromEarliest;
    private final CompletableFuture<Void> faultsEnded = new CompletableFuture<>();
    private boolean isWriting = true;
    private int partitions;
    private boolean areClientsAway;
    private boolean areClientsStalled;

    /** How the clients of a run consume. */
    public enum Mode {
        /** Sockets that acknowledge records, alongside REST consumers. */
        MANUAL,
        /**
         * Sockets and event streams whose records are committed when they are confirmed or written.
         */
        AUTOMATIC,
        /** One event stream in a group, which reconnects with its last event id. */
        RESUMING,
        /** Sockets that copy each record in a transaction, exactly once. */
        TRANSACTIONAL,
        /** One event stream without a group, which reconnects with its last event id. */
        WITHOUT_GROUP;

        public static Mode of(long seed) {
            return List.of(MANUAL, AUTOMATIC, RESUMING, MANUAL, TRANSACTIONAL, WITHOUT_GROUP)
                    .get(Math.floorMod(seed, 6));
        }
    }

    public MemberSimulation(long seed) {
        random = new Random(new Random(seed).nextLong());
        mode = Mode.of(seed);
        outlivesTopic = mode == Mode.TRANSACTIONAL && random.nextInt(5) == 0;
        isLong = !outlivesTopic && random.nextInt(6) == 0;
        hasFaults = outlivesTopic || random.nextInt(4) < (isLong ? 1 : 3);
        recreates = outlivesTopic || (hasFaults && random.nextInt(3) == 0);
        purges = !recreates && random.nextBoolean();
        partitions =
                !isLong && random.nextInt(8) == 0
                        ? logUniform(random, 4, 100)
                        : 1 + random.nextInt(3);
        keyBytesMax = logUniform(random, 1, 20_000);
        isFromEarliest = outlivesTopic || random.nextBoolean();
        seeks = mode == Mode.MANUAL && random.nextInt(3) == 0;
        cluster = new SimDeployment(random);
        threads = new SimThreads(cluster.scheduler);
        ledger = new ReadLedger(cluster.scheduler, seeks || mode == Mode.RESUMING);
        cluster.world.network().observe(ledger::onResponse);
    }

    /**
     * @return how many records had to be consumed
     */
    public int run() {
        try (threads) {
            cluster.start();
            cluster.createTopic(CoordinatedTopics.CONSUMER_OFFSETS, 1);
            cluster.createTopic(TOPIC, partitions);
            cluster.createTopic(RESULTS, 1);
            write();
            startClients();
            long durationMs = (isLong ? 70_000 : 3_000) + random.nextInt(9_000);
            long endNs = cluster.scheduler.nowNs() + durationMs * MS;
            if (hasFaults && !outlivesTopic) {
                cluster.injectFaultsUntil(endNs, 300 + random.nextInt(5_000));
            }
            if (purges) {
                purge();
            }
            if (recreates) {
                cluster.runFor(random.nextLong(durationMs / 2));
                recreate();
            }
            // A member's cursor recovers lost records only in the partitions that it names.
            if (random.nextInt(3) == 0 && mode != Mode.RESUMING) {
                cluster.runFor(random.nextLong(durationMs / 2));
                addPartition();
            }
            cluster.runFor((endNs - cluster.scheduler.nowNs()) / MS);
            cluster.healAfter(endNs);
            faultsEnded.complete(null);
            cluster.runFor(1_000);
            isWriting = false;
            return check();
        }
    }

    /** Each order of magnitude between the limits is equally likely. */
    static int logUniform(Random random, int min, int max) {
        return (int) Math.round(min * StrictMath.pow((double) max / min, random.nextDouble()));
    }

    /** Stalled clients keep offsets of the deleted topic until the new one has reached them. */
    private void recreate() {
        areClientsStalled = outlivesTopic || random.nextBoolean();
        cluster.runFor(areClientsStalled ? 2_000 : 0);
        cluster.deleteTopic(topicId());
        cluster.createTopic(TOPIC, partitions);
        if (areClientsStalled) {
            cluster.runFor(outlivesTopic ? 30_000 : 4_000);
        }
        areClientsStalled = false;
    }

    boolean areClientsStalled() {
        return areClientsStalled;
    }

    private void addPartition() {
        areClientsAway = random.nextBoolean();
        cluster.runFor(2_000);
        ledger.adding(topicId(), partitions);
        cluster.addPartitions(TOPIC, partitions + 1);
        partitions++;
        cluster.runFor(1_000);
        areClientsAway = false;
    }

    boolean areClientsAway() {
        return areClientsAway;
    }

    private void purge() {
        if (haveFaultsEnded()) {
            return;
        }
        int partition = random.nextInt(partitions);
        PartitionView log = cluster.leader(TOPIC, partition);
        long offset = log == null ? 0 : log.lastStableOffset() - 1 - random.nextInt(10);
        if (offset > 0) {
            ledger.purging(topicId(), partition, offset);
            UUID purged = topicId();
            Partition leader = cluster.leaderReplica(TOPIC, partition);
            if (leader != null && leader.id().topicId().equals(purged)) {
                leader.deleteRecordsBefore(offset)
                        .thenAccept(result -> {
                            if (result instanceof RecordsDeleted.Done) {
                                ledger.purged(purged, partition, offset);
                            }
                        });
            }
        }
        cluster.scheduler.after((1 + random.nextInt(isLong ? 40_000 : 4_000)) * MS, this::purge);
    }

    private void startClients() {
        int count = mode == Mode.RESUMING || mode == Mode.WITHOUT_GROUP ? 1 : 1 + random.nextInt(3);
        for (int i = 0; i < count; i++) {
            var _ =
                    mode == Mode.MANUAL && random.nextBoolean()
                            ? new SimPullClient(this, new Random(random.nextLong()))
                            : new SimStreamClient(this, new Random(random.nextLong()));
        }
    }

    /** Transactions leave markers between the records. */
    private void write() {
        if (!isWriting) {
            return;
        }
        SimGateway gateway = cluster.anyGateway();
        NewRecord record = record(ledger.newValue(), random.nextInt(partitions));
        boolean isTransaction = random.nextInt(6) == 0;
        gateway.process.run(() -> {
            var _ =
                    isTransaction
                            ? gateway.transactions.write(AtomicWrite.of(TOPIC, List.of(record)))
                            : gateway.post(TOPIC, record);
        });
        cluster.scheduler.after(
                (1 + random.nextInt(isLong || outlivesTopic ? 600 : 100)) * MS, this::write);
    }

    NewRecord record(long value, int partition) {
        byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(value).array();
        return new NewRecord(
                "k".repeat(1 + random.nextInt(keyBytesMax)).getBytes(StandardCharsets.US_ASCII),
                bytes,
                List.of(),
                partition,
                new SimClock(cluster.scheduler).nowMs());
    }

    private int check() {
        String[] lacking = {""};
        long[] nextNs = {0};
        cluster.await(
                () -> lacking[0],
                () -> {
                    if (cluster.scheduler.nowNs() < nextNs[0]) {
                        return false;
                    }
                    nextNs[0] = cluster.scheduler.nowNs() + 500 * MS;
                    lacking[0] = unmetCondition();
                    return lacking[0].isEmpty();
                });
        Map<Place, Long> required = required();
        ledger.check(topicId(), required, mode == Mode.MANUAL || mode == Mode.AUTOMATIC);
        List<Long> copies = List.copyOf(log(RESULTS, 1).values());
        if (Set.copyOf(copies).size() < copies.size()) {
            throw new Violation("a record was copied twice: %s", copies.stream().sorted().toList());
        }
        return required.size();
    }

    /** Describes the first condition that is not met yet, or returns an empty string. */
    private String unmetCondition() {
        for (int p = 0; p < partitions; p++) {
            PartitionView view = cluster.leader(TOPIC, p);
            if (view == null
                    || view.lastStableOffset() < view.log().endOffset()
                    || cluster.leader(RESULTS, 0) == null) {
                return "partition " + p + " to settle";
            }
            boolean commits = mode != Mode.WITHOUT_GROUP && mode != Mode.TRANSACTIONAL;
            if (commits && ledger.committed(topicId(), p) != view.log().endOffset()) {
                return "partition %d to be committed at %d, not %d"
                        .formatted(p, view.log().endOffset(), ledger.committed(topicId(), p));
            }
        }
        Collection<Long> values = required().values();
        if (mode == Mode.TRANSACTIONAL
                && !Set.copyOf(log(RESULTS, 1).values()).containsAll(values)) {
            Map<Place, Long> missing = required();
            missing.values().removeAll(Set.copyOf(log(RESULTS, 1).values()));
            return "copies of " + missing;
        }
        return ledger.hasConsumed(values) ? "" : "every record to be consumed";
    }

    private Map<Place, Long> required() {
        return ledger.required(topicId(), log(TOPIC, partitions), isFromEarliest);
    }

    private Map<Place, Long> log(String topic, int count) {
        Map<Place, Long> records = new HashMap<>();
        for (int p = 0; p < count; p++) {
            records.putAll(
                    CommittedLog.of(p, Objects.requireNonNull(cluster.leader(topic, p)).log()));
        }
        return records;
    }

    UUID topicId() {
        return Objects.requireNonNull(cluster.world.controllers().image().topic(TOPIC)).id();
    }

    StartPosition from() {
        return isFromEarliest ? new StartPosition.Earliest() : new StartPosition.Latest();
    }

    /** Records that a client has been told its start position in the partition. */
    void started(TopicPartition partition, ResumeToken position) {
        TopicImage topic = cluster.world.controllers().image().topic(TOPIC);
        if (topic != null && position.isOf(TOPIC, topic.id())) {
            ledger.started(topic.id(), partition.partition());
        }
    }

    /** Whether a client misbehaves at this point. No client does after the faults have ended. */
    boolean misbehaves(Random dice, double probability) {
        return !haveFaultsEnded() && dice.nextDouble() < probability;
    }

    boolean haveFaultsEnded() {
        return faultsEnded.isDone();
    }

    void whenFaultsEnded(Runnable task) {
        faultsEnded.thenRun(task);
    }

    /**
     * Each connection has its own fetches, because shared fetches wake their readers in a
     * nondeterministic order.
     */
    GroupServices services(SimGateway gateway, GroupCalls calls) {
        var clock = new SimClock(cluster.scheduler);
        var fetches =
                new SharedFetches(
                        new SimBlockingReader(gateway, threads),
                        new FeedLimits(
                                logUniform(random, 500, 50_000),
                                100,
                                logUniform(random, 500, 1 << 20)));
        var ids = new Random(random.nextLong());
        return new GroupServices(
                calls,
                new Subscriptions(gateway, fetches, clock),
                new OpenStreams(),
                new SimLoop(gateway.process, 10_000),
                clock,
                () -> new UUID(ids.nextLong(), ids.nextLong()));
    }
}
