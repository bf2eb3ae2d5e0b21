package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskIds;

/**
 * Describes the members of a streams group as consumers of the partitions that their active tasks
 * read.
 */
final class StreamsMembers {
    private StreamsMembers() {}

    static List<GroupAdmin.Member> of(DescribedGroup group, MetadataImage image) {
        Map<String, List<String>> inputs = new HashMap<>();
        for (var subtopology : group.topology().subtopologies()) {
            List<String> topics = new ArrayList<>(subtopology.sourceTopics());
            subtopology.repartitionSourceTopics().forEach(topic -> topics.add(topic.name()));
            inputs.put(subtopology.subtopologyId(), topics);
        }
        return group.members().stream().map(each -> member(each, inputs, image)).toList();
    }

    private static GroupAdmin.Member member(
            Member member, Map<String, List<String>> inputs, MetadataImage image) {
        Set<TopicPartition> assigned = new HashSet<>();
        for (TaskIds ids : member.assignment().activeTasks()) {
            for (String topic : inputs.getOrDefault(ids.subtopologyId(), List.of())) {
                // The topics of a subtopology can have different partition counts.
                ids.partitions().stream()
                        .filter(p -> image.partition(topic, p) != null)
                        .forEach(p -> assigned.add(new TopicPartition(topic, p)));
            }
        }
        var at = member.userEndpoint();
        var tasks =
                new GroupAdmin.Tasks(
                        member.processId(),
                        at == null ? null : at.host() + ":" + at.port(),
                        names(member.assignment().activeTasks()),
                        names(member.assignment().standbyTasks()));
        return new GroupAdmin.Member(
                member.memberId(),
                member.instanceId(),
                member.clientId(),
                member.clientHost(),
                assigned,
                tasks);
    }

    private static List<String> names(List<TaskIds> tasks) {
        return tasks.stream()
                .flatMap(ids -> ids.partitions().stream().map(p -> ids.subtopologyId() + "_" + p))
                .toList();
    }
}
