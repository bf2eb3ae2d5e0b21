package io.taffrail.simulation.operator;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.simulation.cluster.SimWorld;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The models of all partitions that have ever existed, by topic id. */
final class ClusterModel {

    private final SimWorld world;
    private final Map<PartitionId, PartitionModel> models = new LinkedHashMap<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private List<PartitionModel> existing = List.of();

    ClusterModel(SimWorld world) {
        this.world = world;
    }

    /** Applies the metadata changes since the last call. */
    void follow() {
        if (image == world.controllers().image()) {
            return;
        }
        image = world.controllers().image();

        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                int writerId = models.size() + 1;
                PartitionModel model =
                        models.computeIfAbsent(
                                new PartitionId(topic.name(), topic.id(), partition.partition()),
                                _ ->
                                        new PartitionModel(
                                                topic.id(), topic.name(), partition, writerId));
                model.follow(partition, this::isActive);
            }
        }
        models.values().forEach(each -> each.followTopic(image));
        existing = models.values().stream().filter(each -> !each.isDeleted()).toList();
    }

    private boolean isActive(int brokerId) {
        NodeImage node = image.node(brokerId);
        return node != null && node.isActive();
    }

    static boolean isCompacted(MetadataImage image, UUID topicId) {
        TopicImage topic = image.topic(topicId);
        return topic != null
                && image.configs(ConfigResource.topic(topic.name()))
                        .getOrDefault(TopicConfigs.CLEANUP_POLICY, "")
                        .contains("compact");
    }

    /** The partitions of the topics that are not deleted. */
    List<PartitionModel> existing() {
        return existing;
    }

    List<PartitionModel> assignedTo(int brokerId) {
        return existing.stream().filter(each -> each.image().hasReplica(brokerId)).toList();
    }

    /** All partitions, including those of deleted topics. */
    List<PartitionModel> all() {
        return List.copyOf(models.values());
    }

    PartitionModel of(Partition replica) {
        return Objects.requireNonNull(models.get(replica.id()));
    }

    /** The replica in the broker's running process, or null. */
    @Nullable Partition replica(int brokerId, PartitionModel model) {
        var incarnation = world.broker(brokerId).incarnation();
        var partitions = incarnation == null ? null : incarnation.partitions();
        return partitions == null ? null : partitions.find(model.topicId, model.partition);
    }
}
