package io.taffrail.gateway.coordinator.group.topology;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.WireIds;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetadataDelta;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetadataImage;
import org.jspecify.annotations.Nullable;

/** The cluster's topics, as Kafka's coordinator code reads them. */
record TopicsView(MetadataImage image) implements CoordinatorMetadataImage {
    private record Topic(String name, Uuid id, int partitionCount)
            implements CoordinatorMetadataImage.TopicMetadata {
        @Override
        public List<String> partitionRacks(int partition) {
            return List.of();
        }
    }

    private static Optional<CoordinatorMetadataImage.TopicMetadata> of(@Nullable TopicImage topic) {
        return topic == null
                ? Optional.empty()
                : Optional.of(
                        new Topic(
                                topic.name(), WireIds.wire(topic.id()), topic.partitions().size()));
    }

    @Override
    public Optional<CoordinatorMetadataImage.TopicMetadata> topicMetadata(String name) {
        return of(image.topic(name));
    }

    @Override
    public Optional<CoordinatorMetadataImage.TopicMetadata> topicMetadata(Uuid id) {
        return of(image.topic(WireIds.java(id)));
    }

    @Override
    public Set<Uuid> topicIds() {
        return image.topics().stream()
                .map(each -> WireIds.wire(each.id()))
                .collect(Collectors.toSet());
    }

    @Override
    public Set<String> topicNames() {
        return image.topics().stream().map(TopicImage::name).collect(Collectors.toSet());
    }

    @Override
    public CoordinatorMetadataDelta emptyDelta() {
        return CoordinatorMetadataDelta.EMPTY;
    }

    @Override
    public long version() {
        return image.appliedIndex();
    }

    @Override
    public boolean isEmpty() {
        return image.topics().isEmpty();
    }
}
