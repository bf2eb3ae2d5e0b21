package io.taffrail.simulation.gateway;

import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.queue.QueueFetch;
import io.taffrail.broker.queue.Queues;
import io.taffrail.broker.queue.state.AcquireOptions;
import io.taffrail.broker.storage.read.ReadResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The workers of a queue in a {@link HoldSimulation}, and the operator who redrives it. */
final class HeldQueue {

    static final String GROUP = "workers";
    static final String LETTERS = "dlq.queues";
    private static final long LOCK_MS = 1_000;

    private final SimDeployment cluster;
    private final Random random;
    private final Map<Integer, BitSet> accepted = new HashMap<>();
    private final Set<Map.Entry<Action, Integer>> confirmed = new HashSet<>();
    private boolean isStopped;
    private long nextToken;
    private long nextLetter;

    HeldQueue(SimDeployment cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
    }

    /** A rejected record is held too, by its dead letter. */
    long firstHeld(int partition) {
        return accepted(partition).nextClearBit(0);
    }

    long redriven() {
        return nextLetter;
    }

    private BitSet accepted(int partition) {
        return accepted.computeIfAbsent(partition, _ -> new BitSet());
    }

    /** Returns whether an earlier attempt has succeeded. */
    boolean create(PartitionId id) {
        return attempt(Action.CREATE, id);
    }

    /** As {@link #create}. */
    boolean delete(PartitionId id) {
        return attempt(Action.DELETE, id);
    }

    private boolean attempt(Action action, PartitionId id) {
        var step = Map.entry(action, id.partition());
        if (!confirmed.contains(step)) {
            send(
                    GROUP,
                    id.topic(),
                    action,
                    Item.of(id.partition()),
                    result -> {
                        if (result.error() == null) {
                            confirmed.add(step);
                        }
                    });
        }
        return confirmed.contains(step);
    }

    void stop() {
        isStopped = true;
    }

    void work(PartitionId id, int rejectedPercent) {
        if (isStopped
                || !(cluster.leaderQueues(id.topic(), id.partition()) instanceof Queues queues)) {
            return;
        }
        long token = ++nextToken;
        var fetch =
                new QueueFetch(
                        queues,
                        new AcquireOptions(
                                QueueCommand.holder(token),
                                1 + random.nextInt(20),
                                true,
                                1 << 20,
                                LOCK_MS),
                        true);
        cluster.scheduler.after(100 * SimDeployment.MS, fetch::expire);
        var _ =
                fetch.begin(List.of(new QueueKey(GROUP, id.topicId(), id.partition())))
                        .thenAccept(results ->
                                results.stream()
                                        .map(QueueFetch.Result::delivery)
                                        .filter(Objects::nonNull)
                                        .flatMap(each -> each.acquired().ranges().stream())
                                        .flatMapToLong(range ->
                                                LongStream.rangeClosed(range.first(), range.last()))
                                        .forEach(offset ->
                                                settle(
                                                        new Item(id.partition(), offset, token),
                                                        random.nextInt(100) < rejectedPercent)));
    }

    private void settle(Item job, boolean isRejected) {
        if (!isRejected) {
            accepted(job.partition()).set((int) job.offset());
        }
        send(GROUP, HoldSimulation.TOPIC, isRejected ? Action.REJECT : Action.ACCEPT, job, _ -> {});
    }

    /**
     * As a gateway does, it makes the next letter's record available, and then passes the letter.
     */
    void redrive() {
        long offset = nextLetter;
        if (letterAt(offset) instanceof DeadLetter letter) {
            send(
                    GROUP,
                    letter.topic(),
                    Action.REDRIVE,
                    new Item(letter.partition(), letter.offset(), 0),
                    result -> {
                        // A duplicate letter can outlive its record.
                        if (result.error() == null
                                || result.hasFailedWith(ErrorCode.OFFSET_OUT_OF_RANGE)) {
                            nextLetter = Math.max(nextLetter, offset + 1);
                            storeProgress();
                        }
                    });
        } else if (offset > 0) {
            storeProgress();
        }
    }

    private void storeProgress() {
        send(
                DeadLetter.redriveGroup(HoldSimulation.TOPIC, GROUP),
                LETTERS,
                Action.RESET,
                new Item(0, nextLetter, 0),
                _ -> {});
    }

    private @Nullable DeadLetter letterAt(long offset) {
        try (var record = new BatchReader(Integer.MAX_VALUE, Long.MAX_VALUE)) {
            if (cluster.leader(LETTERS, 0) instanceof PartitionView view
                    && view.log().read(offset, 1, view.highWatermark(), true)
                            instanceof ReadResult.LogSlice slice
                    && !slice.isEmpty()) {
                var batch = ByteBuffer.allocate(slice.sizeInBytes());
                Objects.requireNonNull(slice.file()).read(batch, slice.position());
                record.open(batch.flip(), 0);
                while (record.next()) {
                    if (record.offset() == offset) {
                        return DeadLetter.of(record);
                    }
                }
            }
            return null;
        } catch (IOException | CorruptBatchException e) {
            // The broker or its disk has failed, so the next attempt reads another replica.
            return null;
        }
    }

    private void send(
            String group, String topic, Action action, Item item, Consumer<QueueResult> done) {
        UUID topicId =
                Objects.requireNonNull(cluster.world.controllers().image().topic(topic)).id();
        if (cluster.leaderQueues(topic, item.partition()) instanceof Queues queues) {
            var _ =
                    queues.execute(QueueCommand.of(group, topicId, action, List.of(item)))
                            .thenAccept(results -> done.accept(results.getFirst()));
        }
    }
}
