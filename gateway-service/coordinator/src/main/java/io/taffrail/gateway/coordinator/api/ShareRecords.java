package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.coordinator.group.share.ShareEntry;
import io.taffrail.gateway.coordinator.group.share.ShareEntry.Member;
import io.taffrail.gateway.coordinator.group.share.ShareEntry.Topic;
import io.taffrail.protocol.api.WireIds;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.group.generated.ShareGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupStatePartitionMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupStatePartitionMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo;
import org.jspecify.annotations.Nullable;

/** Kafka's record types 10, 11 and 15 for share groups, with values of version 0. */
final class ShareRecords {

    static final short MEMBER = 10;
    static final short EPOCH = 11;
    static final short TOPICS = 15;

    private static final short VERSION = 0;

    private ShareRecords() {}

    static ByteBuffer key(ShareEntry entry) {
        ApiMessage key =
                switch (entry) {
                    case ShareEntry.Joined e ->
                            new ShareGroupMemberMetadataKey()
                                    .setGroupId(e.groupId())
                                    .setMemberId(e.memberId());
                    case ShareEntry.Epoch e -> new ShareGroupMetadataKey().setGroupId(e.groupId());
                    case ShareEntry.Topics e ->
                            new ShareGroupStatePartitionMetadataKey().setGroupId(e.groupId());
                };
        return MessageUtil.toCoordinatorTypePrefixedByteBuffer(key);
    }

    static @Nullable ByteBuffer value(ShareEntry entry) {
        ApiMessage value =
                switch (entry) {
                    case ShareEntry.Joined e ->
                            e.member() == null
                                    ? null
                                    : new ShareGroupMemberMetadataValue()
                                            .setRackId(e.member().rackId())
                                            .setClientId(e.member().clientId())
                                            .setClientHost(e.member().clientHost())
                                            .setSubscribedTopicNames(e.member().topicNames());
                    case ShareEntry.Epoch e ->
                            e.epoch() == null
                                    ? null
                                    : new ShareGroupMetadataValue().setEpoch(e.epoch());
                    case ShareEntry.Topics e ->
                            e.topics() == null
                                    ? null
                                    : new ShareGroupStatePartitionMetadataValue()
                                            .setInitializedTopics(
                                                    e.topics().stream()
                                                            .map(ShareRecords::info)
                                                            .toList());
                };
        return value == null ? null : MessageUtil.toVersionPrefixedByteBuffer(VERSION, value);
    }

    private static TopicPartitionsInfo info(Topic topic) {
        return new TopicPartitionsInfo()
                .setTopicId(WireIds.wire(topic.id()))
                .setTopicName(topic.name())
                .setPartitions(topic.numbers());
    }

    static ShareEntry read(short type, ByteBuffer afterType, @Nullable ByteBuffer value) {
        var key = new ByteBufferAccessor(afterType);
        short version = value == null ? VERSION : value.getShort();
        var body = value == null ? null : new ByteBufferAccessor(value);
        if (type == MEMBER) {
            var of = new ShareGroupMemberMetadataKey(key, VERSION);
            var member = body == null ? null : new ShareGroupMemberMetadataValue(body, version);
            return new ShareEntry.Joined(
                    of.groupId(),
                    of.memberId(),
                    member == null
                            ? null
                            : new Member(
                                    member.rackId(),
                                    member.clientId(),
                                    member.clientHost(),
                                    member.subscribedTopicNames()));
        }

        if (type == EPOCH) {
            return new ShareEntry.Epoch(
                    new ShareGroupMetadataKey(key, VERSION).groupId(),
                    body == null ? null : new ShareGroupMetadataValue(body, version).epoch());
        }
        return new ShareEntry.Topics(
                new ShareGroupStatePartitionMetadataKey(key, VERSION).groupId(),
                body == null
                        ? null
                        : topics(new ShareGroupStatePartitionMetadataValue(body, version)));
    }

    private static List<Topic> topics(ShareGroupStatePartitionMetadataValue value) {
        return value.initializedTopics().stream()
                .map(each ->
                        new Topic(
                                WireIds.java(each.topicId()),
                                each.topicName(),
                                each.partitions().size()))
                .toList();
    }
}
