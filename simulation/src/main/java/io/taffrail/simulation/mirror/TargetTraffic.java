package io.taffrail.simulation.mirror;

import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.wire.RestoredRecords;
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
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Watches what mirrors send to the target. No group is ever ahead of the copied records. */
final class TargetTraffic {

    private final Site site;
    private final Map<PartitionRef, Long> ends = new HashMap<>();
    private final Map<PartitionRef, Set<Long>> sent = new HashMap<>();
    private final Map<PartitionRef, Long> firstWritten = new HashMap<>();

    TargetTraffic(Site site) {
        this.site = site;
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
                if (!(request instanceof ProduceRequestData produce
                        && RestoredRecords.areIn(produce))) {
                    return sockets.send(node, request, version);
                }
                Map<PartitionRef, Long> firstOffsets = onSending(produce);
                var response = (ProduceResponseData) sockets.send(node, request, version);
                onWritten(firstOffsets, response);
                return response;
            }
        };
    }

    private PartitionRef partition(Uuid topicId, int number) {
        TopicImage topic = Objects.requireNonNull(site.image().topic(WireIds.java(topicId)));
        return new PartitionRef(topic.id(), topic.name(), number);
    }

    private Map<PartitionRef, Long> onSending(ProduceRequestData request) {
        Map<PartitionRef, Long> firstOffsets = new HashMap<>();
        for (var topic : request.topicData()) {
            for (var data : topic.partitionData()) {
                PartitionRef partition = partition(topic.topicId(), data.index());
                for (var record : ((MemoryRecords) data.records()).records()) {
                    sent.computeIfAbsent(partition, _ -> new HashSet<>()).add(record.offset());
                    firstOffsets.putIfAbsent(partition, record.offset());
                }
            }
        }
        return firstOffsets;
    }

    private void onWritten(Map<PartitionRef, Long> firstOffsets, ProduceResponseData response) {
        for (var topic : response.responses()) {
            for (var result : topic.partitionResponses()) {
                PartitionRef partition = partition(topic.topicId(), result.index());
                if (result.errorCode() == Errors.NONE.code()) {
                    ends.merge(partition, result.baseOffset(), Math::max);
                    firstWritten.merge(
                            partition,
                            firstOffsets.getOrDefault(partition, Long.MAX_VALUE),
                            Math::min);
                }
            }
        }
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

    /** Those of the source's offsets that were left out after the copy had begun. */
    List<Long> skipped(PartitionRef partition, List<Long> offsets) {
        return offsets.stream()
                .filter(offset ->
                        offset > firstWritten.getOrDefault(partition, Long.MAX_VALUE)
                                && !sent.getOrDefault(partition, Set.of()).contains(offset))
                .toList();
    }
}
