package io.taffrail.gateway.webhook;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.delivery.Target;
import io.taffrail.gateway.webhook.Targets.Changed;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import io.taffrail.kernel.metadata.WebhookTopics;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One webhook's targets, as read from their topic. Any gateway can write, because each write names
 * the record that it replaces. Thread-safe; calls that return a result block.
 */
final class TargetTable {

    private static final int FETCH_BYTES = 256 * 1024;
    private static final int ENTRY_BYTES = 400;
    private static final int WRITE_ATTEMPTS_MAX = 12;
    private static final Backoff BACKOFF = new Backoff(5, 1_000);

    /** Far below the time for which the topic keeps a tombstone. */
    private static final long READ_ANEW_AFTER_MS = 3_600_000;

    private record Entry(Target target, long offset, int bytes) {}

    /** What has been read from one topic. */
    private static final class Content {
        final UUID topicId;
        final long erasure;
        final Map<String, Entry> byKey = new ConcurrentHashMap<>();
        final Map<UUID, String> keys = new HashMap<>();
        long position;
        long bytes;
        boolean hasHeader;

        Content(UUID topicId, long erasure) {
            this.topicId = topicId;
            this.erasure = erasure;
        }
    }

    private final Webhook.Id id;
    private final TopicPartition partition;
    private final SealedTargets sealed;
    private final WebhookLogs logs;
    private final TargetMemory memory;
    private final Clock clock;
    private final ReentrantLock reading = new ReentrantLock();

    /** Replaced only by a complete one, so that a missing key never means "not read yet". */
    private volatile @Nullable Content current;

    private volatile @Nullable String obstacle;
    private long readMs;
    private boolean isClosed;

    TargetTable(Webhook webhook, WebhookServices services) {
        this.id = webhook.id();
        this.partition = new TopicPartition(WebhookTopics.targets(id.topic()), 0);
        this.sealed = new SealedTargets(webhook.secrets().getFirst());
        this.logs = services.logs();
        this.memory = services.targetMemory();
        this.clock = services.queues().clock();
    }

    /** Prepares the topic for a new webhook. */
    CallResult<Done> create() {
        return logs.ensure(partition.topic())
                .flatMap(_ ->
                        retried(() ->
                                logs.writer()
                                        .produce(
                                                partition,
                                                batch(
                                                        sealed.headerKey(),
                                                        SealedTargets.headerValue()),
                                                ProduceAcks.ALL,
                                                WebhookLogs.TIMEOUT_MS)
                                        .join()))
                .map(_ -> Done.DONE);
    }

    /** As of the last {@link #refresh}, which must have succeeded once. */
    @Nullable Target get(String key) {
        return Objects.requireNonNull(current).byKey.get(key) instanceof Entry entry
                ? entry.target
                : null;
    }

    Stream<Target> all() {
        return Objects.requireNonNull(current).byKey.values().stream().map(Entry::target);
    }

    /** Why the targets cannot be read until an operator acts, or null. */
    @Nullable String obstacle() {
        return obstacle;
    }

    /** Reads every change that was acknowledged before the call. */
    CallResult<Done> refresh() {
        reading.lock();
        try {
            CallResult<Done> result = readLocked();
            obstacle =
                    result instanceof CallResult.Failure<Done>(Rejection why)
                                    && !why.reason().isRetriable()
                            ? why.message()
                            : null;
            return result;
        } finally {
            reading.unlock();
        }
    }

    private CallResult<Done> readLocked() {
        if (isClosed) {
            return CallResult.failure(
                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                    id + " is moving to another gateway: retry");
        }
        if (!(logs.metadata().image().topic(partition.topic()) instanceof TopicImage topic)) {
            return missing();
        }
        // An erasure also removes a tombstone that this table has not read yet.
        long erasure = logs.metadata().image().erasures().hiddenSequence(topic.id());
        Content before = current;
        Content content =
                before != null
                                && before.topicId.equals(topic.id())
                                && before.erasure == erasure
                                && clock.stopwatchMs() - readMs < READ_ANEW_AFTER_MS
                        ? before
                        : new Content(topic.id(), erasure);
        CallResult<Done> result =
                read(content).flatMap(done -> content.hasHeader ? CallResult.of(done) : missing());
        if (result instanceof CallResult.Success<Done>) {
            readMs = clock.stopwatchMs();
            current = content;
        }
        if (content != before) {
            release(current == content ? before : content);
        }
        return result;
    }

    private CallResult<Done> missing() {
        return CallResult.failure(
                ErrorCode.POLICY_VIOLATION,
                "topic %s lacks the targets of %s: restore a backup of the whole cluster, or delete the webhook and create it again"
                        .formatted(partition.topic(), id));
    }

    private CallResult<Done> read(Content content) {
        var cursor = new ReadCursor(logs.reader(), partition, content.position).skippingDeleted();
        while (true) {
            switch (cursor.next(FETCH_BYTES)) {
                case Read.CaughtUp _ -> {
                    return CallResult.of(Done.DONE);
                }
                case Read.OutOfRange(Rejection why) -> {
                    readMs = clock.stopwatchMs() - READ_ANEW_AFTER_MS;
                    return unavailable(why);
                }
                case Read.Failure failure -> {
                    return failure.why().reason().isRetriable()
                            ? unavailable(failure.why())
                            : CallResult.failure(failure.why());
                }
                case Read.Records records -> {
                    if (apply(records, content) instanceof Rejection why) {
                        return CallResult.failure(why);
                    }
                    content.position = records.nextOffset();
                    if (content.position >= records.fetched().endOffset()) {
                        return CallResult.of(Done.DONE);
                    }
                }
            }
        }
    }

    private CallResult<Done> unavailable(Rejection why) {
        return CallResult.failure(
                ErrorCode.LEADER_NOT_AVAILABLE,
                "the targets of %s cannot be read now: %s".formatted(id, why.message()));
    }

    private @Nullable Rejection apply(Read.Records records, Content content) {
        try {
            records.forEach(record -> {
                if (record.key() instanceof ByteBuffer key && sealed.isOwn(key)) {
                    apply(key, record.value(), record.offset(), content);
                }
                content.position = record.offset() + 1;
                return true;
            });
        } catch (CorruptBatchException | UnreadableMetadata e) {
            return new Rejection(
                    ErrorCode.POLICY_VIOLATION,
                    "a target of %s at offset %d of %s is unreadable: %s"
                            .formatted(id, content.position, partition.topic(), e.getMessage()));
        }
        return content == current ? null : memory.loadRejection(id);
    }

    private void apply(ByteBuffer key, @Nullable ByteBuffer value, long offset, Content content) {
        if (!(SealedTargets.idOf(key) instanceof UUID keyId)) {
            content.hasHeader = true;
            return;
        }
        Entry after =
                value == null
                        ? null
                        : new Entry(
                                sealed.open(key, value), offset, ENTRY_BYTES + value.remaining());
        Entry before;
        if (after != null) {
            content.keys.put(keyId, after.target.key());
            before = content.byKey.put(after.target.key(), after);
        } else {
            before =
                    content.keys.remove(keyId) instanceof String known
                            ? content.byKey.remove(known)
                            : null;
        }
        long bytes = (after == null ? 0 : after.bytes) - (before == null ? 0 : before.bytes);
        content.bytes += bytes;
        memory.add(bytes);
    }

    /**
     * Stores the result of the change, which is applied again if the target has changed meanwhile.
     *
     * @param isLimited whether it fails if there is no memory for a larger target
     */
    CallResult<Changed> change(String key, Target.Change change, boolean isLimited) {
        var write = new Write(key, change, isLimited);
        return retried(() -> refresh().flatMap(_ -> write.attempt()));
    }

    private <T> CallResult<T> retried(Supplier<CallResult<T>> step) {
        for (int attempt = 1; ; attempt++) {
            long startMs = clock.stopwatchMs();
            CallResult<T> result = step.get();
            if (!(result instanceof CallResult.Failure<T>(Rejection why))
                    || !why.reason().isRetriable()
                    || attempt == WRITE_ATTEMPTS_MAX
                    || clock.stopwatchMs() - startMs >= WebhookLogs.TIMEOUT_MS / 2) {
                return result;
            }
            logs.reader().sleeper().sleep(BACKOFF.delayMs(attempt));
        }
    }

    private final class Write {
        private final String key;
        private final Target.Change change;
        private final boolean isLimited;

        /** The last attempt, whose outcome may be unknown. */
        private @Nullable Changed sent;

        Write(String key, Target.Change change, boolean isLimited) {
            this.key = key;
            this.change = change;
            this.isLimited = isLimited;
        }

        CallResult<Changed> attempt() {
            Content content;
            Entry entry;
            long position;
            reading.lock();
            try {
                content = Objects.requireNonNull(current);
                entry = content.byKey.get(key);
                position = content.position;
            } finally {
                reading.unlock();
            }
            Target before = entry == null ? null : entry.target;
            if (sent != null && Objects.equals(sent.after(), before)) {
                return CallResult.of(sent);
            }
            // The same bytes again, so that the caller learns the secret whichever attempt is
            // stored.
            Changed next =
                    sent != null && Objects.equals(sent.before(), before)
                            ? sent
                            : new Changed(before, change.apply(before));
            if (Objects.equals(next.after(), before)) {
                return CallResult.of(next);
            }
            byte[] value = next.after() == null ? null : sealed.seal(next.after());
            boolean grows =
                    value != null && (entry == null || ENTRY_BYTES + value.length > entry.bytes);
            if (isLimited && grows && memory.growthRejection() instanceof Rejection full) {
                return CallResult.failure(full);
            }
            sent = next;
            byte[] recordKey = sealed.recordKey(key);
            var condition =
                    new AppendCondition(
                                    recordKey, entry == null ? -1 : entry.offset, position, false)
                            .inTopic(content.topicId);
            return logs.conditionalWriter()
                    .appendIf(partition, batch(recordKey, value), condition, WebhookLogs.TIMEOUT_MS)
                    .join()
                    .flatMap(outcome -> finish(outcome, next));
        }

        private CallResult<Changed> finish(AppendOutcome outcome, Changed written) {
            if (!(outcome instanceof AppendOutcome.Appended)) {
                return CallResult.failure(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "other requests keep changing the target: retry");
            }
            // If this fails, the worker reads the change before it sends another record.
            var _ = refresh();
            return CallResult.of(written);
        }
    }

    private ByteBuffer batch(byte[] key, byte @Nullable [] value) {
        var batch = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        batch.append(clock.nowMs(), key, value, List.of());
        return batch.build();
    }

    private void release(@Nullable Content content) {
        if (content != null) {
            memory.add(-content.bytes);
        }
    }

    void close() {
        reading.lock();
        try {
            if (!isClosed) {
                isClosed = true;
                release(current);
            }
        } finally {
            reading.unlock();
        }
    }
}
