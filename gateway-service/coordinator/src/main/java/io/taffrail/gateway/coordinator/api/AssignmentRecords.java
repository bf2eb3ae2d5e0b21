package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.CurrentAssignment;
import io.taffrail.gateway.coordinator.group.consumer.HeldPartitions;
import io.taffrail.gateway.coordinator.group.consumer.MemberState;
import io.taffrail.protocol.api.WireIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMemberValue;
import org.jspecify.annotations.Nullable;

/** A member's target and current assignments: version 0 of the ConsumerGroup…Assignment… values. */
final class AssignmentRecords {

    private AssignmentRecords() {}

    static ApiMessage writeTarget(PartitionSet target) {
        var value = new ConsumerGroupTargetAssignmentMemberValue();
        for (UUID topicId : target.topics()) {
            value.topicPartitions()
                    .add(
                            new ConsumerGroupTargetAssignmentMemberValue.TopicPartition()
                                    .setTopicId(WireIds.wire(topicId))
                                    .setPartitions(target.partitions(topicId)));
        }
        return value;
    }

    static PartitionSet read(ConsumerGroupTargetAssignmentMemberValue value) {
        Map<UUID, List<Integer>> topics = new HashMap<>();
        for (var topic : value.topicPartitions()) {
            topics.put(WireIds.java(topic.topicId()), topic.partitions());
        }
        return PartitionSet.of(topics);
    }

    static ApiMessage writeCurrent(CurrentAssignment assignment) {
        return new ConsumerGroupCurrentMemberAssignmentValue()
                .setMemberEpoch(assignment.epoch())
                .setPreviousMemberEpoch(assignment.previousEpoch())
                .setState(assignment.state().code())
                .setAssignedPartitions(held(assignment.assigned()))
                .setPartitionsPendingRevocation(held(assignment.pendingRevocation()));
    }

    private static List<TopicPartitions> held(HeldPartitions held) {
        List<TopicPartitions> topics = new ArrayList<>();
        for (UUID topicId : held.partitions().topics()) {
            List<Integer> partitions = held.partitions().partitions(topicId);
            topics.add(
                    new TopicPartitions()
                            .setTopicId(WireIds.wire(topicId))
                            .setPartitions(partitions)
                            .setAssignmentEpochs(
                                    partitions.stream()
                                            .map(p -> held.epochOf(topicId, p))
                                            .toList()));
        }
        return topics;
    }

    static CurrentAssignment read(ConsumerGroupCurrentMemberAssignmentValue value) {
        return new CurrentAssignment(
                value.memberEpoch(),
                value.previousMemberEpoch(),
                MemberState.of(value.state()),
                held(value.assignedPartitions(), value.memberEpoch()),
                held(value.partitionsPendingRevocation(), value.memberEpoch()));
    }

    private static HeldPartitions held(List<TopicPartitions> topics, int memberEpoch) {
        Map<UUID, Map<Integer, Integer>> held = new HashMap<>();
        for (TopicPartitions topic : topics) {
            held.put(
                    WireIds.java(topic.topicId()),
                    epochs(topic.partitions(), topic.assignmentEpochs(), memberEpoch));
        }
        return HeldPartitions.of(held);
    }

    /** The assignment epoch of each partition, or the member's epoch where the record has none. */
    static Map<Integer, Integer> epochs(
            List<Integer> partitions, @Nullable List<Integer> epochs, int memberEpoch) {
        Map<Integer, Integer> byPartition = new HashMap<>();
        for (int i = 0; i < partitions.size(); i++) {
            byPartition.put(
                    partitions.get(i),
                    epochs != null && i < epochs.size() ? epochs.get(i) : memberEpoch);
        }
        return byPartition;
    }
}
