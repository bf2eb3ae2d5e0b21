package io.taffrail.copy.kafka;

import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** A partition of one incarnation of a topic. */
public record PartitionRef(UUID topicId, String topic, int number) {

    public static List<PartitionRef> allOf(TopicImage topic) {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(number -> new PartitionRef(topic.id(), topic.name(), number))
                .toList();
    }

    /** Kafka before 3.0 may have no topic ids. */
    public boolean hasTopicId() {
        return topicId.getMostSignificantBits() != 0 || topicId.getLeastSignificantBits() != 0;
    }

    @Override
    public String toString() {
        return topic + "-" + number;
    }
}
