package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.DELETE;
import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.READ;

import io.taffrail.kernel.access.ResourceKind;
import java.util.ArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.jspecify.annotations.Nullable;

/** Authorizes requests for groups and filters group listings. */
final class GroupRules {

    private static final Errors DENIED = Errors.GROUP_AUTHORIZATION_FAILED;

    private GroupRules() {}

    /** A user who may not describe the cluster sees only the groups that they may describe. */
    static AuthorizationResult list(AuthorizationContext context) {
        return context.access().allowsOnCluster(DESCRIBE)
                ? AuthorizationResult.ALLOWED
                : AuthorizationResult.filtered(
                        ListGroupsResponseData.class,
                        response ->
                                response.setGroups(
                                        response.groups().stream()
                                                .filter(group ->
                                                        mayDescribe(context, group.groupId()))
                                                .toList()));
    }

    private static boolean mayDescribe(AuthorizationContext context, String groupId) {
        return context.allows(DESCRIBE, ResourceKind.GROUP, groupId);
    }

    static AuthorizationResult describe(AuthorizationContext context) {
        var request = context.request(DescribeGroupsRequestData.class);
        AuthorizedParts<String> groups =
                AuthorizedParts.of(request.groups(), id -> mayDescribe(context, id));
        if (groups == null) {
            return AuthorizationResult.ALLOWED;
        }
        request.setGroups(groups.allowed());
        return AuthorizationResult.amended(
                groups.hasAllowed(),
                DescribeGroupsResponseData.class,
                new DescribeGroupsResponseData(),
                response -> {
                    var all = new ArrayList<>(response.groups());
                    groups.rejected()
                            .forEach(id -> all.add(DescribeGroupsResponse.groupError(id, DENIED)));
                    return response.setGroups(all);
                });
    }

    static AuthorizationResult delete(AuthorizationContext context) {
        var request = context.request(DeleteGroupsRequestData.class);
        AuthorizedParts<String> groups =
                AuthorizedParts.of(
                        request.groupsNames(),
                        id -> context.allows(DELETE, ResourceKind.GROUP, id));
        if (groups == null) {
            return AuthorizationResult.ALLOWED;
        }
        request.setGroupsNames(groups.allowed());
        return AuthorizationResult.amended(
                groups.hasAllowed(),
                DeleteGroupsResponseData.class,
                new DeleteGroupsResponseData(),
                response -> {
                    groups.rejected().stream()
                            .distinct()
                            .forEach(id ->
                                    response.results()
                                            .add(
                                                    new DeletableGroupResult()
                                                            .setGroupId(id)
                                                            .setErrorCode(DENIED.code())));
                    return response;
                });
    }

    /** A member may subscribe only to topics that it may describe. */
    static AuthorizationResult heartbeat(AuthorizationContext context) {
        var request = context.request(ConsumerGroupHeartbeatRequestData.class);
        if (!context.allows(READ, ResourceKind.GROUP, request.groupId())) {
            return context.reject(DENIED);
        }
        if (request.subscribedTopicNames() != null) {
            for (String topic : request.subscribedTopicNames()) {
                if (!context.allowsTopic(DESCRIBE, topic)) {
                    return new AuthorizationResult.Rejected(
                            new ConsumerGroupHeartbeatResponseData()
                                    .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                                    .setErrorMessage(
                                            context.denialMessage(
                                                    DESCRIBE, ResourceKind.TOPIC, topic)));
                }
            }
        }
        return AuthorizationResult.ALLOWED;
    }

    static AuthorizationResult shareHeartbeat(AuthorizationContext context) {
        var request = context.request(ShareGroupHeartbeatRequestData.class);
        if (!context.allows(READ, ResourceKind.GROUP, request.groupId())) {
            return context.reject(DENIED);
        }
        boolean maySeeTopics =
                request.subscribedTopicNames() == null
                        || request.subscribedTopicNames().stream()
                                .allMatch(topic -> context.allowsTopic(DESCRIBE, topic));
        return maySeeTopics
                ? AuthorizationResult.ALLOWED
                : context.reject(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    static AuthorizationResult describeConsumerGroups(AuthorizationContext context) {
        var request = context.request(ConsumerGroupDescribeRequestData.class);
        AuthorizedParts<String> groups =
                AuthorizedParts.of(request.groupIds(), id -> mayDescribe(context, id));
        if (groups != null) {
            request.setGroupIds(groups.allowed());
        }
        UnaryOperator<ConsumerGroupDescribeResponseData> completed =
                response -> {
                    var all = new ArrayList<DescribedGroup>();
                    response.groups().forEach(group -> all.add(visible(context, group)));
                    if (groups != null) {
                        groups.rejected().forEach(id -> all.add(rejected(id, DENIED, null)));
                    }
                    return response.setGroups(all);
                };
        return groups == null
                ? AuthorizationResult.filtered(ConsumerGroupDescribeResponseData.class, completed)
                : AuthorizationResult.amended(
                        groups.hasAllowed(),
                        ConsumerGroupDescribeResponseData.class,
                        new ConsumerGroupDescribeResponseData(),
                        completed);
    }

    /**
     * Hides the whole group, because a member shown without some of its partitions would look idle.
     */
    private static DescribedGroup visible(AuthorizationContext context, DescribedGroup group) {
        boolean isVisible =
                group.members().stream()
                        .flatMap(
                                member -> Stream.of(member.assignment(), member.targetAssignment()))
                        .flatMap(assignment -> assignment.topicPartitions().stream())
                        .allMatch(topic -> context.allowsTopic(DESCRIBE, topic.topicName()));
        return isVisible
                ? group
                : rejected(
                        group.groupId(),
                        Errors.TOPIC_AUTHORIZATION_FAILED,
                        "the group consumes topics that you are not authorized to describe");
    }

    private static DescribedGroup rejected(String groupId, Errors error, @Nullable String message) {
        return new DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
