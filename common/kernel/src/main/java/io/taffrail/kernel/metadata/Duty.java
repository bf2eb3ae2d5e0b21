package io.taffrail.kernel.metadata;

import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a request goes to a particular node. It ends when that node is fenced, or when the
 * work has moved.
 *
 * @param isAssigned whether the metadata still assigns the work to the node
 */
public record Duty(int nodeId, Predicate<MetadataImage> isAssigned) {

    /** Ends only when the node is fenced. */
    public static Duty serves(int nodeId) {
        return new Duty(nodeId, _ -> true);
    }

    /** A deleted partition has no successor, so its last leader is left to report the deletion. */
    public static Duty leads(int nodeId, UUID topicId, int partition) {
        return new Duty(
                nodeId,
                image ->
                        !(image.partition(topicId, partition) instanceof PartitionImage now)
                                || now.leader() == nodeId);
    }

    /** The duty of the partition's current coordinator, or null if it has none. */
    public static @Nullable Duty coordinates(String topic, @Nullable PartitionImage partition) {
        return partition == null || !partition.hasCoordinator()
                ? null
                : new Duty(
                        partition.coordinator(),
                        image ->
                                image.partition(topic, partition.partition())
                                                instanceof PartitionImage now
                                        && now.coordinator() == partition.coordinator());
    }

    /**
     * For a request with several parts, which is needed as long as one of them is.
     *
     * @param duties of one node; at least one
     */
    public static Duty any(List<Duty> duties) {
        return new Duty(
                duties.getFirst().nodeId,
                image -> duties.stream().anyMatch(each -> each.isAssigned.test(image)));
    }

    /** False without metadata, because nothing is known then. */
    public boolean hasEnded(MetadataImage image) {
        NodeImage node = image.node(nodeId);
        return !image.clusterId().isEmpty()
                && (node == null || node.fenced() || !isAssigned.test(image));
    }
}
