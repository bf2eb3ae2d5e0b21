package io.taffrail.gateway.webhook;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.AttemptOutcome;
import io.taffrail.gateway.delivery.TargetHealth;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.WebhookTopics;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes what a webhook has done with its records to the topic's log of deliveries; see
 * docs/formats/webhooks.md. Outcomes are collected for a second, so a delivery costs a few bytes.
 * Delivery never waits for this log, which can therefore lack an outcome. Thread-safe.
 */
public final class DeliveryLog {

    private static final String DELIVERED = "delivered";
    static final String CREATED = "created";
    static final String FAILED = "failed";
    private static final String DEAD_LETTERED = "dead_lettered";

    private static final Logger LOG = LoggerFactory.getLogger(DeliveryLog.class);
    private static final long FLUSH_MS = 1_000;
    private static final int ATTEMPTS_MAX = 10;
    private static final Backoff BACKOFF = new Backoff(20, 1_000);
    private static final int BATCH_BYTES = 256 * 1024;
    private static final int OFFSETS_PER_RECORD = 5_000;
    private static final int OFFSETS_MAX = 500_000;
    private static final int EVENTS_MAX = 5_000;

    private record Line(@Nullable String key, byte[] value) {}

    private record Kind(String type, int partition) {}

    private final Webhook.Id id;
    private final WebhookLogs logs;
    private final Clock clock;
    private final ReentrantLock flushing = new ReentrantLock();
    private List<Line> events = new ArrayList<>();
    private Map<Kind, LongStream.Builder> finished = new LinkedHashMap<>();
    private int offsets;
    private boolean isFlushDue;
    private volatile boolean isClosed;
    private volatile @Nullable Targets targets;
    private @Nullable String lastProblem;

    DeliveryLog(Webhook.Id id, WebhookServices services) {
        this.id = id;
        this.logs = services.logs();
        this.clock = services.queues().clock();
    }

    /** From now on, it omits the events of deleted targets, whose keys may have been erased. */
    void follow(Targets current) {
        targets = current;
    }

    synchronized void onFinished(WebhookRecordId record, String type) {
        if (offsets++ < OFFSETS_MAX) {
            finished.computeIfAbsent(new Kind(type, record.partition()), _ -> LongStream.builder())
                    .add(record.offset());
        }
        flushLater();
    }

    /**
     * @param key that of its target, or null
     */
    void onAttempt(WebhookRecordId record, @Nullable String key, Attempt attempt) {
        if (attempt.outcome() == AttemptOutcome.DELIVERED) {
            onFinished(record, DELIVERED);
        } else {
            onEvent(record, key, FAILED, attempt.status(), attempt.problem());
        }
    }

    void onDeadLettered(WebhookRecordId record, @Nullable String key, String reason) {
        onEvent(record, key, DEAD_LETTERED, null, reason);
    }

    private synchronized void onEvent(
            WebhookRecordId record,
            @Nullable String key,
            String type,
            @Nullable Integer status,
            String error) {
        if (events.size() < EVENTS_MAX) {
            ObjectNode json = about(record.partition(), record.offset(), record.offset(), type);
            events.add(line(key, json.put("key", key).put("status", status).put("error", error)));
        }
        flushLater();
    }

    /** Separates the history of a new webhook from that of a deleted one with its name. Blocks. */
    CallResult<Done> onCreated() {
        ObjectNode json = JsonMapper.shared().createObjectNode().put("webhook", id.name());
        return write(List.of(line(null, json.put("type", CREATED).put("time", now()))));
    }

    /** Returns when the event is stored. */
    CallResult<Done> onTargetChanged(String key, TargetHealth health) {
        String type =
                switch (health.state()) {
                    case ACTIVE -> "target.recovered";
                    case FAILING -> "target.failing";
                    case DISABLED -> "target.disabled";
                };
        TargetHealth.Failure failure = health.failure();
        ObjectNode json = JsonMapper.shared().createObjectNode().put("webhook", id.name());
        json.put("type", type).put("time", now()).put("key", key);
        return write(
                List.of(
                        line(
                                key,
                                json.put("problem", failure == null ? null : failure.problem()))));
    }

    /** {@link DeliveryHistory} relies on the order of the first fields. */
    private ObjectNode about(int partition, long firstOffset, long lastOffset, String type) {
        return JsonMapper.shared()
                .createObjectNode()
                .put("webhook", id.name())
                .put("partition", partition)
                .put("offset", firstOffset)
                .put("last_offset", lastOffset)
                .put("type", type)
                .put("time", now());
    }

    private String now() {
        return Instant.ofEpochMilli(clock.nowMs()).toString();
    }

    private static Line line(@Nullable String key, ObjectNode json) {
        return new Line(key, JsonMapper.shared().writeValueAsBytes(json));
    }

    private void flushLater() {
        if (!isFlushDue) {
            isFlushDue = true;
            var _ =
                    Scheduler.SYSTEM.after(
                            FLUSH_MS,
                            () ->
                                    CompletableFuture.runAsync(
                                            this::flush, Thread::startVirtualThread));
        }
    }

    /** Writes what has been collected. It is dropped if the topic stays unavailable. Blocks. */
    public void flush() {
        flushing.lock();
        try {
            List<Line> lines;
            Map<Kind, LongStream.Builder> byKind;
            synchronized (this) {
                lines = events;
                byKind = finished;
                events = new ArrayList<>();
                finished = new LinkedHashMap<>();
                offsets = 0;
                isFlushDue = false;
            }
            if (!lines.isEmpty() && targets instanceof Targets known) {
                known.lookup()
                        .accept(
                                find ->
                                        lines.removeIf(line ->
                                                line.key != null && find.apply(line.key).isEmpty()),
                                _ -> {});
            }
            byKind.forEach((kind, all) -> addRanges(kind, all.build().sorted().toArray(), lines));
            String problem =
                    lines.isEmpty() ? lastProblem : write(lines).fold(_ -> "", Rejection::message);
            if (problem != null && !problem.isEmpty() && !problem.equals(lastProblem)) {
                LOG.warn("{} cannot record its deliveries: {}", id, problem);
            }
            lastProblem = problem;
        } finally {
            flushing.unlock();
        }
    }

    private void addRanges(Kind kind, long[] sorted, List<Line> lines) {
        for (int from = 0; from < sorted.length; from += OFFSETS_PER_RECORD) {
            int end = Math.min(sorted.length, from + OFFSETS_PER_RECORD);
            ObjectNode json = about(kind.partition, sorted[from], sorted[end - 1], kind.type);
            ArrayNode ranges = json.putArray("ranges");
            for (int first = from, at = from; at < end; at++) {
                if (at + 1 == end || sorted[at + 1] > sorted[at] + 1) {
                    ranges.addArray().add(sorted[first]).add(sorted[at]);
                    first = at + 1;
                }
            }
            lines.add(line(null, json));
        }
    }

    private CallResult<Done> write(List<Line> lines) {
        CallResult<Done> result = CallResult.of(Done.DONE);
        for (int at = 0; at < lines.size() && result instanceof CallResult.Success<Done>; ) {
            var batch = new BatchWriter(Compression.LZ4, Integer.MAX_VALUE);
            for (int bytes = 0; at < lines.size() && bytes < BATCH_BYTES; at++) {
                Line line = lines.get(at);
                byte[] key = line.key == null ? null : line.key.getBytes(StandardCharsets.UTF_8);
                batch.append(clock.nowMs(), key, line.value, List.of());
                bytes += line.value.length;
            }
            result = send(batch.build());
        }
        return result;
    }

    private CallResult<Done> send(ByteBuffer batch) {
        var partition = new TopicPartition(WebhookTopics.deliveries(id.topic()), 0);
        for (int attempt = 1; ; attempt++) {
            MetadataImage image = logs.metadata().image();
            if (isClosed
                    || image.topic(id.topic()) == null
                    || WebhookTopics.rejection(image, id.topic()) != null) {
                return CallResult.of(Done.DONE);
            }
            CallResult<Done> result =
                    logs.ensure(partition.topic())
                            .flatMap(_ ->
                                    logs.writer()
                                            .produce(
                                                    partition,
                                                    batch,
                                                    ProduceAcks.ALL,
                                                    WebhookLogs.TIMEOUT_MS)
                                            .join())
                            .map(_ -> Done.DONE);
            if (!(result instanceof CallResult.Failure<Done>(Rejection why))
                    || !why.reason().isRetriable()
                    || attempt == ATTEMPTS_MAX) {
                return result;
            }
            logs.reader().sleeper().sleep(BACKOFF.delayMs(attempt));
        }
    }

    /** Drops what is left, because its offsets belong to a deleted topic. */
    void abandon() {
        isClosed = true;
    }
}
