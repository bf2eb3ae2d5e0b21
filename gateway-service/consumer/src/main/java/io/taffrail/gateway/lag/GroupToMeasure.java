package io.taffrail.gateway.lag;

import io.taffrail.gateway.clusterclient.GroupAdmin.Description;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The input of a lag measurement: a group's committed offsets, and its members' partitions.
 *
 * @param assigned may include partitions without a committed offset
 */
public record GroupToMeasure(
        String group, Map<TopicPartition, Long> committed, Set<TopicPartition> assigned) {

    static final Comparator<TopicPartition> IN_ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    public static GroupToMeasure of(Description group, Map<TopicPartition, Long> committed) {
        Set<TopicPartition> assigned = new HashSet<>();
        group.members().forEach(member -> assigned.addAll(member.assigned()));
        return new GroupToMeasure(group.group(), committed, assigned);
    }

    /**
     * Adds the other partitions of the topics in which the group has committed. A group without
     * members has no assignment, but its next consumer reads those too.
     */
    public GroupToMeasure withWholeTopics(MetadataImage image) {
        Set<TopicPartition> all = new HashSet<>(assigned);
        committed.keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .flatMap(name -> Stream.ofNullable(image.topic(name)))
                .forEach(topic ->
                        topic.partitions()
                                .forEach(each ->
                                        all.add(
                                                new TopicPartition(
                                                        topic.name(), each.partition()))));
        return new GroupToMeasure(group, committed, all);
    }

    List<String> topics() {
        return Stream.concat(committed.keySet().stream(), assigned.stream())
                .map(TopicPartition::topic)
                .distinct()
                .toList();
    }

    /** Ordered by topic, then by partition. */
    List<TopicPartition> partitions() {
        Set<TopicPartition> all = new TreeSet<>(IN_ORDER);
        all.addAll(committed.keySet());
        all.addAll(assigned);
        return List.copyOf(all);
    }
}
