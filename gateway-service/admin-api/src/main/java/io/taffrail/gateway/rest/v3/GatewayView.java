package io.taffrail.gateway.rest.v3;

import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.ClusterView;
import io.taffrail.plan.Partition;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** The view of the cluster for the plans of one request, with the caller's permissions. */
record GatewayView(Cluster cluster, PartitionReader reader) implements ClusterView {

    static TopicPartition linked(Partition partition) {
        return new TopicPartition(partition.topic(), partition.number());
    }

    @Override
    public Topic topic(String name) {
        TopicImage topic = cluster.topic(cluster.image().clusterId(), name);
        return new Topic(name, topic.id(), topic.partitions().size());
    }

    @Override
    public Map<Partition, Long> committed(String group) {
        Map<TopicPartition, Long> all = cluster.answer(cluster.groupDirectory().offsets(group));
        MetadataImage image = cluster.image();
        Map<Partition, Long> committed = new TreeMap<>();
        all.forEach((partition, offset) -> {
            if (image.partition(partition.topic(), partition.partition()) != null) {
                committed.put(new Partition(partition.topic(), partition.partition()), offset);
            }
        });
        return committed;
    }

    @Override
    public Map<Partition, Long> startOffsets(Collection<Partition> partitions) {
        return offsetsAt(partitions, PartitionReader.EARLIEST);
    }

    @Override
    public Map<Partition, Long> endOffsets(Collection<Partition> partitions) {
        return offsetsAt(partitions, PartitionReader.LATEST);
    }

    @Override
    public Map<Partition, Long> offsetsAt(Collection<Partition> partitions, long timestampMs) {
        Map<Partition, Long> offsets = new HashMap<>();
        reader.offsets(partitions.stream().map(GatewayView::linked).toList(), timestampMs)
                .join()
                .forEach((partition, offset) ->
                        offsets.put(
                                new Partition(partition.topic(), partition.partition()),
                                Cluster.given(offset)));
        return offsets;
    }
}
