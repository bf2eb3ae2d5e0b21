package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.client.NodeAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/** Finds the leader of a partition in the current metadata image. */
final class Leaders {

    private final Supplier<MetadataImage> image;

    Leaders(Supplier<MetadataImage> image) {
        this.image = image;
    }

    /** The address, topic id and leader epoch for a request to a partition. */
    record Leader(NodeAddress address, UUID topicId, int leaderEpoch, Duty duty) {}

    /** The duty of a request for several partitions that one broker leads. */
    static Duty duty(Collection<Leader> partitions) {
        return Duty.any(partitions.stream().map(Leader::duty).toList());
    }

    CallResult<Leader> of(TopicPartition key) {
        MetadataImage now = image.get();
        TopicImage topic = now.topic(key.topic());
        PartitionImage partition = topic == null ? null : topic.partition(key.partition());
        if (topic == null && now.clusterId().isEmpty()) {
            return CallResult.failure(
                    ErrorCode.LEADER_NOT_AVAILABLE,
                    "the gateway has no metadata yet, so the leader of " + key + " is not known");
        }
        if (topic == null || partition == null) {
            return CallResult.failure(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "partition " + key + " does not exist");
        }
        NodeImage node = partition.hasLeader() ? now.node(partition.leader()) : null;
        Endpoint endpoint = node == null ? null : Listeners.kafkaEndpoint(node);
        if (endpoint == null) {
            return CallResult.failure(
                    ErrorCode.LEADER_NOT_AVAILABLE,
                    "partition "
                            + key
                            + " has no leader: its replicas "
                            + partition.replicas()
                            + " are down");
        }
        return CallResult.of(
                new Leader(
                        new NodeAddress(endpoint.host(), endpoint.port()),
                        topic.id(),
                        partition.leaderEpoch(),
                        Duty.leads(partition.leader(), topic.id(), key.partition())));
    }

    /** The partition's records in object storage. */
    TierImage tier(Leader leader, TopicPartition key) {
        return image.get().tier(leader.topicId(), key.partition());
    }

    /** Applies {@link Read#ofLeader} to the response to a read. */
    <T> CallResult<T> checked(Leader leader, CallResult<T> response) {
        return Read.ofLeader(response, leader.topicId(), image.get());
    }

    /**
     * Groups the partitions by leader.
     *
     * @param rejected receives the errors of partitions that have no leader
     */
    <T> Map<NodeAddress, Map<TopicPartition, Leader>> byNode(
            Collection<TopicPartition> partitions, Map<TopicPartition, CallResult<T>> rejected) {
        Map<NodeAddress, Map<TopicPartition, Leader>> byNode = new HashMap<>();
        for (TopicPartition partition : new LinkedHashSet<>(partitions)) {
            switch (of(partition)) {
                case CallResult.Failure<Leader> none ->
                        rejected.put(partition, CallResult.failure(none.rejected()));
                case CallResult.Success<Leader> given ->
                        byNode.computeIfAbsent(given.value().address(), _ -> new HashMap<>())
                                .put(partition, given.value());
            }
        }
        return byNode;
    }
}
