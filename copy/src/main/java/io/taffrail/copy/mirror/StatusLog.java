package io.taffrail.copy.mirror;

import io.taffrail.copy.FetchedBatches;
import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.Logs.Fetched;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The topic in which mirrors report their status. Used by one thread at a time. */
final class StatusLog {

    private static final int BATCH_BYTES = 512 << 10;
    private static final int FETCH_BYTES = 4 << 20;

    private final Router router;
    private final Logs logs;
    private final Map<UUID, MirrorStatus> latest = new HashMap<>();
    private long position;

    StatusLog(Router router) {
        this.router = router;
        this.logs = new Logs(router);
    }

    void create() {
        if (router.image().topic(MirrorStatus.TOPIC) == null) {
            new Administration(router)
                    .createTopic(
                            MirrorStatus.TOPIC,
                            Administration.DEFAULT,
                            Administration.DEFAULT,
                            Map.of(),
                            false);
            router.metadata();
        }
    }

    /** The latest status of each topic, by its id. A further call reads only what is new. */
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
        return Map.copyOf(latest);
    }

    private void apply(BatchReader record) {
        ByteBuffer key = record.key();
        ByteBuffer value = record.value();
        UUID id = key == null ? null : MirrorStatus.topicId(key);
        try {
            if (id != null && value != null) {
                latest.merge(id, MirrorStatus.decode(value), StatusLog::withLastingProblems);
            }
        } catch (UnreadableMetadata e) {
            throw new CopyException(
                    "Cannot read %s: %s", MirrorStatus.TOPIC, String.valueOf(e.getMessage()));
        }
    }

    /** A second mirror can write its status before it has read that of the first. */
    private static MirrorStatus withLastingProblems(MirrorStatus earlier, MirrorStatus later) {
        if (!earlier.hasProblem()) {
            return later;
        }
        List<MirrorStatus.Partition> partitions = new ArrayList<>(later.partitions());
        for (int i = 0; i < Math.min(partitions.size(), earlier.partitions().size()); i++) {
            Problem problem = earlier.partitions().get(i).problem();
            MirrorStatus.Partition next = partitions.get(i);
            if (PartitionCopy.lasts(problem, later.reportedMs())
                    && (next.problem() == null || next.problem().kind() == Problem.Kind.OTHER)) {
                partitions.set(
                        i,
                        new MirrorStatus.Partition(
                                next.sourceEndOffset(),
                                next.copiedEndOffset(),
                                next.copiedUpToMs(),
                                next.lastEpoch(),
                                next.lastCrc(),
                                problem));
            }
        }
        return new MirrorStatus(later.reportedMs(), partitions);
    }

    void write(Map<UUID, MirrorStatus> statuses) {
        TopicImage topic = router.image().topic(MirrorStatus.TOPIC);
        if (topic == null) {
            throw new CopyException("The target has no topic %s.", MirrorStatus.TOPIC);
        }
        PartitionRef partition = PartitionRef.allOf(topic).getFirst();
        var batch = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        statuses.forEach((id, status) -> {
            batch.append(status.reportedMs(), MirrorStatus.key(id), status.encode(), List.of());
            if (batch.sizeInBytes() >= BATCH_BYTES) {
                logs.append(partition, batch.build());
            }
        });
        if (!batch.isEmpty()) {
            logs.append(partition, batch.build());
        }
    }
}
