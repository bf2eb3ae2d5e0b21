package io.taffrail.gateway.webhook;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.delivery.Target;
import io.taffrail.gateway.delivery.TargetHealth;
import io.taffrail.gateway.delivery.TargetHealth.Missed;
import io.taffrail.gateway.delivery.TargetHealth.State;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.wire.QueueCommand.Item;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Changes a webhook's targets together with their keys' progress in its queue, for callers that are
 * already authorized. Thread-safe; calls block.
 */
public final class Targets {

    private static final int STORES_MAX = 32;
    private static final int CHANGES_MAX = 64;
    private static final long DROP_MS = 15_000;
    private static final long DROP_RETRY_NS = 100_000_000;

    /** Longer than a locked record waits for its request. */
    private static final long DELETION_KEPT_MS = 600_000;

    /** The versions before and after a change. */
    public record Changed(@Nullable Target before, @Nullable Target after) {}

    final TargetTable table;
    private final Webhook.Id id;
    private final QueueServices services;
    private final WorkQueue queue;
    private final DeliveryLog log;
    private final List<ReentrantLock> changing =
            Stream.generate(ReentrantLock::new).limit(CHANGES_MAX).toList();
    private final Map<String, Long> deletedMs = new ConcurrentHashMap<>();
    private final Semaphore stores = new Semaphore(STORES_MAX);

    /** A second rewind would repeat the records that the first has begun to send. */
    private final ReentrantLock resuming = new ReentrantLock();

    Targets(Webhook webhook, WebhookServices shared, WorkQueue queue, DeliveryLog log) {
        this.id = webhook.id();
        this.services = shared.queues();
        this.table = new TargetTable(webhook, shared);
        this.queue = queue;
        this.log = log;
    }

    public CallResult<Optional<Target>> find(String key) {
        return lookup().map(targets -> targets.apply(key));
    }

    /** Finds targets without blocking. */
    public CallResult<Function<String, Optional<Target>>> lookup() {
        return table.refresh().map(_ -> key -> Optional.ofNullable(table.get(key)));
    }

    public CallResult<Stream<Target>> all() {
        return table.refresh().map(_ -> table.all());
    }

    /** A change by a user. It does not affect a delay that is in progress; see {@link #wake}. */
    public CallResult<Changed> change(String key, Target.Change change) {
        return inTurn(key, () -> table.change(key, change, true));
    }

    /** Also finishes the records that wait for it, which a new target of the key must not get. */
    public CallResult<Done> delete(String key) {
        return inTurn(
                key,
                () ->
                        table.change(key, _ -> null, false)
                                .flatMap(changed ->
                                        changed.before() instanceof Target deleted
                                                ? dropRecordsOf(deleted)
                                                : CallResult.of(Done.DONE)));
    }

    /** Whether a target of the key was deleted at or after that monotonic time. */
    boolean isDeletedSince(String key, long sinceMs) {
        return deletedMs.get(key) instanceof Long ms && ms >= sinceMs;
    }

    private CallResult<Done> dropRecordsOf(Target deleted) {
        List<Item> items = items(deleted, Set.of(), _ -> -1);
        long endMs = services.monotonicMs() + DROP_MS;
        CallResult<Done> result =
                items.isEmpty() ? CallResult.of(Done.DONE) : queue.drop(items).join();
        while (result.fold(
                        _ -> false, why -> why.reason() == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS)
                && services.monotonicMs() < endMs) {
            LockSupport.parkNanos(DROP_RETRY_NS);
            result = queue.drop(items).join();
        }
        long nowMs = services.monotonicMs();
        deletedMs.values().removeIf(ms -> nowMs - ms > DELETION_KEPT_MS);
        deletedMs.put(deleted.key(), nowMs);
        return result.fold(
                CallResult::of,
                why ->
                        CallResult.failure(
                                why.reason(),
                                "the target was deleted, but a new one for its key can get the records that waited for it: "
                                        + why.message()));
    }

    /** Keeps a key's new target from losing records to the deletion of its former one. */
    private <T> T inTurn(String key, Supplier<T> change) {
        ReentrantLock lock = changing.get(Math.floorMod(key.hashCode(), changing.size()));
        lock.lock();
        try {
            return change.get();
        } finally {
            lock.unlock();
        }
    }

    /** Ends the key's delay, and rewinds it to the records that its enabled target has missed. */
    public CallResult<Done> wake(String key) {
        return services.metadata().image().topic(id.topic()) == null
                ? CallResult.of(Done.DONE)
                : rewindMissed(key).flatMap(_ -> rewind(key, _ -> -1));
    }

    /**
     * The target is already enabled, but is sent nothing until this has succeeded. In the opposite
     * order, a record could be finished again without a delivery, or pass the missed ones.
     */
    CallResult<Done> rewindMissed(String key) {
        if (missedBy(key) == null) {
            return CallResult.of(Done.DONE);
        }
        resuming.lock();
        try {
            if (!(missedBy(key) instanceof Missed missed)) {
                return CallResult.of(Done.DONE);
            }
            boolean isCurrent = isOfTopic(missed.topicId());
            return rewind(
                            key,
                            partition ->
                                    isCurrent ? missed.offsets().getOrDefault(partition, -1L) : -1)
                    .flatMap(_ ->
                            changeHealth(
                                    key,
                                    now ->
                                            !now.isDisabled() && missed.equals(now.missed())
                                                    ? now.withoutMissed()
                                                    : now))
                    .flatMap(_ -> rewind(key, _ -> -1));
        } finally {
            resuming.unlock();
        }
    }

    private @Nullable Missed missedBy(String key) {
        return table.get(key) instanceof Target target && !target.health().isDisabled()
                ? target.health().missed()
                : null;
    }

    boolean isOfTopic(UUID topicId) {
        MetadataImage image = services.metadata().image();
        return image.topic(id.topic()) instanceof TopicImage topic
                && MirrorConfigs.isOrWas(image, topic, topicId);
    }

    private CallResult<Done> rewind(String key, IntToLongFunction offsets) {
        return rewind(key, Set.of(), offsets);
    }

    /**
     * Makes the key's records unfinished again.
     *
     * @param encodings the hashes of stored keys that the target may not have met
     * @param offsets the first offset in each partition, or -1 for none
     */
    public CallResult<Done> rewind(String key, Set<Long> encodings, IntToLongFunction offsets) {
        return table.get(key) instanceof Target target
                ? queue.rewind(items(target, encodings, offsets)).join()
                : CallResult.of(Done.DONE);
    }

    /** A producer can have put the key's records in any partition. */
    private List<Item> items(Target target, Set<Long> encodings, IntToLongFunction offsets) {
        Set<Long> hashes = new TreeSet<>(encodings);
        hashes.addAll(target.health().encodings());
        hashes.add(KeyHash.of(StandardCharsets.UTF_8.encode(target.key())).high());
        TopicImage topic = services.metadata().image().topic(id.topic());
        List<Item> items = new ArrayList<>();
        for (int partition = 0;
                topic != null && partition < topic.partitions().size();
                partition++) {
            for (long hash : hashes) {
                items.add(Item.ofKey(partition, offsets.applyAsLong(partition), hash));
            }
        }
        return items;
    }

    public CallResult<Changed> changeHealth(String key, UnaryOperator<TargetHealth> change) {
        return table.change(
                key, now -> now == null ? null : now.with(change.apply(now.health())), false);
    }

    /**
     * Stores what the worker has found out about a target. The event is written first, so that a
     * failure can repeat it, but cannot lose it.
     */
    CallResult<Changed> store(Target seen, UnaryOperator<TargetHealth> change) {
        stores.acquireUninterruptibly();
        try {
            return report(seen, change)
                    .flatMap(_ ->
                            table.change(
                                    seen.key(),
                                    now ->
                                            isSame(seen, now) && now != null
                                                    ? now.with(change.apply(now.health()))
                                                    : now,
                                    false));
        } finally {
            stores.release();
        }
    }

    private CallResult<Done> report(Target seen, UnaryOperator<TargetHealth> change) {
        if (!(table.get(seen.key()) instanceof Target now) || !isSame(seen, now)) {
            return CallResult.of(Done.DONE);
        }
        TargetHealth after = change.apply(now.health());
        return after.state() == now.health().state()
                ? CallResult.of(Done.DONE)
                : log.onTargetChanged(seen.key(), after);
    }

    private static boolean isSame(Target seen, @Nullable Target now) {
        return now != null && now.url().equals(seen.url());
    }

    /** How many targets are in each state. */
    public CallResult<Map<State, Long>> counts() {
        return all().map(all ->
                all.collect(
                        Collectors.groupingBy(
                                each -> each.health().state(), Collectors.counting())));
    }
}
