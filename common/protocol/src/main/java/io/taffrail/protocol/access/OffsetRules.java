package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.DELETE;
import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.READ;

import io.taffrail.kernel.access.ResourceKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;

/** Authorizes offset requests, which require a permission on the group and then on each topic. */
final class OffsetRules {

    private static final short DENIED = Errors.TOPIC_AUTHORIZATION_FAILED.code();
    private static final int FIRST_BATCHED_VERSION = 8;
    private static final long NO_OFFSET = -1;

    private OffsetRules() {}

    static AuthorizationResult commit(AuthorizationContext context) {
        var request = context.request(OffsetCommitRequestData.class);
        if (!context.allows(READ, ResourceKind.GROUP, request.groupId())) {
            return context.reject(Errors.GROUP_AUTHORIZATION_FAILED);
        }
        AuthorizedParts<OffsetCommitRequestTopic> topics =
                AuthorizedParts.of(
                        request.topics(),
                        topic -> context.allowsTopic(READ, topic.name(), topic.topicId()));
        if (topics == null) {
            return AuthorizationResult.ALLOWED;
        }
        request.setTopics(topics.allowed());
        return AuthorizationResult.amended(
                topics.hasAllowed(),
                OffsetCommitResponseData.class,
                new OffsetCommitResponseData(),
                response -> {
                    var all = new ArrayList<>(response.topics());
                    topics.rejected().forEach(topic -> all.add(denied(topic)));
                    return response.setTopics(all);
                });
    }

    private static OffsetCommitResponseTopic denied(OffsetCommitRequestTopic topic) {
        return new OffsetCommitResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(
                        topic.partitions().stream()
                                .map(partition ->
                                        new OffsetCommitResponsePartition()
                                                .setPartitionIndex(partition.partitionIndex())
                                                .setErrorCode(DENIED))
                                .toList());
    }

    static AuthorizationResult delete(AuthorizationContext context) {
        var request = context.request(OffsetDeleteRequestData.class);
        if (!context.allows(DELETE, ResourceKind.GROUP, request.groupId())) {
            return context.reject(Errors.GROUP_AUTHORIZATION_FAILED);
        }
        AuthorizedParts<OffsetDeleteRequestTopic> topics =
                AuthorizedParts.of(
                        request.topics(), topic -> context.allowsTopic(READ, topic.name()));
        if (topics == null) {
            return AuthorizationResult.ALLOWED;
        }
        topics.removeDeniedFrom(request.topics());
        return AuthorizationResult.amended(
                OffsetDeleteResponseData.class,
                response -> {
                    boolean hasTopLevelError = response.errorCode() != Errors.NONE.code();
                    if (!hasTopLevelError) {
                        topics.rejected().forEach(topic -> response.topics().add(denied(topic)));
                    }
                    return response;
                });
    }

    private static OffsetDeleteResponseTopic denied(OffsetDeleteRequestTopic topic) {
        var result = new OffsetDeleteResponseTopic().setName(topic.name());
        topic.partitions()
                .forEach(partition ->
                        result.partitions()
                                .add(
                                        new OffsetDeleteResponsePartition()
                                                .setPartitionIndex(partition.partitionIndex())
                                                .setErrorCode(DENIED)));
        return result;
    }

    static AuthorizationResult fetch(AuthorizationContext context) {
        var request = context.request(OffsetFetchRequestData.class);
        return context.version() < FIRST_BATCHED_VERSION
                ? fetchForOneGroup(context, request)
                : fetchForSeveralGroups(context, request);
    }

    private static AuthorizationResult fetchForOneGroup(
            AuthorizationContext context, OffsetFetchRequestData request) {
        if (!context.allows(DESCRIBE, ResourceKind.GROUP, request.groupId())) {
            return context.reject(Errors.GROUP_AUTHORIZATION_FAILED);
        }
        if (request.topics() == null) {
            return AuthorizationResult.filtered(
                    OffsetFetchResponseData.class,
                    response ->
                            response.setTopics(
                                    response.topics().stream()
                                            .filter(topic ->
                                                    context.allowsTopic(DESCRIBE, topic.name()))
                                            .toList()));
        }
        AuthorizedParts<OffsetFetchRequestTopic> topics =
                AuthorizedParts.of(
                        request.topics(), topic -> context.allowsTopic(DESCRIBE, topic.name()));
        if (topics == null) {
            return AuthorizationResult.ALLOWED;
        }
        request.setTopics(topics.allowed());
        return AuthorizationResult.amended(
                OffsetFetchResponseData.class,
                response -> {
                    var all = new ArrayList<>(response.topics());
                    topics.rejected().forEach(topic -> all.add(denied(topic)));
                    return response.errorCode() == Errors.NONE.code()
                            ? response.setTopics(all)
                            : response;
                });
    }

    private static OffsetFetchResponseTopic denied(OffsetFetchRequestTopic topic) {
        return new OffsetFetchResponseTopic()
                .setName(topic.name())
                .setPartitions(
                        topic.partitionIndexes().stream()
                                .map(index ->
                                        new OffsetFetchResponsePartition()
                                                .setPartitionIndex(index)
                                                .setCommittedOffset(NO_OFFSET)
                                                .setMetadata("")
                                                .setErrorCode(DENIED))
                                .toList());
    }

    private static AuthorizationResult fetchForSeveralGroups(
            AuthorizationContext context, OffsetFetchRequestData request) {
        AuthorizedParts<OffsetFetchRequestGroup> groups =
                AuthorizedParts.of(
                        request.groups(),
                        group -> context.allows(DESCRIBE, ResourceKind.GROUP, group.groupId()));
        if (groups != null) {
            request.setGroups(groups.allowed());
        }
        Map<String, List<OffsetFetchRequestTopics>> denied = new HashMap<>();
        boolean requestsAllTopics = false;
        for (OffsetFetchRequestGroup group : request.groups()) {
            requestsAllTopics |= group.topics() == null;
            AuthorizedParts<OffsetFetchRequestTopics> topics =
                    group.topics() == null
                            ? null
                            : AuthorizedParts.of(
                                    group.topics(),
                                    topic ->
                                            context.allowsTopic(
                                                    DESCRIBE, topic.name(), topic.topicId()));
            if (topics != null) {
                group.setTopics(topics.allowed());
                denied.put(group.groupId(), topics.rejected());
            }
        }
        if (groups == null && denied.isEmpty() && !requestsAllTopics) {
            return AuthorizationResult.ALLOWED;
        }
        UnaryOperator<OffsetFetchResponseData> completed =
                response -> {
                    var all = new ArrayList<>(response.groups());
                    all.forEach(group -> complete(context, group, denied));
                    if (groups != null) {
                        groups.rejected().forEach(group -> all.add(denied(group)));
                    }
                    return response.setGroups(all);
                };
        return groups == null && denied.isEmpty()
                ? AuthorizationResult.filtered(OffsetFetchResponseData.class, completed)
                : AuthorizationResult.amended(
                        !request.groups().isEmpty(),
                        OffsetFetchResponseData.class,
                        new OffsetFetchResponseData(),
                        completed);
    }

    private static OffsetFetchResponseGroup denied(OffsetFetchRequestGroup group) {
        return new OffsetFetchResponseGroup()
                .setGroupId(group.groupId())
                .setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code());
    }

    /**
     * Removes the topics that the caller may not describe, and adds errors for the denied topics
     * that were requested by name.
     */
    private static void complete(
            AuthorizationContext context,
            OffsetFetchResponseGroup group,
            Map<String, List<OffsetFetchRequestTopics>> denied) {
        if (group.errorCode() != Errors.NONE.code()) {
            return;
        }
        List<OffsetFetchResponseTopics> topics = new ArrayList<>();
        for (OffsetFetchResponseTopics topic : group.topics()) {
            if (context.allowsTopic(DESCRIBE, topic.name(), topic.topicId())) {
                topics.add(topic);
            }
        }
        denied.getOrDefault(group.groupId(), List.of()).forEach(topic -> topics.add(denied(topic)));
        group.setTopics(topics);
    }

    private static OffsetFetchResponseTopics denied(OffsetFetchRequestTopics topic) {
        return new OffsetFetchResponseTopics()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(
                        topic.partitionIndexes().stream()
                                .map(index ->
                                        new OffsetFetchResponsePartitions()
                                                .setPartitionIndex(index)
                                                .setCommittedOffset(NO_OFFSET)
                                                .setMetadata("")
                                                .setErrorCode(DENIED))
                                .toList());
    }
}
