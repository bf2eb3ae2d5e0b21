package io.taffrail.simulation.gateway;

import io.taffrail.broker.queue.QueueDelivery;
import io.taffrail.broker.queue.QueueFetch;
import io.taffrail.broker.queue.Queues;
import io.taffrail.broker.queue.state.AcquireOptions;
import io.taffrail.broker.queue.state.Acquisition;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.simulation.cluster.Violation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The workers of the queue in a {@link BacklogSimulation}, and the operator who rewinds it. */
final class KeyedQueue {

    static final String GROUP = "workers";
    static final int DELIVERY_LIMIT = 10;

    private static final long MS = SimDeployment.MS;
    private static final long LOCK_MS = 600;

    /** A rewind of one key or of all. */
    private record Rewind(List<Integer> keys, long offset) {}

    private final SimDeployment cluster;
    private final Random random;
    private final KeyLedger ledger;
    private final QueueKey queue;
    private final IntPredicate isFailing;
    private long nextToken;
    private @Nullable Rewind rewind;
    private int rewindAttempts;
    private int rewinds;

    KeyedQueue(
            SimDeployment cluster,
            Random random,
            KeyLedger ledger,
            UUID topicId,
            IntPredicate isFailing) {
        this.cluster = cluster;
        this.random = random;
        this.ledger = ledger;
        this.queue = new QueueKey(GROUP, topicId, 0);
        this.isFailing = isFailing;
    }

    static byte[] keyBytes(int key) {
        return new byte[] {(byte) key};
    }

    void work() {
        if (!(leader() instanceof Queues queues)) {
            return;
        }
        long token = ++nextToken;
        long sentNs = cluster.scheduler.nowNs();
        var options =
                new AcquireOptions(
                        QueueCommand.holder(token), 1 + random.nextInt(20), true, 1 << 20, LOCK_MS);
        var fetch = new QueueFetch(queues, options, true);
        cluster.scheduler.after(50 * MS, fetch::expire);
        var _ =
                fetch.begin(List.of(queue))
                        .thenAccept(results ->
                                results.stream()
                                        .map(QueueFetch.Result::delivery)
                                        .filter(Objects::nonNull)
                                        .forEach(delivery -> receive(delivery, token, sentNs)));
    }

    private void receive(QueueDelivery delivery, long token, long sentNs) {
        Map<Long, Long> values;
        try {
            values = valuesIn(delivery);
        } catch (IOException | CorruptBatchException e) {
            // The broker's disk has failed, so the response is lost.
            return;
        }
        for (Acquisition.Range range : delivery.acquired().ranges()) {
            for (long each = range.first(); each <= range.last(); each++) {
                var job = new Item(0, each, token);
                if (!(values.get(each) instanceof Long value)) {
                    cluster.scheduler.fail(
                            new Violation("offset %d is locked, but has no record", each));
                    return;
                }
                ledger.delivered(each, value, sentNs);
                if (range.deliveryCount() == DELIVERY_LIMIT) {
                    // It becomes a dead letter if this lock expires too.
                    ledger.processed(each, value);
                }
                cluster.scheduler.after(
                        1 + random.nextLong(10 * MS), () -> process(job, value, sentNs));
            }
        }
    }

    private static Map<Long, Long> valuesIn(QueueDelivery delivery)
            throws IOException, CorruptBatchException {
        Map<Long, Long> values = new HashMap<>();
        try (var record = new BatchReader(1 << 20, 1 << 20)) {
            for (QueueDelivery.Region region : delivery.regions()) {
                ByteBuffer bytes = region.read();
                for (int at = 0; at < bytes.limit(); at += record.header().sizeInBytes()) {
                    record.open(bytes, at);
                    while (record.next()) {
                        ByteBuffer value = Objects.requireNonNull(record.value());
                        values.put(record.offset(), value.getLong(value.position()));
                    }
                }
            }
        }
        return values;
    }

    private void process(Item job, long value, long sentNs) {
        int chance = random.nextInt(100);
        if (isFailing.test(KeyLedger.keyOf(value)) || chance < 3) {
            var _ = send(Action.RETURN, job, chance % 2 == 0 ? 50 : 1_000);
        } else if (chance > 3) {
            ledger.processed(job.offset(), value);
            var _ =
                    send(chance < 20 ? Action.PASS : Action.ACCEPT, job, -1)
                            .thenAccept(result -> {
                                if (result.equals(QueueResult.DONE)) {
                                    ledger.accepted(job.offset(), value, sentNs);
                                }
                            });
        }
    }

    /** Begins a rewind, unless one is in progress. */
    void rewind(List<Integer> keys, long offset) {
        if (rewind == null) {
            rewind = new Rewind(keys, offset);
            attempt(rewind);
        }
    }

    private void attempt(Rewind wanted) {
        int attempt = ++rewindAttempts;
        wanted.keys.forEach(key -> ledger.rewinding(key, wanted.offset));
        KeyHash hash =
                wanted.keys.size() == 1
                        ? KeyHash.of(ByteBuffer.wrap(keyBytes(wanted.keys.getFirst())))
                        : null;
        var _ =
                send(Action.REWIND, Item.ofKey(0, wanted.offset, hash), -1)
                        .thenAccept(result -> {
                            if (result.error() == null && attempt == rewindAttempts) {
                                wanted.keys.forEach(ledger::rewound);
                                rewind = null;
                                rewinds++;
                            }
                        });
        cluster.scheduler.after(
                500 * MS,
                () -> {
                    if (rewind != null && attempt == rewindAttempts) {
                        attempt(wanted);
                    }
                });
    }

    boolean isRewinding() {
        return rewind != null;
    }

    int rewinds() {
        return rewinds;
    }

    /** Never completes if the leader fails. */
    CompletableFuture<QueueResult> send(Action action, Item item, long millis) {
        return leader() instanceof Queues queues
                ? queues.execute(
                                new QueueCommand(
                                        GROUP,
                                        queue.topicId(),
                                        action,
                                        millis,
                                        null,
                                        List.of(item)))
                        .thenApply(List::getFirst)
                : new CompletableFuture<>();
    }

    private @Nullable Queues leader() {
        return cluster.leaderQueues(BacklogSimulation.TOPIC, 0);
    }
}
