package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.CLUSTER_ACTION;
import static io.taffrail.kernel.access.Operation.DESCRIBE;

import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.KeyedLists;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * Authorizes requests for topic metadata and coordinators. A topic that the caller may not describe
 * is omitted from a listing of all topics, and denied if requested by name, whether or not it
 * exists.
 */
final class MetadataRules {

    private static final short DENIED = Errors.TOPIC_AUTHORIZATION_FAILED.code();
    private static final int FIRST_BATCHED_VERSION = 4;
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;
    private static final byte SHARE = 2;

    private MetadataRules() {}

    static AuthorizationResult metadata(AuthorizationContext context) {
        var request = context.request(MetadataRequestData.class);
        // An empty list means all topics in version 0; later versions use null.
        boolean isAllTopics =
                request.topics() == null || context.version() == 0 && request.topics().isEmpty();
        if (isAllTopics) {
            return AuthorizationResult.filtered(
                    MetadataResponseData.class,
                    response -> {
                        response.topics()
                                .removeIf(topic -> !context.allowsTopic(DESCRIBE, topic.name()));
                        return response;
                    });
        }
        AuthorizedParts<MetadataRequestTopic> topics =
                AuthorizedParts.of(
                        request.topics(),
                        topic -> context.allowsTopic(DESCRIBE, topic.name(), topic.topicId()));
        if (topics == null) {
            return AuthorizationResult.ALLOWED;
        }
        request.setTopics(topics.allowed());
        return AuthorizationResult.amended(
                MetadataResponseData.class,
                response -> {
                    if (!topics.hasAllowed()) {
                        // In version 0, the emptied request has returned all topics.
                        response.topics().clear();
                    }
                    topics.rejected()
                            .forEach(topic ->
                                    response.topics().add(denied(topic, topics.rejected().size())));
                    return response;
                });
    }

    private static MetadataResponseTopic denied(MetadataRequestTopic topic, int listLength) {
        boolean isById = !topic.topicId().equals(Uuid.ZERO_UUID);
        return new MetadataResponseTopic()
                .setName(
                        isById
                                ? KeyedLists.nameInResponse(null, topic.topicId(), listLength)
                                : topic.name())
                .setTopicId(topic.topicId())
                .setErrorCode(DENIED);
    }

    static AuthorizationResult describeTopicPartitions(AuthorizationContext context) {
        var request = context.request(DescribeTopicPartitionsRequestData.class);
        if (request.topics().isEmpty()) {
            // Request the visible topics by name, so that a page's cursor cannot reveal a hidden
            // topic.
            List<TopicRequest> visible =
                    context.image().topics().stream()
                            .map(TopicImage::name)
                            .filter(name -> context.allowsTopic(DESCRIBE, name))
                            .map(name -> new TopicRequest().setName(name))
                            .toList();
            request.setTopics(visible);
            return visible.isEmpty()
                    ? new AuthorizationResult.Rejected(new DescribeTopicPartitionsResponseData())
                    : AuthorizationResult.ALLOWED;
        }
        AuthorizedParts<TopicRequest> topics =
                AuthorizedParts.of(
                        request.topics(), topic -> context.allowsTopic(DESCRIBE, topic.name()));
        if (topics == null) {
            return AuthorizationResult.ALLOWED;
        }
        String firstTopic = request.cursor() == null ? "" : request.cursor().topicName();
        request.setTopics(topics.allowed());
        return AuthorizationResult.amended(
                topics.hasAllowed(),
                DescribeTopicPartitionsResponseData.class,
                new DescribeTopicPartitionsResponseData(),
                response -> {
                    topics.rejected().stream()
                            .map(TopicRequest::name)
                            .filter(name -> name.compareTo(firstTopic) >= 0)
                            .forEach(name ->
                                    response.topics()
                                            .add(
                                                    new DescribeTopicPartitionsResponseTopic()
                                                            .setName(name)
                                                            .setErrorCode(DENIED)));
                    return response;
                });
    }

    static AuthorizationResult findCoordinator(AuthorizationContext context) {
        var request = context.request(FindCoordinatorRequestData.class);
        byte kind = request.keyType();
        if (kind == SHARE) {
            return context.access().allowsOnCluster(CLUSTER_ACTION)
                    ? AuthorizationResult.ALLOWED
                    : context.reject(Errors.CLUSTER_AUTHORIZATION_FAILED);
        }
        if (context.version() < FIRST_BATCHED_VERSION) {
            return mayFind(context, kind, request.key())
                    ? AuthorizationResult.ALLOWED
                    : context.reject(denialOf(kind));
        }
        AuthorizedParts<String> keys =
                AuthorizedParts.of(request.coordinatorKeys(), key -> mayFind(context, kind, key));
        if (keys == null) {
            return AuthorizationResult.ALLOWED;
        }
        request.setCoordinatorKeys(keys.allowed());
        return AuthorizationResult.amended(
                keys.hasAllowed(),
                FindCoordinatorResponseData.class,
                new FindCoordinatorResponseData(),
                response -> {
                    var all = new ArrayList<>(response.coordinators());
                    keys.rejected().forEach(key -> all.add(denied(kind, key)));
                    return response.setCoordinators(all);
                });
    }

    private static boolean mayFind(AuthorizationContext context, byte kind, String key) {
        return switch (kind) {
            case GROUP -> context.allows(DESCRIBE, ResourceKind.GROUP, key);
            case TRANSACTION -> context.allows(DESCRIBE, ResourceKind.TRANSACTIONAL_ID, key);
            // The handler rejects unknown key types.
            default -> true;
        };
    }

    private static Errors denialOf(byte kind) {
        return kind == GROUP
                ? Errors.GROUP_AUTHORIZATION_FAILED
                : Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
    }

    private static Coordinator denied(byte kind, String key) {
        return new Coordinator()
                .setKey(key)
                .setErrorCode(denialOf(kind).code())
                .setErrorMessage(denialOf(kind).message())
                .setNodeId(-1)
                .setHost("")
                .setPort(-1);
    }
}
