package io.taffrail.gateway.admin;

import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.ClusterView;
import io.taffrail.plan.PlannedPartition;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** The view of the cluster for the plans of one request, with the caller's permissions. */
record GatewayView(Cluster cluster, PartitionReader reader) implements ClusterView {

    static TopicPartition toTopicPartition(PlannedPartition partition) {
        return new TopicPartition(partition.topic(), partition.number());
    }

    @Override
    public Topic topic(String name) {
        TopicImage topic = cluster.topic(cluster.image().clusterId(), name);
        return new Topic(name, topic.id(), topic.partitions().size());
    }

    @Override
    public Map<PlannedPartition, Long> committed(String group) {
        Map<TopicPartition, Long> all = cluster.await(cluster.groupDirectory().offsets(group));
        MetadataImage image = cluster.image();
        Map<PlannedPartition, Long> committed = new TreeMap<>();
        all.forEach((partition, offset) -> {
            if (image.partition(partition.topic(), partition.partition()) != null) {
                committed.put(
                        new PlannedPartition(partition.topic(), partition.partition()), offset);
            }
        });
        return committed;
    }

    @Override
    public Map<PlannedPartition, Long> startOffsets(Collection<PlannedPartition> partitions) {
        return offsetsAt(partitions, PartitionReader.EARLIEST);
    }

    @Override
    public Map<PlannedPartition, Long> endOffsets(Collection<PlannedPartition> partitions) {
        return offsetsAt(partitions, PartitionReader.LATEST);
    }

    @Override
    public Map<PlannedPartition, Long> offsetsAt(
            Collection<PlannedPartition> partitions, long timestampMs) {
        Map<PlannedPartition, Long> offsets = new HashMap<>();
        reader.offsets(partitions.stream().map(GatewayView::toTopicPartition).toList(), timestampMs)
                .join()
                .forEach((partition, offset) ->
                        offsets.put(
                                new PlannedPartition(partition.topic(), partition.partition()),
                                Cluster.valueOrThrow(offset)));
        return offsets;
    }
}
