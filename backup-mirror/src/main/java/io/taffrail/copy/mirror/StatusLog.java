package io.taffrail.copy.mirror;

import io.taffrail.copy.FetchedBatches;
import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.Logs.Fetched;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import io.taffrail.kernel.mirror.MirrorReport;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The topic in which mirrors keep their state. Thread-safe, but only one thread may {@link #read}.
 */
final class StatusLog {

    private static final int BATCH_BYTES = 512 << 10;
    private static final int FETCH_BYTES = 4 << 20;
    private static final byte MARK = 2;
    private static final byte FINAL_STATUS = 3;
    private static final int TYPED_KEY_BYTES = 17;

    private final Router router;
    private final Run run;
    private final Logs logs;
    private final Map<UUID, MirrorStatus> latest = new HashMap<>();
    private final Map<UUID, MirrorStatus> promoted = new HashMap<>();
    private final Map<UUID, MirrorReport> reports = new ConcurrentHashMap<>();
    private final Map<UUID, Long> marks = new ConcurrentHashMap<>();
    private final Map<PartitionKey, Long> copiedEnds = new ConcurrentHashMap<>();
    private volatile Map<UUID, MirrorStatus> statuses = Map.of();
    private long position;

    private record PartitionKey(UUID topicId, int number) {}

    StatusLog(Router router, Run run) {
        this.run = run;
        this.router = router;
        this.logs = new Logs(router);
    }

    void create() {
        new Administration(router).createInternalTopic(MirrorStatus.TOPIC, Map.of());
    }

    /** The result of the last {@link #read}. */
    Map<UUID, MirrorStatus> statuses() {
        return statuses;
    }

    /** By mirror id, as of the last read. */
    Map<UUID, MirrorReport> reports() {
        return Map.copyOf(reports);
    }

    @Nullable Long mark(UUID id) {
        return marks.get(id);
    }

    /** The latest status of each topic, by its id. Another call reads only what is new. */
    Map<UUID, MirrorStatus> read() {
        TopicImage topic = router.image().topic(MirrorStatus.TOPIC);
        if (topic == null) {
            return Map.of();
        }
        PartitionRef partition = PartitionRef.allOf(topic).getFirst();
        for (long endOffset = logs.highWatermark(partition); position < endOffset; ) {
            Fetched fetched = logs.fetch(partition, position, -1, FETCH_BYTES);
            Chunk chunk = Chunk.of(partition, fetched, position);
            chunk.records()
                    .forEach(batch ->
                            FetchedBatches.forEachRecord(
                                    batch, new BatchHeader().wrap(batch, 0), this::apply));
            position = fetched.isMismatched() ? fetched.startOffset() : chunk.endOffset();
        }
        latest.putAll(promoted);
        statuses = Map.copyOf(latest);
        return statuses;
    }

    private void apply(BatchReader record) {
        ByteBuffer key = record.key();
        ByteBuffer value = record.value();
        if (key == null) {
            return;
        }
        UUID topicId = MirrorStatus.topicId(key);
        UUID mirrorId = MirrorReport.mirrorId(key);
        int type = key.remaining() == TYPED_KEY_BYTES ? key.get() : -1;
        try {
            if (topicId != null && value != null) {
                latest.merge(topicId, decode(topicId, value), StatusLog::withLastingFacts);
            } else if (mirrorId != null && value != null) {
                reports.put(mirrorId, MirrorReport.decode(value));
            } else if (type == FINAL_STATUS && value != null) {
                UUID id = new FieldReader(key).uuid();
                promoted.put(id, decode(id, value));
            } else if (type == MARK) {
                marks.compute(
                        new FieldReader(key).uuid(),
                        (_, _) ->
                                value == null
                                        ? null
                                        : Long.valueOf(new FieldReader(value).number()));
            }
        } catch (UnreadableMetadata e) {
            throw new CopyException(
                    "Cannot read %s: %s", MirrorStatus.TOPIC, String.valueOf(e.getMessage()));
        }
    }

    private MirrorStatus decode(UUID topicId, ByteBuffer value) {
        MirrorStatus status = MirrorStatus.decode(value);
        for (int i = 0; i < status.partitions().size(); i++) {
            copiedEnds.merge(
                    new PartitionKey(topicId, i),
                    status.partitions().get(i).copiedEndOffset(),
                    Math::max);
        }
        return status;
    }

    /** The furthest that any process has reported, as of the last read; 0 if none has. */
    long copiedEnd(MirroredTopic topic, int partition) {
        return Math.max(
                0, copiedEnds.getOrDefault(new PartitionKey(topic.image().id(), partition), 0L));
    }

    /** A second mirror can write its status before it has read that of the first. */
    private static MirrorStatus withLastingFacts(MirrorStatus earlier, MirrorStatus later) {
        List<MirrorStatus.Partition> partitions = new ArrayList<>(later.partitions());
        for (int i = 0; i < Math.min(partitions.size(), earlier.partitions().size()); i++) {
            MirrorStatus.Partition before = earlier.partitions().get(i);
            MirrorStatus.Partition next = partitions.get(i);
            Problem problem = next.problem();
            boolean lasts =
                    PartitionCopy.lasts(before.problem(), later.reportedMs())
                            && (problem == null || problem.kind() == Problem.Kind.OTHER);
            if (lasts || next.copiedUpToMs() < 0) {
                partitions.set(
                        i,
                        new MirrorStatus.Partition(
                                next.sourceEndOffset(),
                                next.copiedEndOffset(),
                                (next.copiedUpToMs() < 0 ? before : next).copiedUpToMs(),
                                next.lastEpoch(),
                                next.lastCrc(),
                                lasts ? before.problem() : problem));
            }
        }
        return new MirrorStatus(later.reportedMs(), partitions);
    }

    void write(Map<UUID, MirrorStatus> all) {
        append(all.keySet(), MirrorStatus::key, id -> Objects.requireNonNull(all.get(id)).encode());
    }

    /** For promoted topics. A mirror that reports them once more cannot replace these. */
    void writeFinal(Map<UUID, MirrorStatus> all) {
        append(
                all.keySet(),
                id -> key(FINAL_STATUS, id),
                id -> Objects.requireNonNull(all.get(id)).encode());
    }

    void write(UUID mirrorId, MirrorReport report) {
        append(List.of(mirrorId), MirrorReport::key, _ -> report.encode());
    }

    /**
     * @param value null removes them
     */
    void writeMarks(List<UUID> ids, @Nullable Long value) {
        var number = new FieldWriter();
        number.number(value == null ? 0 : value);
        append(ids, id -> key(MARK, id), _ -> value == null ? null : number.toBytes());
        ids.forEach(id -> marks.compute(id, (_, _) -> value));
    }

    private static byte[] key(byte type, UUID id) {
        var out = new FieldWriter();
        out.u8(type);
        out.uuid(id);
        return out.toBytes();
    }

    private void append(
            Collection<UUID> ids,
            Function<UUID, byte[]> keys,
            Function<UUID, byte @Nullable []> values) {
        TopicImage topic = router.image().topic(MirrorStatus.TOPIC);
        if (topic == null) {
            throw new CopyException("The target has no topic %s.", MirrorStatus.TOPIC);
        }
        PartitionRef partition = PartitionRef.allOf(topic).getFirst();
        var batch = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        for (UUID id : ids) {
            batch.append(run.nowMs(), keys.apply(id), values.apply(id), List.of());
            if (batch.sizeInBytes() >= BATCH_BYTES) {
                logs.append(partition, batch.build());
            }
        }
        if (!batch.isEmpty()) {
            logs.append(partition, batch.build());
        }
    }
}
