package io.taffrail.simulation.mirror;

import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Positions;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommandRequest;
import io.taffrail.simulation.backup.Site;
import io.taffrail.simulation.cluster.Violation;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Watches what mirrors send to the target. No group or queue is ever ahead of the copied records.
 * Neither is an idempotency key, unless the status already shows that its topic has diverged.
 */
final class TargetTraffic {

    private final Site site;
    private final Map<UUID, TopicImage> topics = new HashMap<>();
    private final Map<PartitionRef, Long> ends = new HashMap<>();
    private final Map<PartitionRef, Set<Long>> sent = new HashMap<>();
    private final Map<PartitionRef, Long> neededFrom = new HashMap<>();
    private final Set<Long> keys = new HashSet<>();
    private final Set<UUID> diverged = new HashSet<>();
    private final ToLongFunction<PartitionRef> sourceEnds;

    /**
     * @param sourceEnds the end of the acknowledged records that a partition has in the source
     */
    TargetTraffic(Site site, ToLongFunction<PartitionRef> sourceEnds) {
        this.site = site;
        this.sourceEnds = sourceEnds;
    }

    Connections watch(Connections sockets) {
        return new Connections() {
            @Override
            public List<NodeAddress> bootstrapServers() {
                return sockets.bootstrapServers();
            }

            @Override
            public ApiMessage send(NodeAddress node, ApiMessage request, short version)
                    throws IOException {
                if (request instanceof OffsetCommitRequestData commit) {
                    check(commit);
                }
                if (request instanceof QueueCommandRequest(QueueCommand command)) {
                    check(command);
                }
                if (!(request instanceof ProduceRequestData produce)) {
                    return sockets.send(node, request, version);
                }
                Map<PartitionRef, Runnable> effects = onSending(produce);
                var response = (ProduceResponseData) sockets.send(node, request, version);
                onWritten(effects, response);
                return response;
            }
        };
    }

    private PartitionRef partition(Uuid topicId, int number) {
        // A mirror can still refer to a topic that has just been deleted.
        TopicImage topic =
                topics.computeIfAbsent(
                        WireIds.java(topicId),
                        id -> Objects.requireNonNull(site.image().topic(id)));
        return new PartitionRef(topic.id(), topic.name(), number);
    }

    /** Returns what follows from the success of each write. */
    private Map<PartitionRef, Runnable> onSending(ProduceRequestData request) {
        Map<PartitionRef, Runnable> effects = new HashMap<>();
        for (var topic : request.topicData()) {
            for (var data : topic.partitionData()) {
                PartitionRef partition = partition(topic.topicId(), data.index());
                var records = (MemoryRecords) data.records();
                switch (partition.topic()) {
                    case MirrorStatus.TOPIC -> effects.put(partition, () -> onReported(records));
                    case IdempotencyTopic.NAME -> {
                        List<Long> some = KeyedWrites.keysIn(records);
                        some.forEach(key -> check(key, partition));
                        effects.put(partition, () -> keys.addAll(some));
                    }
                    default -> {
                        for (var record : records.records()) {
                            sent.computeIfAbsent(partition, _ -> new HashSet<>())
                                    .add(record.offset());
                        }
                    }
                }
            }
        }
        return effects;
    }

    private void onWritten(Map<PartitionRef, Runnable> effects, ProduceResponseData response) {
        for (var topic : response.responses()) {
            for (var result : topic.partitionResponses()) {
                PartitionRef partition = partition(topic.topicId(), result.index());
                if (result.errorCode() == Errors.NONE.code()) {
                    ends.merge(partition, result.baseOffset(), Math::max);
                    effects.getOrDefault(partition, () -> {}).run();
                }
            }
        }
    }

    /** Once a partition is reported to have caught up, it needs all later records. */
    private void onReported(MemoryRecords statuses) {
        for (var record : statuses.records()) {
            UUID topicId = MirrorStatus.topicId(record.key());
            List<MirrorStatus.Partition> all =
                    topicId == null ? List.of() : MirrorStatus.decode(record.value()).partitions();
            for (int i = 0; topicId != null && i < all.size(); i++) {
                if (all.get(i).problem() instanceof MirrorStatus.Problem problem
                        && problem.kind() == MirrorStatus.Problem.Kind.DIVERGENCE) {
                    diverged.add(topicId);
                }
                if (all.get(i).copiedUpToMs() >= 0) {
                    neededFrom.computeIfAbsent(
                            partition(WireIds.wire(topicId), i), sourceEnds::applyAsLong);
                }
            }
        }
    }

    private void check(long key, PartitionRef written) {
        TopicImage topic = site.image().topic(KeyedWrites.TOPIC);
        long endOffset =
                topic == null ? 0 : ends.getOrDefault(PartitionRef.allOf(topic).getFirst(), 0L);
        if (key > endOffset && (topic == null || !diverged.contains(topic.id()))) {
            throw new Violation(
                    "the key for offset %d is copied, but the records end at %d",
                    key - 1, endOffset);
        }
        int partitions =
                Objects.requireNonNull(site.image().topic(written.topicId())).partitions().size();
        Violation.require(
                key % partitions == written.number(),
                "a key is copied to a partition where it is not found");
    }

    private void check(QueueCommand command) {
        for (int i = 0; i < command.snapshots().size(); i++) {
            PartitionRef partition =
                    partition(WireIds.wire(command.topicId()), command.items().get(i).partition());
            long frontier = Positions.frontier(command.snapshots().get(i));
            if (frontier > ends.getOrDefault(partition, 0L)) {
                throw new Violation(
                        "the queue is moved to %d, beyond the end of %s", frontier, partition);
            }
        }
    }

    Set<Long> copiedKeys() {
        return keys;
    }

    private void check(OffsetCommitRequestData commit) {
        for (var topic : commit.topics()) {
            UUID id = Objects.requireNonNull(site.image().topic(topic.name())).id();
            for (var each : topic.partitions()) {
                var partition = new PartitionRef(id, topic.name(), each.partitionIndex());
                long endOffset = ends.getOrDefault(partition, 0L);
                if (each.committedOffset() > endOffset) {
                    throw new Violation(
                            "the group is moved to %d, but %s ends at %d",
                            each.committedOffset(), partition, endOffset);
                }
            }
        }
    }

    boolean isEmpty(PartitionRef partition) {
        return ends.getOrDefault(partition, 0L) == 0;
    }

    /** Those of the source's offsets that were left out after the copy had caught up. */
    List<Long> skipped(PartitionRef partition, List<Long> offsets) {
        return offsets.stream()
                .filter(offset ->
                        offset >= neededFrom.getOrDefault(partition, Long.MAX_VALUE)
                                && !sent.getOrDefault(partition, Set.of()).contains(offset))
                .toList();
    }
}
