package io.taffrail.copy.kafka;

import io.taffrail.copy.kafka.Administration.Commit;
import io.taffrail.protocol.client.NodeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;

/**
 * The start offsets of share groups, through public APIs (KIP-932). Each request is sent once. A
 * retriable error is an {@link IOException}, and any other a {@link CopyException}.
 */
public final class ShareGroups {

    private final PublicCluster cluster;

    public ShareGroups(PublicCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * The offsets before which all records are finished, in the partitions where the group has
     * started.
     *
     * @param topics errors in other topics are ignored
     */
    public List<Commit> startOffsets(
            NodeAddress coordinator, String group, Predicate<String> topics) throws IOException {
        var wanted = new DescribeShareGroupOffsetsRequestGroup().setGroupId(group).setTopics(null);
        var described =
                cluster.send(
                                coordinator,
                                new DescribeShareGroupOffsetsRequestData()
                                        .setGroups(List.of(wanted)),
                                0,
                                DescribeShareGroupOffsetsResponseData.class)
                        .groups()
                        .getFirst();
        Router.check(described.errorCode(), described.errorMessage());
        List<Commit> offsets = new ArrayList<>();
        for (var topic : described.topics()) {
            if (!topics.test(topic.topicName())) {
                continue;
            }
            for (var each : topic.partitions()) {
                Router.check(each.errorCode(), each.errorMessage());
                if (each.startOffset() >= 0) {
                    offsets.add(
                            new Commit(
                                    topic.topicName(),
                                    each.partitionIndex(),
                                    each.startOffset(),
                                    ""));
                }
            }
        }
        return offsets;
    }

    /**
     * Adds the topic to the group, and restarts the group in some of its partitions.
     *
     * @param offsets by partition
     */
    public void reset(
            NodeAddress coordinator, String group, String topic, Map<Integer, Long> offsets)
            throws IOException {
        var altered = new AlterShareGroupOffsetsRequestTopic().setTopicName(topic);
        offsets.forEach((partition, offset) ->
                altered.partitions()
                        .add(
                                new AlterShareGroupOffsetsRequestPartition()
                                        .setPartitionIndex(partition)
                                        .setStartOffset(offset)));
        var request = new AlterShareGroupOffsetsRequestData().setGroupId(group);
        request.topics().add(altered);
        var response =
                cluster.send(coordinator, request, 0, AlterShareGroupOffsetsResponseData.class);
        Router.check(response.errorCode(), response.errorMessage());
        for (var result : response.responses()) {
            for (var each : result.partitions()) {
                Router.check(each.errorCode(), each.errorMessage());
            }
        }
    }

    /** Deletes the group's progress in the topic. */
    public void delete(NodeAddress coordinator, String group, String topic) throws IOException {
        var request =
                new DeleteShareGroupOffsetsRequestData()
                        .setGroupId(group)
                        .setTopics(
                                List.of(
                                        new DeleteShareGroupOffsetsRequestTopic()
                                                .setTopicName(topic)));
        var response =
                cluster.send(coordinator, request, 0, DeleteShareGroupOffsetsResponseData.class);
        Router.check(response.errorCode(), response.errorMessage());
        for (var result : response.responses()) {
            Router.check(result.errorCode(), result.errorMessage());
        }
    }
}
