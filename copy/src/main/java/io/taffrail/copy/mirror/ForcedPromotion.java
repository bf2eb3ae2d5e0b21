package io.taffrail.copy.mirror;

import io.taffrail.copy.SchemaIdMargin;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.protocol.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/** Makes mirrored topics writable as they are, without the source. */
public final class ForcedPromotion {

    private ForcedPromotion() {}

    /**
     * @return how far each topic had come; empty if an earlier command has promoted all
     */
    public static List<TopicStatus> promote(
            Connections target,
            MirrorOptions options,
            Run run,
            Consumer<String> notes,
            boolean isDryRun) {
        var router = new Router(target, run);
        List<MirroredTopic> all = MirroredTopic.allIn(router.metadata());
        List<MirroredTopic> selected =
                all.stream().filter(topic -> options.selects(topic.name())).toList();
        Promotion.requireAny(selected, options, "from any cluster");
        Promotion.requireSchedulesWithTopics(all, options);
        List<MirroredTopic> topics =
                selected.stream().filter(topic -> !topic.isPromoted()).toList();
        Map<UUID, MirrorStatus> statuses = readStatuses(router, run, notes);
        Map<PartitionRef, Long> ends = new HashMap<>();
        if (!isDryRun) {
            var fence = new Fence(router, new Notes(notes));
            reserveSchemaIds(router, fence, topics, topics, run);
            fence.promote(topics, statuses);
            ends.putAll(fence.await(selected));
            new PromotedTopics(router, run, new Notes(notes)).remember(selected, Map.of());
        }
        return topics.stream()
                .map(topic ->
                        TopicStatus.of(topic, statuses.get(topic.image().id()), ends, run.nowMs()))
                .toList();
    }

    /** A failover must also work without them. */
    private static Map<UUID, MirrorStatus> readStatuses(
            Router router, Run run, Consumer<String> notes) {
        try {
            return new StatusLog(router, run).read();
        } catch (CopyException e) {
            notes.accept("It is not known what may be missing. " + e.getMessage());
            return Map.of();
        }
    }

    /**
     * Copied records can refer to schemas that were not copied. New ones must not get their ids, so
     * this cannot follow the fence. It ends the copy of the schemas, so the fence is checked first.
     *
     * @param unfinished those of the topics that may lack records
     */
    static void reserveSchemaIds(
            Router router,
            Fence fence,
            List<MirroredTopic> topics,
            List<MirroredTopic> unfinished,
            Run run) {
        for (MirroredTopic topic : unfinished) {
            if (topic.name().equals(StateTopics.SCHEMAS)) {
                fence.check(topics);
                appendMargin(router, topic, run);
            }
        }
    }

    private static void appendMargin(Router router, MirroredTopic schemas, Run run) {
        var logs = new Logs(router);
        var margin = new SchemaIdMargin();
        PartitionRef partition = PartitionRef.allOf(schemas.image()).getFirst();
        long offset = 0;
        long endOffset = logs.restore(partition, ByteBuffer.allocate(0));
        var sent = new BatchHeader();
        for (boolean hasSent = false; ; hasSent = true) {
            while (offset < endOffset) {
                Chunk chunk =
                        Chunk.of(
                                partition,
                                logs.fetch(partition, offset, -1, run.limits().objectBytes()),
                                offset);
                // A running mirror may have taken that offset, and the write was then skipped.
                if (hasSent
                        && chunk.containing(sent.baseOffset()) instanceof Chunk.Batch found
                        && found.crc() == sent.crc()) {
                    return;
                }
                chunk.records().forEach(margin::add);
                offset = chunk.endOffset();
            }
            ByteBuffer batch = margin.batchAt(offset, run.nowMs());
            // Brokers reject one without an epoch, which an earlier release sends.
            sent.wrap(batch, 0).partitionLeaderEpoch(0);
            endOffset = logs.restore(partition, batch);
        }
    }
}
