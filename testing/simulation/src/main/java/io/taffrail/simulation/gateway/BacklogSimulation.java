package io.taffrail.simulation.gateway;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.simulation.cluster.SimClock;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A small ordered queue with backlogs of keys, from one seed, while brokers and gateways fail. One
 * key is hot, and some fail for long. Transactions abort, records are compacted or deleted, and an
 * operator rewinds. No record is skipped or reordered, and the failing keys delay no other.
 */
public final class BacklogSimulation {

    static final String TOPIC = "jobs";

    private static final long MS = SimDeployment.MS;
    private static final long DAY_MS = 86_400_000;
    private static final int LOCKS = 100;
    private static final int HOT_KEY = 0;
    private static final int FAILING_KEYS = 4;
    private static final int KEYS = 30;

    private final Random random;
    private final SimDeployment cluster;
    private final KeyLedger ledger;
    private final boolean isCompacted;
    private final boolean isPurged;
    private final BitSet failing = new BitSet();
    private int nextSerial = KeyLedger.ABORTED + 1;

    public record Tally(int records, int rewinds, long endNs) {}

    public BacklogSimulation(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        isPurged = seed % 4 == 2;
        isCompacted = seed % 4 == 3;
        cluster = new SimDeployment(random, isCompacted, _ -> {});
        ledger = new KeyLedger(cluster.scheduler, KEYS, isCompacted);
    }

    public Tally run() {
        KeyedQueue queue = begin();
        cluster.repeat(() -> true, 10, queue::work);
        runFaults(queue);

        // The failing keys get more records than the queue can track.
        failing.set(1, FAILING_KEYS + 1);
        int enough = ledger.size() + 6 * LOCKS;
        cluster.repeat(() -> ledger.size() < enough, 10, this::write);
        cluster.await(() -> "the records", () -> ledger.size() >= enough && !queue.isRewinding());
        awaitKeys(key -> !failing.get(key));

        failing.clear();
        awaitKeys(_ -> true);
        awaitEmpty(queue);
        return new Tally(ledger.size(), queue.rewinds(), cluster.scheduler.nowNs());
    }

    private KeyedQueue begin() {
        cluster.start();
        cluster.createTopic(QueueStateTopic.NAME, 1);
        cluster.createTopic(HeldQueue.LETTERS, 1);
        cluster.createTopic(
                TOPIC,
                2,
                new TreeMap<>(
                        Map.of(
                                TopicConfigs.MIN_INSYNC_REPLICAS, "2",
                                TopicConfigs.CLEANUP_POLICY, isCompacted ? "compact" : "delete",
                                TopicConfigs.SEGMENT_MS, "500",
                                TopicConfigs.MIN_CLEANABLE_DIRTY_RATIO, "0.01")));
        new TreeMap<>(
                        Map.of(
                                ShareConfigs.OFFSET_RESET,
                                "earliest",
                                ShareConfigs.ORDERING,
                                "key",
                                ShareConfigs.KEY_BACKLOGS,
                                "true",
                                ShareConfigs.ISOLATION_LEVEL,
                                "read_committed",
                                ShareConfigs.RETRY_BACKOFF_MS,
                                "50",
                                ShareConfigs.DEAD_LETTER_TOPIC,
                                HeldQueue.LETTERS,
                                ShareConfigs.DELIVERY_LIMIT.key(),
                                Integer.toString(KeyedQueue.DELIVERY_LIMIT),
                                ShareConfigs.MAX_LOCKS.key(),
                                Integer.toString(LOCKS),
                                ShareConfigs.MAX_WAITING_RECORDS,
                                Integer.toString(random.nextInt(60))))
                .forEach((name, value) ->
                        cluster.set(ConfigResource.group(KeyedQueue.GROUP), name, value));
        UUID topicId =
                Objects.requireNonNull(cluster.world.controllers().image().topic(TOPIC)).id();
        return new KeyedQueue(cluster, random, ledger, topicId, failing::get);
    }

    private void runFaults(KeyedQueue queue) {
        long endNs = cluster.scheduler.nowNs() + (4_000 + random.nextInt(5_000)) * MS;
        BooleanSupplier isRunning = () -> cluster.scheduler.nowNs() < endNs;
        cluster.injectFaultsUntil(endNs, 500 + random.nextInt(3_000));
        failing.set(1, FAILING_KEYS + 1);
        cluster.repeat(isRunning, 20, this::write);
        cluster.repeat(isRunning, 700, () -> failing.flip(1 + random.nextInt(FAILING_KEYS)));
        cluster.repeat(isRunning, 500 + random.nextInt(3_000), () -> rewind(queue));
        if (isPurged) {
            cluster.repeat(isRunning, 1_500, this::purge);
        }
        cluster.healAfter(endNs);
    }

    private void write() {
        long nowMs = new SimClock(cluster.scheduler).nowMs();
        int kind = random.nextInt(10);
        boolean isPlain = kind < 5;
        boolean isAborted = kind == 9;
        List<Long> values =
                Stream.generate(() ->
                                KeyLedger.value(
                                        anyKey(), isAborted ? KeyLedger.ABORTED : nextSerial++))
                        .limit(isPlain ? 1 : 1 + random.nextInt(8))
                        .toList();
        List<NewRecord> records = new ArrayList<>();
        values.forEach(value -> records.add(record(value, 0, nowMs)));
        if (isAborted) {
            // The other partition rejects this timestamp.
            records.add(record(values.getFirst(), 1, nowMs + DAY_MS));
        }
        SimGateway gateway = cluster.anyGateway();
        var _ =
                (isPlain
                                ? gateway.post(TOPIC, records.getFirst())
                                : gateway.transactions.write(AtomicWrite.of(TOPIC, records)))
                        .thenAccept(response ->
                                response.accept(
                                        places -> {
                                            for (int i = 0; i < values.size(); i++) {
                                                ledger.committed(places.offset(i), values.get(i));
                                            }
                                        },
                                        _ -> {}));
    }

    private static NewRecord record(long value, int partition, long timeMs) {
        byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(value).array();
        return new NewRecord(
                KeyedQueue.keyBytes(KeyLedger.keyOf(value)), bytes, List.of(), partition, timeMs);
    }

    private int anyKey() {
        return switch (random.nextInt(5)) {
            case 0 -> HOT_KEY;
            case 1, 2 -> 1 + random.nextInt(FAILING_KEYS);
            default -> random.nextInt(KEYS);
        };
    }

    private void rewind(KeyedQueue queue) {
        if (cluster.leader(TOPIC, 0) instanceof PartitionView view) {
            queue.rewind(
                    random.nextInt(5) == 0
                            ? IntStream.range(0, KEYS).boxed().toList()
                            : List.of(anyKey()),
                    random.nextLong(view.highWatermark() + 1));
        }
    }

    private void purge() {
        if (cluster.leader(TOPIC, 0) instanceof PartitionView view
                && cluster.leaderReplica(TOPIC, 0) instanceof Partition partition) {
            long endOffset = random.nextLong(view.lastStableOffset() + 1);
            ledger.deleting(endOffset);
            var _ = partition.deleteRecordsBefore(endOffset);
        }
    }

    private void awaitKeys(IntPredicate isWanted) {
        Supplier<List<String>> due =
                () ->
                        IntStream.range(0, KEYS)
                                .filter(key -> isWanted.test(key) && ledger.firstDue(key) != null)
                                .mapToObj(key ->
                                        "offset %d of key %d".formatted(ledger.firstDue(key), key))
                                .toList();
        cluster.await(() -> "the delivery of " + due.get(), () -> due.get().isEmpty());
    }

    /** No backlog stays behind, which would hold the topic's records. */
    private void awaitEmpty(KeyedQueue queue) {
        cluster.await(
                () -> "an empty queue",
                () -> {
                    var described = queue.send(Action.DESCRIBE, Item.of(0), -1);
                    cluster.runFor(100);
                    return described.isDone()
                            && described.join().counts() instanceof QueueCounts counts
                            && counts.lag() == 0;
                });
    }
}
