package io.taffrail.copy.mirror;

import io.taffrail.copy.SchemaIdMargin;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
        var plan = PromotionPlan.of(router.metadata(), options, null);
        List<MirroredTopic> topics = plan.topics();
        var log = new StatusLog(router, run);
        Map<UUID, MirrorStatus> statuses = readStatuses(log, notes);
        Map<PartitionRef, Long> ends = new HashMap<>();
        if (!isDryRun) {
            var fence = new Fence(router, new Notes(notes));
            var promoted = new PromotedTopics(router, log, new Notes(notes));
            Map<UUID, MirrorStatus> last =
                    withCurrentEnds(topics, statuses, new PublicCluster(target, run, "the target"));
            reserveSchemaIds(router, fence, topics, topics, run);
            promoted.markDrill(topics, plan.isPartial());
            fence.promote(topics, statuses);
            promoted.remember(plan.selected(), last);
            if (plan.isPartial() && !topics.isEmpty()) {
                notes.accept(
                        "Other topics stay mirrored, so a standby keeps following the users, keys and ACLs of its primary, provided that the mirror is a super user there. If this is a failover, stop the mirror.");
            }
            ends.putAll(fence.await(plan.selected()));
        }
        return topics.stream()
                .map(topic ->
                        TopicStatus.of(topic, statuses.get(topic.image().id()), ends, run.nowMs()))
                .toList();
    }

    /**
     * A report can be seconds old. After the fence, the ends could include the target's own
     * records.
     */
    private static Map<UUID, MirrorStatus> withCurrentEnds(
            List<MirroredTopic> topics, Map<UUID, MirrorStatus> reported, PublicCluster target) {
        Map<PartitionRef, Long> ends;
        try {
            target.refresh();
            ends =
                    target.offsetsOnce(
                            topics.stream()
                                    .flatMap(topic -> PartitionRef.allOf(topic.image()).stream())
                                    .toList(),
                            Logs.LATEST);
        } catch (IOException | CopyException unavailable) {
            // A failover does not wait. The reports have lower limits.
            return Map.of();
        }
        Map<UUID, MirrorStatus> statuses = new LinkedHashMap<>();
        topics.forEach(topic ->
                statuses.put(
                        topic.image().id(),
                        TopicStatus.withEnds(topic, reported.get(topic.image().id()), ends)));
        return statuses;
    }

    /** A failover must also work without them. */
    private static Map<UUID, MirrorStatus> readStatuses(StatusLog log, Consumer<String> notes) {
        try {
            return log.read();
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
            // Brokers reject one without an epoch.
            sent.wrap(batch, 0).partitionLeaderEpoch(0);
            endOffset = logs.restore(partition, batch);
        }
    }
}
