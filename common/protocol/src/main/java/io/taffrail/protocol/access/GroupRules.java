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
    static Ruling list(Asked asked) {
        return asked.access().allowsOnCluster(DESCRIBE)
                ? Ruling.PASSED
                : Ruling.filtered(
                        ListGroupsResponseData.class,
                        response ->
                                response.setGroups(
                                        response.groups().stream()
                                                .filter(group ->
                                                        mayDescribe(asked, group.groupId()))
                                                .toList()));
    }

    private static boolean mayDescribe(Asked asked, String groupId) {
        return asked.allows(DESCRIBE, ResourceKind.GROUP, groupId);
    }

    static Ruling describe(Asked asked) {
        var request = asked.request(DescribeGroupsRequestData.class);
        Split<String> groups = Split.of(request.groups(), id -> mayDescribe(asked, id));
        if (groups == null) {
            return Ruling.PASSED;
        }
        request.setGroups(groups.allowed());
        return Ruling.amended(
                groups.isAnythingLeft(),
                DescribeGroupsResponseData.class,
                new DescribeGroupsResponseData(),
                response -> {
                    var all = new ArrayList<>(response.groups());
                    groups.refused()
                            .forEach(id -> all.add(DescribeGroupsResponse.groupError(id, DENIED)));
                    return response.setGroups(all);
                });
    }

    static Ruling delete(Asked asked) {
        var request = asked.request(DeleteGroupsRequestData.class);
        Split<String> groups =
                Split.of(request.groupsNames(), id -> asked.allows(DELETE, ResourceKind.GROUP, id));
        if (groups == null) {
            return Ruling.PASSED;
        }
        request.setGroupsNames(groups.allowed());
        return Ruling.amended(
                groups.isAnythingLeft(),
                DeleteGroupsResponseData.class,
                new DeleteGroupsResponseData(),
                response -> {
                    groups.refused().stream()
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
    static Ruling heartbeat(Asked asked) {
        var request = asked.request(ConsumerGroupHeartbeatRequestData.class);
        if (!asked.allows(READ, ResourceKind.GROUP, request.groupId())) {
            return asked.refused(DENIED);
        }
        if (request.subscribedTopicNames() != null) {
            for (String topic : request.subscribedTopicNames()) {
                if (!asked.allowsTopic(DESCRIBE, topic)) {
                    return new Ruling.Refused(
                            new ConsumerGroupHeartbeatResponseData()
                                    .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                                    .setErrorMessage(
                                            asked.lack(DESCRIBE, ResourceKind.TOPIC, topic)));
                }
            }
        }
        return Ruling.PASSED;
    }

    static Ruling shareHeartbeat(Asked asked) {
        var request = asked.request(ShareGroupHeartbeatRequestData.class);
        if (!asked.allows(READ, ResourceKind.GROUP, request.groupId())) {
            return asked.refused(DENIED);
        }
        boolean maySeeTopics =
                request.subscribedTopicNames() == null
                        || request.subscribedTopicNames().stream()
                                .allMatch(topic -> asked.allowsTopic(DESCRIBE, topic));
        return maySeeTopics ? Ruling.PASSED : asked.refused(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    static Ruling describeConsumerGroups(Asked asked) {
        var request = asked.request(ConsumerGroupDescribeRequestData.class);
        Split<String> groups = Split.of(request.groupIds(), id -> mayDescribe(asked, id));
        if (groups != null) {
            request.setGroupIds(groups.allowed());
        }
        UnaryOperator<ConsumerGroupDescribeResponseData> completed =
                response -> {
                    var all = new ArrayList<DescribedGroup>();
                    response.groups().forEach(group -> all.add(visible(asked, group)));
                    if (groups != null) {
                        groups.refused().forEach(id -> all.add(refused(id, DENIED, null)));
                    }
                    return response.setGroups(all);
                };
        return groups == null
                ? Ruling.filtered(ConsumerGroupDescribeResponseData.class, completed)
                : Ruling.amended(
                        groups.isAnythingLeft(),
                        ConsumerGroupDescribeResponseData.class,
                        new ConsumerGroupDescribeResponseData(),
                        completed);
    }

    /**
     * Hides the whole group, because a member shown without some of its partitions would look idle.
     */
    private static DescribedGroup visible(Asked asked, DescribedGroup group) {
        boolean isVisible =
                group.members().stream()
                        .flatMap(
                                member -> Stream.of(member.assignment(), member.targetAssignment()))
                        .flatMap(assignment -> assignment.topicPartitions().stream())
                        .allMatch(topic -> asked.allowsTopic(DESCRIBE, topic.topicName()));
        return isVisible
                ? group
                : refused(
                        group.groupId(),
                        Errors.TOPIC_AUTHORIZATION_FAILED,
                        "the group consumes topics that you are not authorized to describe");
    }

    private static DescribedGroup refused(String groupId, Errors error, @Nullable String message) {
        return new DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
