package io.taffrail.gateway.coordinator.group.share;

import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A log entry of a share group. An entry without a value deletes its key. */
public sealed interface ShareEntry extends GroupEntry {

    record Epoch(String groupId, @Nullable Integer epoch) implements ShareEntry {}

    record Joined(String groupId, String memberId, @Nullable Member member) implements ShareEntry {}

    /** The topics in which the group may have progress. */
    record Topics(String groupId, @Nullable List<Topic> topics) implements ShareEntry {}

    record Member(
            @Nullable String rackId, String clientId, String clientHost, List<String> topicNames) {}

    record Topic(UUID id, String name, int partitions) {

        public static Topic of(TopicImage topic) {
            return new Topic(topic.id(), topic.name(), topic.partitions().size());
        }

        public List<Integer> numbers() {
            return IntStream.range(0, partitions).boxed().toList();
        }
    }
}
