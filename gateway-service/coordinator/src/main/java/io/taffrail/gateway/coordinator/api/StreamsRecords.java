package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.coordinator.group.streams.StreamsEntry;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.GroupEpoch;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.Inputs;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.MemberAssigned;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.MemberJoined;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.MemberTarget;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.TargetEpoch;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.TopologySet;
import io.taffrail.gateway.coordinator.group.streams.StreamsProfile;
import io.taffrail.gateway.coordinator.group.streams.StreamsProfile.UserEndpoint;
import io.taffrail.gateway.coordinator.group.topology.Topology;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.group.generated.StreamsGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataValue.Endpoint;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataValue.KeyValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMemberKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue;
import org.jspecify.annotations.Nullable;

/** Kafka's record types for streams groups, with values of version 0. */
final class StreamsRecords {
    private static final short GROUP = 17;
    private static final short MEMBER = 19;
    private static final short TARGET_EPOCH = 20;
    private static final short TARGET = 21;
    private static final short ASSIGNMENT = 22;
    private static final short TOPOLOGY = 23;
    private static final short VERSION = 0;
    private static final String STANDBYS = "num.standby.replicas";

    private StreamsRecords() {}

    static ByteBuffer key(StreamsEntry entry) {
        ApiMessage key =
                switch (entry) {
                    case GroupEpoch e -> new StreamsGroupMetadataKey().setGroupId(e.groupId());
                    case MemberJoined e ->
                            new StreamsGroupMemberMetadataKey()
                                    .setGroupId(e.groupId())
                                    .setMemberId(e.memberId());
                    case TargetEpoch e ->
                            new StreamsGroupTargetAssignmentMetadataKey().setGroupId(e.groupId());
                    case MemberTarget e ->
                            new StreamsGroupTargetAssignmentMemberKey()
                                    .setGroupId(e.groupId())
                                    .setMemberId(e.memberId());
                    case MemberAssigned e ->
                            new StreamsGroupCurrentMemberAssignmentKey()
                                    .setGroupId(e.groupId())
                                    .setMemberId(e.memberId());
                    case TopologySet e -> new StreamsGroupTopologyKey().setGroupId(e.groupId());
                };
        return MessageUtil.toCoordinatorTypePrefixedByteBuffer(key);
    }

    static @Nullable ByteBuffer value(StreamsEntry entry) {
        ApiMessage value =
                switch (entry) {
                    case GroupEpoch e -> e.value() == null ? null : epoch(e.value());
                    case MemberJoined e -> e.value() == null ? null : profile(e.value());
                    case TargetEpoch e -> e.value() == null ? null : targetEpoch(e.value());
                    case MemberTarget e -> e.value() == null ? null : TaskRecords.target(e.value());
                    case MemberAssigned e ->
                            e.value() == null ? null : TaskRecords.current(e.value());
                    case TopologySet e -> e.value() == null ? null : e.value().stored();
                };
        return value == null ? null : MessageUtil.toVersionPrefixedByteBuffer(VERSION, value);
    }

    /** Null for a type of another protocol. */
    static @Nullable StreamsEntry read(
            short type, ByteBuffer afterType, @Nullable ByteBuffer value) {
        var key = new ByteBufferAccessor(afterType);
        var body = value == null ? null : new ByteBufferAccessor(value);
        return switch (type) {
            case GROUP -> {
                var of = new StreamsGroupMetadataKey(key, VERSION);
                yield new GroupEpoch(
                        of.groupId(),
                        body == null
                                ? null
                                : epoch(new StreamsGroupMetadataValue(body, body.readShort())));
            }
            case MEMBER -> {
                var of = new StreamsGroupMemberMetadataKey(key, VERSION);
                yield new MemberJoined(
                        of.groupId(),
                        of.memberId(),
                        body == null
                                ? null
                                : profile(
                                        new StreamsGroupMemberMetadataValue(
                                                body, body.readShort())));
            }
            case TARGET_EPOCH -> {
                var of = new StreamsGroupTargetAssignmentMetadataKey(key, VERSION);
                yield new TargetEpoch(
                        of.groupId(),
                        body == null
                                ? null
                                : targetEpoch(
                                        new StreamsGroupTargetAssignmentMetadataValue(
                                                body, body.readShort())));
            }
            case TARGET -> {
                var of = new StreamsGroupTargetAssignmentMemberKey(key, VERSION);
                yield new MemberTarget(
                        of.groupId(),
                        of.memberId(),
                        body == null
                                ? null
                                : TaskRecords.target(
                                        new StreamsGroupTargetAssignmentMemberValue(
                                                body, body.readShort())));
            }
            case ASSIGNMENT -> {
                var of = new StreamsGroupCurrentMemberAssignmentKey(key, VERSION);
                yield new MemberAssigned(
                        of.groupId(),
                        of.memberId(),
                        body == null
                                ? null
                                : TaskRecords.current(
                                        new StreamsGroupCurrentMemberAssignmentValue(
                                                body, body.readShort())));
            }
            case TOPOLOGY -> {
                var of = new StreamsGroupTopologyKey(key, VERSION);
                yield new TopologySet(
                        of.groupId(),
                        body == null
                                ? null
                                : new Topology(
                                        new StreamsGroupTopologyValue(body, body.readShort())));
            }
            default -> null;
        };
    }

    private static ApiMessage epoch(GroupEpoch.Value value) {
        Inputs inputs = value.inputs();
        var standbys =
                new StreamsGroupMetadataValue.LastAssignmentConfig()
                        .setKey(STANDBYS)
                        .setValue(Integer.toString(inputs.standbyCount()));
        return new StreamsGroupMetadataValue()
                .setEpoch(value.epoch())
                .setMetadataHash(inputs.topicsHash())
                .setValidatedTopologyEpoch(inputs.readyTopologyEpoch())
                .setLastAssignmentConfigs(List.of(standbys));
    }

    private static GroupEpoch.Value epoch(StreamsGroupMetadataValue value) {
        int standbyCount =
                Stream.ofNullable(value.lastAssignmentConfigs())
                        .flatMap(List::stream)
                        .filter(each -> each.key().equals(STANDBYS))
                        .mapToInt(each -> Integer.parseInt(each.value()))
                        .findFirst()
                        .orElse(0);
        return new GroupEpoch.Value(
                value.epoch(),
                new Inputs(value.metadataHash(), value.validatedTopologyEpoch(), standbyCount));
    }

    private static ApiMessage targetEpoch(TargetEpoch.Value value) {
        return new StreamsGroupTargetAssignmentMetadataValue()
                .setAssignmentEpoch(value.epoch())
                .setAssignmentTimestamp(value.timestampMs());
    }

    private static TargetEpoch.Value targetEpoch(StreamsGroupTargetAssignmentMetadataValue value) {
        return new TargetEpoch.Value(value.assignmentEpoch(), value.assignmentTimestamp());
    }

    private static ApiMessage profile(StreamsProfile profile) {
        var value =
                new StreamsGroupMemberMetadataValue()
                        .setInstanceId(profile.instanceId())
                        .setRackId(profile.rackId())
                        .setClientId(profile.clientId())
                        .setClientHost(profile.clientHost())
                        .setRebalanceTimeoutMs(profile.rebalanceTimeoutMs())
                        .setTopologyEpoch(profile.topologyEpoch())
                        .setProcessId(profile.processId());
        profile.tags()
                .forEach((name, text) ->
                        value.clientTags().add(new KeyValue().setKey(name).setValue(text)));
        UserEndpoint at = profile.endpoint();
        return value.setUserEndpoint(
                at == null ? null : new Endpoint().setHost(at.host()).setPort(at.port()));
    }

    private static StreamsProfile profile(StreamsGroupMemberMetadataValue value) {
        Map<String, String> tags = new TreeMap<>();
        value.clientTags().forEach(each -> tags.put(each.key(), each.value()));
        Endpoint at = value.userEndpoint();
        return new StreamsProfile(
                value.instanceId(),
                value.rackId(),
                value.clientId(),
                value.clientHost(),
                value.rebalanceTimeoutMs(),
                value.topologyEpoch(),
                value.processId(),
                at == null ? null : new UserEndpoint(at.host(), at.port()),
                tags);
    }
}
