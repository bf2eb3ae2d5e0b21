package io.taffrail.cli;

import io.taffrail.cli.command.Futures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Describes a streams group as a consumer group, whose members read the partitions of their active
 * tasks.
 */
final class StreamsGroups {
    private StreamsGroups() {}

    static Map<String, KafkaFuture<StreamsGroupDescription>> request(
            Admin admin, Collection<String> groups, @Nullable Integer timeoutMs) {
        return admin.describeStreamsGroups(
                        groups,
                        new DescribeStreamsGroupsOptions()
                                .includeAuthorizedOperations(true)
                                .timeoutMs(timeoutMs))
                .describedGroups();
    }

    static ConsumerGroupDescription asConsumers(Admin admin, StreamsGroupDescription group) {
        Map<String, List<String>> inputs = new HashMap<>();
        for (var each : group.subtopologies()) {
            inputs.put(
                    each.subtopologyId(),
                    Stream.concat(
                                    each.sourceTopics().stream(),
                                    each.repartitionSourceTopics().keySet().stream())
                            .toList());
        }
        Map<String, Integer> counts =
                partitionCounts(admin, inputs.values().stream().flatMap(List::stream).toList());
        List<MemberDescription> members = new ArrayList<>();
        for (var member : group.members()) {
            Set<TopicPartition> assigned = new HashSet<>();
            for (var tasks : member.assignment().activeTasks()) {
                for (String topic : inputs.getOrDefault(tasks.subtopologyId(), List.of())) {
                    tasks.partitions().stream()
                            .filter(p -> p < counts.getOrDefault(topic, 0))
                            .forEach(p -> assigned.add(new TopicPartition(topic, p)));
                }
            }
            members.add(
                    new MemberDescription(
                            member.memberId(),
                            member.instanceId(),
                            member.rackId(),
                            member.clientId(),
                            member.clientHost(),
                            new MemberAssignment(assigned),
                            Optional.empty(),
                            Optional.of(member.memberEpoch()),
                            Optional.empty()));
        }
        return new ConsumerGroupDescription(
                group.groupId(),
                false,
                members,
                group.assignorName().orElse(""),
                GroupType.STREAMS,
                group.groupState(),
                group.coordinator(),
                group.authorizedOperations(),
                Optional.of(group.groupEpoch()),
                Optional.of(group.targetAssignmentEpoch()));
    }

    private static Map<String, Integer> partitionCounts(Admin admin, List<String> topics) {
        Map<String, Integer> counts = new HashMap<>();
        admin.describeTopics(topics)
                .topicNameValues()
                .forEach((topic, described) -> {
                    try {
                        counts.put(topic, Futures.get(described).partitions().size());
                    } catch (UnknownTopicOrPartitionException _) {
                        // The group waits for this topic.
                    }
                });
        return counts;
    }
}
