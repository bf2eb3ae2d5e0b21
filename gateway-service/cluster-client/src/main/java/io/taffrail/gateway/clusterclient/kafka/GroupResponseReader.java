package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupAdmin.Description;
import io.taffrail.gateway.clusterclient.GroupAdmin.Member;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.WireIds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;

/** Converts coordinator responses about groups of any protocol. */
final class GroupResponseReader {

    private static final String CONSUMER = "consumer";
    private static final String CLASSIC = "classic";
    private static final String STREAMS = "streams";
    private static final String DEAD = "Dead";
    private static final int NO_EPOCH = -1;

    private final CoordinatorCalls coordinators;
    private final Supplier<MetadataImage> image;

    GroupResponseReader(CoordinatorCalls coordinators, Supplier<MetadataImage> image) {
        this.coordinators = coordinators;
        this.image = image;
    }

    /** Whether a retry, later or at another node, may succeed. */
    static boolean isCoordinatorError(Rejection why) {
        return switch (why.reason()) {
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS -> true;
            default -> false;
        };
    }

    CallResult<Description> consumerGroup(ConsumerGroupDescribeResponseData.DescribedGroup group) {
        if (CallErrors.isError(group.errorCode())) {
            return CallErrors.of(
                    group.errorCode(), group.errorMessage(), "group " + group.groupId());
        }
        List<Member> members = new ArrayList<>();
        for (var member : group.members()) {
            Set<TopicPartition> assigned = new HashSet<>();
            for (var topic : member.assignment().topicPartitions()) {
                for (int partition : topic.partitions()) {
                    assigned.add(new TopicPartition(topic.topicName(), partition));
                }
            }
            members.add(
                    new Member(
                            member.memberId(),
                            member.instanceId(),
                            member.clientId(),
                            member.clientHost(),
                            assigned));
        }
        return CallResult.of(
                new Description(
                        group.groupId(),
                        group.groupState(),
                        CONSUMER,
                        CONSUMER,
                        group.assignorName(),
                        coordinator(group.groupId()),
                        group.groupEpoch(),
                        members));
    }

    /** Whether a group that is neither a consumer nor a classic group can exist. */
    boolean mayBeStreamsGroup(CallResult<Description> asClassic) {
        return asClassic instanceof CallResult.Failure<Description>(Rejection why)
                && why.reason() == ErrorCode.GROUP_ID_NOT_FOUND;
    }

    CallResult<Description> streamsGroup(StreamsGroupDescribeResponseData.DescribedGroup group) {
        if (CallErrors.isError(group.errorCode())) {
            return CallErrors.of(
                    group.errorCode(), group.errorMessage(), "group " + group.groupId());
        }
        return CallResult.of(
                new Description(
                        group.groupId(),
                        group.groupState(),
                        STREAMS,
                        STREAMS,
                        Objects.requireNonNullElse(group.assignorName(), ""),
                        coordinator(group.groupId()),
                        group.groupEpoch(),
                        StreamsMembers.of(group, image.get())));
    }

    CallResult<Description> classicGroup(DescribeGroupsResponseData.DescribedGroup group) {
        if (CallErrors.isError(group.errorCode())) {
            return CallErrors.of(
                    group.errorCode(), group.errorMessage(), "group " + group.groupId());
        }
        if (group.groupState().equals(DEAD)) {
            return CallResult.failure(
                    ErrorCode.GROUP_ID_NOT_FOUND, "group " + group.groupId() + " does not exist");
        }
        List<Member> members = new ArrayList<>();
        for (var member : group.members()) {
            members.add(
                    new Member(
                            member.memberId(),
                            member.groupInstanceId(),
                            member.clientId(),
                            member.clientHost(),
                            assigned(group.protocolType(), member.memberAssignment())));
        }
        return CallResult.of(
                new Description(
                        group.groupId(),
                        group.groupState(),
                        CLASSIC,
                        group.protocolType(),
                        group.protocolData(),
                        coordinator(group.groupId()),
                        NO_EPOCH,
                        members));
    }

    /**
     * Other kinds of groups, such as Connect's, use a different assignment format, and yield no
     * partitions.
     */
    static Set<TopicPartition> assigned(String protocolType, byte[] assignment) {
        Set<TopicPartition> assigned = new HashSet<>();
        if (protocolType.equals(ConsumerProtocol.PROTOCOL_TYPE) && assignment.length > 0) {
            try {
                ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(assignment))
                        .partitions()
                        .forEach(each ->
                                assigned.add(new TopicPartition(each.topic(), each.partition())));
            } catch (RuntimeException e) {
                // Clients write these bytes, and Kafka's parser has no specific exception for all
                // errors.
                return Set.of();
            }
        }
        return assigned;
    }

    private int coordinator(String group) {
        NodeImage gateway = coordinators.of(group);
        return gateway == null ? -1 : gateway.id();
    }

    /** All committed offsets of the group. */
    CallResult<Map<TopicPartition, Long>> offsets(
            OffsetFetchResponseData.OffsetFetchResponseGroup group) {
        if (CallErrors.isError(group.errorCode())) {
            return CallErrors.of(group.errorCode(), null, "offsets of group " + group.groupId());
        }
        MetadataImage now = image.get();
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (var topic : group.topics()) {
            TopicImage known = now.topic(WireIds.java(topic.topicId()));
            String name = known == null ? topic.name() : known.name();
            for (var partition : topic.partitions()) {
                if (partition.committedOffset() >= 0) {
                    offsets.put(
                            new TopicPartition(name, partition.partitionIndex()),
                            partition.committedOffset());
                }
            }
        }
        return CallResult.of(offsets);
    }
}
