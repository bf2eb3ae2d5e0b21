package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.READ;

import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.metadata.TopicNames;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Authorizes requests for streams groups. Both APIs need DESCRIBE on every topic of the topology.
 */
final class StreamsGroupRules {
    private StreamsGroupRules() {}

    /** The handler checks CREATE, because only the coordinator knows which topics are missing. */
    static AuthorizationResult heartbeat(AuthorizationContext context) {
        var request = context.request(StreamsGroupHeartbeatRequestData.class);
        if (!context.allows(READ, ResourceKind.GROUP, request.groupId())) {
            return context.reject(Errors.GROUP_AUTHORIZATION_FAILED);
        }
        Optional<String> hidden =
                Stream.ofNullable(request.topology())
                        .flatMap(topology -> topology.subtopologies().stream())
                        .flatMap(each ->
                                Stream.concat(
                                        both(each.sourceTopics(), each.repartitionSinkTopics()),
                                        both(
                                                        each.repartitionSourceTopics(),
                                                        each.stateChangelogTopics())
                                                .map(topic -> topic.name())))
                        .filter(topic -> !context.allowsTopic(DESCRIBE, topic))
                        .findFirst();
        if (hidden.isEmpty()) {
            return AuthorizationResult.ALLOWED;
        }
        String message =
                TopicNames.violation(hidden.get())
                        .orElseGet(() ->
                                context.denialMessage(DESCRIBE, ResourceKind.TOPIC, hidden.get()));
        return new AuthorizationResult.Rejected(
                new StreamsGroupHeartbeatResponseData()
                        .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                        .setErrorMessage(message));
    }

    static AuthorizationResult describe(AuthorizationContext context) {
        var request = context.request(StreamsGroupDescribeRequestData.class);
        AuthorizedParts<String> groups =
                AuthorizedParts.of(
                        request.groupIds(), id -> context.allows(DESCRIBE, ResourceKind.GROUP, id));
        List<String> denied = groups == null ? List.of() : groups.rejected();
        UnaryOperator<StreamsGroupDescribeResponseData> completed =
                response ->
                        response.setGroups(
                                Stream.concat(
                                                response.groups().stream()
                                                        .map(group -> visible(context, group)),
                                                denied.stream()
                                                        .map(id ->
                                                                rejected(
                                                                        id,
                                                                        Errors
                                                                                .GROUP_AUTHORIZATION_FAILED)))
                                        .toList());
        if (groups == null) {
            return AuthorizationResult.filtered(StreamsGroupDescribeResponseData.class, completed);
        }
        request.setGroupIds(groups.allowed());
        return AuthorizationResult.amended(
                groups.hasAllowed(),
                StreamsGroupDescribeResponseData.class,
                new StreamsGroupDescribeResponseData(),
                completed);
    }

    private static DescribedGroup visible(AuthorizationContext context, DescribedGroup group) {
        boolean isVisible =
                Stream.ofNullable(group.topology())
                        .flatMap(topology -> topology.subtopologies().stream())
                        .flatMap(each ->
                                Stream.concat(
                                        both(each.sourceTopics(), each.repartitionSinkTopics()),
                                        both(
                                                        each.repartitionSourceTopics(),
                                                        each.stateChangelogTopics())
                                                .map(topic -> topic.name())))
                        .allMatch(topic -> context.allowsTopic(DESCRIBE, topic));
        return isVisible
                ? group
                : rejected(group.groupId(), Errors.TOPIC_AUTHORIZATION_FAILED)
                        .setErrorMessage(
                                "the group uses topics that you are not authorized to describe");
    }

    private static <T> Stream<T> both(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream());
    }

    private static DescribedGroup rejected(String groupId, Errors error) {
        return new DescribedGroup().setGroupId(groupId).setErrorCode(error.code());
    }
}
