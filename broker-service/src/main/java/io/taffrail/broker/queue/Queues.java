package io.taffrail.broker.queue;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.queue.state.Acknowledgement;
import io.taffrail.broker.queue.state.QueueSettings;
import io.taffrail.broker.queue.state.Totals;
import io.taffrail.broker.queue.state.WorkerLocks;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicQueues;
import io.taffrail.kernel.runtime.DownloadTurns;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueProblemsResponse.QueueName;
import io.taffrail.protocol.wire.QueueResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The queues of the partitions that this broker leads. A queue is loaded by its first request.
 * Thread-safe.
 */
public final class Queues {

    private static final int SETTINGS_CACHED_MAX = 10_000;

    /** A loaded queue, for metrics. */
    public record Status(String group, PartitionId partition, QueueCounts counts) {}

    private record SettingsCache(
            MetadataImage image, EffectiveConfigs configs, Map<String, QueueSettings> ofGroups) {}

    final QueuePorts ports;
    final QueueRegistry registry;

    // Each entry belongs to its partition's loop.
    final Map<QueueKey, Queue> open = new ConcurrentHashMap<>();
    final Map<QueueKey, QueueStateLoad> loads = new ConcurrentHashMap<>();

    /** The dead letters that all queues are building or sending. */
    final AtomicLong deadLetterBytes = new AtomicLong();

    /** For each group and topic that has needed object storage. */
    private final Map<QueueKey, DownloadTurns<QueueKey>> downloads = new ConcurrentHashMap<>();

    /** For each group and topic that has a rate limit. */
    private final Map<QueueKey, QueueRate> rates = new ConcurrentHashMap<>();

    private final Partitions partitions;
    private final StateStore store;
    private final LongAdder delivered = new LongAdder();
    private final AtomicReference<Totals> totals = new AtomicReference<>(Totals.NONE);
    private volatile @Nullable SettingsCache settingsCache;
    private MetadataImage followed = MetadataImage.EMPTY;

    public Queues(Partitions partitions, QueuePorts ports) {
        this.partitions = partitions;
        this.ports = ports;
        this.registry = new QueueRegistry(ports);
        this.store = new StateStore(partitions, ports);
    }

    /** Called by one thread, after the partitions have been given the image. */
    public void follow(MetadataImage image) {
        store.onMetadata(!image.hasSameTopics(followed));
        Predicate<Queue> isAffected = affectedBy(followed, image);
        followed = image;
        rates.keySet()
                .removeIf(key ->
                        image.topic(key.topicId()) == null
                                || settings(key.group()).rateLimit() == 0);
        for (Queue queue : open.values()) {
            if (!queue.isAsleep() || isAffected.test(queue)) {
                queue.partition.loop().execute(queue::step);
            }
        }
    }

    /** Omits the queues for which only other topics and groups have changed. */
    private static Predicate<Queue> affectedBy(MetadataImage before, MetadataImage next) {
        Set<String> topics = next.topicsDifferingFrom(before);
        Set<String> groups = new HashSet<>();
        for (ConfigResource resource : next.configsDifferingFrom(before)) {
            if (resource.type() == ConfigResource.Type.GROUP) {
                groups.add(resource.name());
            } else if (resource.type() != ConfigResource.Type.TOPIC
                    && TopicQueues.topicOf(resource) == null) {
                return _ -> true;
            }
        }
        return next.rulesLevel() != before.rulesLevel()
                ? _ -> true
                : queue ->
                        topics.contains(queue.partition.id().topic())
                                || groups.contains(queue.key.group());
    }

    public StateStore store() {
        return store;
    }

    public MetadataImage image() {
        return ports.image().get();
    }

    /** The workers of a group share their downloads, like one reader. */
    DownloadTurns<QueueKey> downloads(QueueKey key) {
        return downloads.computeIfAbsent(
                key.wholeTopic(), _ -> new DownloadTurns<>(ports::stopwatchMs));
    }

    /** Null if the queue has no limit. */
    @Nullable QueueRate rate(QueueKey key) {
        double limit = settings(key.group()).rateLimit();
        if (limit == 0 || !(image().topic(key.topicId()) instanceof TopicImage topic)) {
            return null;
        }
        return rates.compute(
                key.wholeTopic(),
                (_, known) ->
                        known != null && known.limit() == limit && known.topic().equals(topic)
                                ? known
                                : QueueRate.of(topic, limit, ports.localId(), known));
    }

    void onClosed(Queue queue) {
        open.remove(queue.key, queue);
        downloads.computeIfPresent(
                queue.key.wholeTopic(), (_, turns) -> turns.isEmpty() ? null : turns);
    }

    boolean isLedElsewhere(QueueKey key) {
        var partition = image().partition(key.topicId(), key.partition());
        return partition == null || partition.leader() != ports.localId();
    }

    private SettingsCache settingsCache() {
        SettingsCache now = settingsCache;
        MetadataImage image = image();
        if (now == null || now.image != image || now.ofGroups.size() > SETTINGS_CACHED_MAX) {
            now = new SettingsCache(image, ports.configs().apply(image), new ConcurrentHashMap<>());
            settingsCache = now;
        }
        return now;
    }

    public EffectiveConfigs configs() {
        return settingsCache().configs;
    }

    public QueueSettings settings(String group) {
        SettingsCache now = settingsCache();
        return now.ofGroups.computeIfAbsent(group, _ -> QueueSettings.of(now.configs, group));
    }

    /**
     * Runs the task on the partition's loop once the queue is loaded, or reports why it cannot be
     * loaded.
     *
     * @param afterwards runs on that loop when the task has run or has started to wait
     * @return false if it failed immediately, in which case {@code afterwards} does not run
     */
    boolean submit(
            QueueKey key,
            Creation creation,
            Consumer<Queue> task,
            Consumer<Rejection> failed,
            BooleanSupplier hasEnded,
            Runnable afterwards) {
        Partition partition = partitions.find(key.topicId(), key.partition());
        if (partition == null) {
            failed.accept(
                    new Rejection(
                            partitions.notFoundError(key.topicId(), key.partition()),
                            "partition %d of topic %s is not on this broker"
                                    .formatted(key.partition(), key.topicId())));
            return false;
        }
        partition
                .loop()
                .execute(() -> {
                    Queue queue = open.get(key);
                    if (queue != null && (queue.refresh() || queue.isOpen())) {
                        queue.run(task, failed);
                    } else {
                        loads.computeIfAbsent(key, _ -> new QueueStateLoad(this, key, partition))
                                .add(creation, task, failed, hasEnded);
                    }
                    afterwards.run();
                });
        return true;
    }

    /** Completes when the outcome is replicated. */
    private CompletableFuture<QueueResult> change(
            QueueKey key, Creation creation, Function<Queue, QueueResult> change) {
        var done = new CompletableFuture<QueueResult>();
        submit(
                key,
                creation,
                queue -> {
                    QueueResult result = change.apply(queue);
                    if (result.error() != null
                            || result.counts() != null
                            || result.record() != null) {
                        done.complete(result);
                    } else {
                        queue.whenStored(error ->
                                done.complete(error == null ? result : QueueResult.failed(error)));
                    }
                },
                error -> done.complete(QueueResult.failed(error)),
                done::isDone,
                () -> {});
        return done;
    }

    /** Applies all of a member's acknowledgements in one partition, or none. */
    public CompletableFuture<QueueResult> acknowledge(
            QueueKey key, String holder, List<Acknowledgement> acknowledgements) {
        return change(
                key,
                Creation.NONE,
                queue -> {
                    Rejection error =
                            queue.state()
                                    .acknowledge(holder, acknowledgements, ports.stopwatchMs());
                    return error == null ? QueueResult.DONE : QueueResult.failed(error);
                });
    }

    /** Whether the queue is loaded, or is being loaded or created. Call on its partition's loop. */
    public boolean isActive(QueueKey key) {
        return open.containsKey(key) || loads.containsKey(key);
    }

    /** Empty if there is no such queue. It fails if that is unknown. */
    public CompletableFuture<Optional<QueueStart>> storedStart(QueueKey key) {
        if (image().topic(QueueStateTopic.NAME) == null) {
            // A load would create the topic.
            return CompletableFuture.completedFuture(Optional.empty());
        }
        var done = new CompletableFuture<Optional<QueueStart>>();
        Consumer<Rejection> failed =
                error -> {
                    if (error.reason() == ErrorCode.GROUP_ID_NOT_FOUND) {
                        done.complete(Optional.empty());
                    } else {
                        done.completeExceptionally(new IOException(error.message()));
                    }
                };
        submit(
                key,
                Creation.NONE,
                queue -> {
                    QueueStart start = queue.start();
                    queue.whenStored(error -> {
                        if (error == null) {
                            done.complete(Optional.of(start));
                        } else {
                            failed.accept(error);
                        }
                    });
                },
                failed,
                done::isDone,
                () -> {});
        return done;
    }

    /** Releases the records of a member whose session has ended. */
    public void releaseAll(QueueKey key, String holder) {
        ifOpen(key, queue -> queue.releaseAll(holder));
    }

    /** Releases the records of a gateway worker whose session has ended. */
    public void releaseAll(QueueKey key, WorkerLocks worker, Acknowledgement.Type type) {
        ifOpen(key, queue -> queue.state().releaseAll(worker, type, ports.stopwatchMs()));
    }

    /** Returns the records of a delivery that was never sent. */
    public void returnUndelivered(QueueKey key, String holder, QueueDelivery delivery) {
        ifOpen(key, queue -> queue.returnUndelivered(holder, delivery));
    }

    private void ifOpen(QueueKey key, Consumer<Queue> task) {
        Queue queue = open.get(key);
        if (queue != null) {
            queue.partition.loop().execute(() -> queue.run(task, _ -> {}));
        }
    }

    /** One result for each item. */
    public CompletableFuture<List<QueueResult>> execute(QueueCommand command) {
        return command.action() == Action.REDRIVE && command.rejection() == null
                ? loadRecords(command).thenCompose(_ -> executeItems(command))
                : executeItems(command);
    }

    private CompletableFuture<List<QueueResult>> executeItems(QueueCommand command) {
        Rejection rejection = command.rejection();
        List<CompletableFuture<QueueResult>> results =
                IntStream.range(0, command.items().size())
                        .mapToObj(index ->
                                rejection != null
                                        ? CompletableFuture.completedFuture(
                                                QueueResult.failed(rejection))
                                        : execute(command, index))
                        .toList();
        return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> results.stream().map(CompletableFuture::join).toList());
    }

    private CompletableFuture<QueueResult> execute(QueueCommand command, int index) {
        Item item = command.items().get(index);
        var key = new QueueKey(command.group(), command.topicId(), item.partition());
        return switch (command.action()) {
            case DESCRIBE -> describe(key);
            case CREATE -> create(key, item.offset());
            case RESET -> change(key, Creation.EARLIEST, queue -> queue.reset(item.offset()));
            case IMPORT ->
                    change(
                            key,
                            Creation.NONE,
                            queue ->
                                    queue.importState(
                                            command.snapshots().get(index), item.token()));
            case DELETE -> registry.delete(key, () -> delete(key));
            case SKIP ->
                    change(key, Creation.NONE, queue -> queue.state().deadLetter(item.offset()));
            case REDRIVE -> change(key, Creation.NONE, queue -> queue.redrive(item.offset()));
            case REWIND ->
                    change(
                            key,
                            Creation.NONE,
                            queue -> queue.rewind(item.offset(), item.keyHash()));
            case DROP_KEY ->
                    change(key, Creation.NONE, queue -> queue.state().dropKey(item.token()));
            case INSPECT ->
                    change(
                            key,
                            Creation.NONE,
                            queue ->
                                    QueueResult.of(
                                            queue.state()
                                                    .inspect(
                                                            item.offset(),
                                                            item.keyHash(),
                                                            ports.stopwatchMs())));
            case ACCEPT, RELEASE, RETURN, REJECT, RENEW, PASS -> {
                var acknowledgement =
                        new Acknowledgement(
                                item.offset(),
                                item.offset(),
                                command.action() == Action.PASS
                                        ? Acknowledgement.Type.GAP
                                        : Acknowledgement.Type.valueOf(command.action().name()),
                                command.millis(),
                                command.reason());
                yield change(key, Creation.NONE, queue -> settle(queue, item, acknowledgement));
            }
        };
    }

    private QueueResult settle(Queue queue, Item item, Acknowledgement acknowledgement) {
        QueueResult result =
                queue.state()
                        .settle(
                                QueueCommand.holder(item.token()),
                                acknowledgement,
                                ports.stopwatchMs());
        boolean wasUnseen =
                acknowledgement.type() == Acknowledgement.Type.GAP
                        || acknowledgement.type() == Acknowledgement.Type.RETURN;
        if (wasUnseen && result.equals(QueueResult.DONE)) {
            queue.countRate(-1);
        }
        return result;
    }

    private CompletableFuture<QueueResult> describe(QueueKey key) {
        var done = new CompletableFuture<QueueResult>();
        Runnable retry =
                () -> {
                    if (!done.isDone()) {
                        var _ = describe(key).thenAccept(done::complete);
                    }
                };
        submit(
                key,
                Creation.NONE,
                queue -> {
                    if (queue.counts(retry) instanceof QueueCounts counts) {
                        done.complete(QueueResult.of(counts));
                    }
                },
                error -> done.complete(QueueResult.failed(error)),
                done::isDone,
                () -> {});
        return done;
    }

    /** Loads the records of a redrive one at a time. Its items are then applied in their order. */
    private CompletableFuture<Void> loadRecords(QueueCommand command) {
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (Item item : command.items()) {
            if (partitions.find(command.topicId(), item.partition())
                    instanceof Partition partition) {
                all =
                        all.thenCompose(_ -> {
                            var cached = new CompletableFuture<Void>();
                            partition.whenCached(item.offset(), 1, () -> cached.complete(null));
                            return cached;
                        });
            }
        }
        return all;
    }

    /** A queue must not deliver its first records with outdated settings. */
    private CompletableFuture<QueueResult> create(QueueKey key, long metadataMs) {
        return image().recovery().times().lastMs() >= metadataMs
                ? change(key, Creation.EARLIEST, _ -> QueueResult.DONE)
                : CompletableFuture.completedFuture(
                        QueueResult.failed(
                                ErrorCode.OFFSET_NOT_AVAILABLE,
                                "broker %d does not have the settings of group %s yet: retry"
                                        .formatted(ports.localId(), key.group())));
    }

    private CompletableFuture<QueueResult> delete(QueueKey key) {
        return change(
                        key,
                        Creation.NONE,
                        queue -> {
                            queue.delete();
                            return QueueResult.DONE;
                        })
                .thenApply(result ->
                        result.hasFailedWith(ErrorCode.GROUP_ID_NOT_FOUND)
                                ? QueueResult.UNCHANGED
                                : result)
                .thenCompose(result ->
                        result.error() != null || key.partition() > 0
                                ? CompletableFuture.completedFuture(result)
                                : store.send(key.wholeTopic(), false, 0, new byte[0])
                                        .thenApply(removed ->
                                                removed.error() == null
                                                        ? result
                                                        : QueueResult.failed(removed.error())));
    }

    void count(Totals more) {
        totals.accumulateAndGet(more, Totals::plus);
    }

    void countDelivered(int records) {
        delivered.add(records);
    }

    /** The totals since the broker started. */
    public Totals totals() {
        return Objects.requireNonNull(totals.get());
    }

    public long delivered() {
        return delivered.sum();
    }

    public List<QueueName> withProblems() {
        return statuses().stream()
                .filter(each -> each.counts().problem() != null)
                .map(each -> new QueueName(each.partition().topic(), each.group()))
                .distinct()
                .toList();
    }

    public List<Status> statuses() {
        List<Status> all = new ArrayList<>();
        open.forEach((key, queue) -> {
            QueueCounts counts = queue.published();
            if (counts != null && !DeadLetter.isRedriveGroup(key.group())) {
                all.add(new Status(key.group(), queue.partition.id(), counts));
            }
        });
        return all;
    }
}
