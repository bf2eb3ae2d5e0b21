package io.taffrail.broker.queue;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.QueueChange;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicQueues;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Records this broker's queues in {@link TopicQueues}: before their creation, and again whenever
 * the metadata lacks one. One request is in flight, so the changes keep their order. Thread-safe.
 */
final class QueueRegistry {

    private static final int CHANGES_MAX = 500;

    /** A repeated addition waits this long, for the metadata or for a controller. */
    private static final long REPEAT_MS = 500;

    private record Pending(QueueChange change, CompletableFuture<QueueResult> done) {}

    private final QueuePorts ports;

    // The keys are those of whole topics.
    private final SequencedMap<QueueKey, Pending> pending = new LinkedHashMap<>();
    private final Map<QueueKey, Long> addedMs = new HashMap<>();
    private final Map<QueueKey, Integer> deletions = new HashMap<>();

    private boolean isSending;

    QueueRegistry(QueuePorts ports) {
        this.ports = ports;
    }

    /** A redrive's progress is not a queue: dead letters have their own hold. */
    private static boolean isExempt(MetadataImage image, QueueKey key) {
        return !TopicQueues.areRecorded(image) || DeadLetter.isRedriveGroup(key.group());
    }

    /** Whether the queue may be created now. If not, its registration has been requested. */
    boolean admits(QueueKey key, String start) {
        MetadataImage image = ports.image().get();
        if (isExempt(image, key)
                || !(image.topic(key.topicId()) instanceof TopicImage topic)
                || TopicQueues.has(image, topic.name(), key.group())) {
            return true;
        }
        add(key.wholeTopic(), start, image);
        return false;
    }

    /**
     * Adds a queue that is older than its level, or whose deletion has failed. Partition 0 is
     * deleted first, so only its state shows the latter.
     *
     * @return false if the call must be repeated, because the addition can fail
     */
    boolean onOpen(QueueKey key, String topic) {
        MetadataImage image = ports.image().get();
        if (!isExempt(image, key)
                && !TopicQueues.has(image, topic, key.group())
                && (key.partition() == 0 || !TopicQueues.isDeleted(image, topic, key.group()))) {
            add(key.wholeTopic(), TopicQueues.UNKNOWN_START, image);
            return false;
        }
        return true;
    }

    private void add(QueueKey key, String start, MetadataImage image) {
        synchronized (this) {
            long nowMs = ports.stopwatchMs();
            if (deletions.containsKey(key)
                    || pending.containsKey(key)
                    || (addedMs.get(key) instanceof Long lastMs && nowMs - lastMs < REPEAT_MS)) {
                return;
            }
            addedMs.put(key, nowMs);
            pending.put(
                    key,
                    new Pending(
                            new QueueChange(
                                    key.topicId(), key.group(), start, image.appliedIndex()),
                            new CompletableFuture<>()));
        }
        send();
    }

    /** Records the deletion before the state is deleted, so that no worker recreates the queue. */
    CompletableFuture<QueueResult> delete(
            QueueKey key, Supplier<CompletableFuture<QueueResult>> deleteState) {
        if (key.partition() > 0 || isExempt(ports.image().get(), key)) {
            return deleteState.get();
        }
        QueueKey whole = key.wholeTopic();
        CompletableFuture<QueueResult> recorded;
        synchronized (this) {
            deletions.merge(whole, 1, Integer::sum);
            addedMs.remove(whole);
            recorded =
                    pending.get(whole) instanceof Pending replaced
                            ? replaced.done
                            : new CompletableFuture<>();
            pending.put(
                    whole,
                    new Pending(new QueueChange(key.topicId(), key.group(), null, 0), recorded));
        }
        send();
        return recorded.thenCompose(result ->
                        result.error() == null
                                ? deleteState.get()
                                : CompletableFuture.completedFuture(result))
                .whenComplete((_, _) -> onDeletionEnded(whole));
    }

    private synchronized void onDeletionEnded(QueueKey key) {
        deletions.computeIfPresent(key, (_, count) -> count > 1 ? count - 1 : null);
    }

    private void send() {
        List<Pending> sent = new ArrayList<>();
        synchronized (this) {
            if (isSending || pending.isEmpty()) {
                return;
            }
            isSending = true;
            long nowMs = ports.stopwatchMs();
            addedMs.values().removeIf(lastMs -> nowMs - lastMs >= REPEAT_MS);
            while (sent.size() < CHANGES_MAX && !pending.isEmpty()) {
                sent.add(pending.pollFirstEntry().getValue());
            }
        }
        var _ =
                ports.changeQueues()
                        .apply(sent.stream().map(Pending::change).toList())
                        .thenAccept(error ->
                                onSent(
                                        sent,
                                        error.map(QueueRegistry::failure)
                                                .orElse(QueueResult.DONE)));
    }

    private static QueueResult failure(String why) {
        return QueueResult.failed(
                new Rejection(
                        ErrorCode.OFFSET_NOT_AVAILABLE,
                        "the controller has not recorded the deletion (" + why + "): retry"));
    }

    private void onSent(List<Pending> sent, QueueResult result) {
        synchronized (this) {
            isSending = false;
        }
        sent.forEach(each -> each.done.complete(result));
        send();
    }
}
