package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.ALTER;
import static io.taffrail.kernel.access.Operation.CREATE;
import static io.taffrail.kernel.access.Operation.DELETE;
import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.DESCRIBE_CONFIGS;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.wire.KeyedLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Authorizes CreateTopics, CreatePartitions and DeleteTopics. */
public final class TopicAccessRules {

    private static final short DENIED = Errors.TOPIC_AUTHORIZATION_FAILED.code();
    private static final int FIRST_VERSION_WITH_IDS = 6;

    private TopicAccessRules() {}

    static AuthorizationResult create(AuthorizationContext context) {
        var request = context.request(CreateTopicsRequestData.class);
        AuthorizedParts<CreatableTopic> topics =
                AuthorizedParts.of(request.topics(), topic -> mayCreate(context, topic));
        if (topics != null) {
            topics.removeDeniedFrom(request.topics());
        }
        UnaryOperator<CreateTopicsResponseData> completed =
                response -> {
                    response.topics().forEach(topic -> hideSettings(context, topic));
                    if (topics != null) {
                        topics.rejected()
                                .forEach(topic -> response.topics().add(denied(context, topic)));
                    }
                    return response;
                };
        return topics == null
                ? AuthorizationResult.filtered(CreateTopicsResponseData.class, completed)
                : AuthorizationResult.amended(
                        topics.hasAllowed(),
                        CreateTopicsResponseData.class,
                        new CreateTopicsResponseData(),
                        completed);
    }

    /** Why a node must not create the topic on behalf of that caller, or empty. */
    public static Optional<String> creationDenial(Access access, CreatableTopic topic) {
        var context =
                new AuthorizationContext(
                        new CreateTopicsRequestData(),
                        ApiKeys.CREATE_TOPICS.latestVersion(),
                        access,
                        MetadataImage.EMPTY);
        return mayCreate(context, topic)
                ? Optional.empty()
                : Optional.of(denied(context, topic).errorMessage());
    }

    private static boolean mayCreate(AuthorizationContext context, CreatableTopic topic) {
        return (context.access().allowsOnCluster(CREATE)
                        || context.allowsTopic(CREATE, topic.name()))
                && !lacksSuperUser(context, topic);
    }

    /** Permission to create a topic does not imply permission to read its configuration. */
    private static void hideSettings(AuthorizationContext context, CreatableTopicResult topic) {
        boolean isVisible = context.allowsTopic(DESCRIBE_CONFIGS, topic.name());
        if (topic.errorCode() == Errors.NONE.code() && !isVisible) {
            topic.setTopicConfigErrorCode(DENIED)
                    .setNumPartitions(-1)
                    .setReplicationFactor((short) -1)
                    .setConfigs(List.of());
        }
    }

    private static CreatableTopicResult denied(AuthorizationContext context, CreatableTopic topic) {
        return new CreatableTopicResult()
                .setName(topic.name())
                .setErrorCode(DENIED)
                .setErrorMessage(
                        lacksSuperUser(context, topic)
                                ? MirrorConfigs.NEED_SUPER_USER
                                : context.denialMessage(CREATE, ResourceKind.TOPIC, topic.name()));
    }

    private static boolean lacksSuperUser(AuthorizationContext context, CreatableTopic topic) {
        return !context.access().isUnlimited()
                && topic.configs().stream()
                        .anyMatch(each -> MirrorConfigs.NAMES.contains(each.name()));
    }

    static AuthorizationResult delete(AuthorizationContext context) {
        if (context.access().allowsOnCluster(DELETE)) {
            return AuthorizationResult.ALLOWED;
        }
        var request = context.request(DeleteTopicsRequestData.class);
        return context.version() >= FIRST_VERSION_WITH_IDS
                ? deleteStates(context, request)
                : deleteNames(context, request);
    }

    private static AuthorizationResult deleteNames(
            AuthorizationContext context, DeleteTopicsRequestData request) {
        AuthorizedParts<String> names =
                AuthorizedParts.of(request.topicNames(), name -> mayRequestDeletion(context, name));
        if (names == null) {
            return AuthorizationResult.ALLOWED;
        }
        request.setTopicNames(names.allowed());
        List<DeletableTopicResult> denied =
                names.rejected().stream().map(name -> denied(name, Uuid.ZERO_UUID)).toList();
        return amended(names.hasAllowed(), denied);
    }

    private static AuthorizationResult deleteStates(
            AuthorizationContext context, DeleteTopicsRequestData request) {
        AuthorizedParts<DeleteTopicState> topics =
                AuthorizedParts.of(
                        request.topics(),
                        topic -> {
                            String name = context.nameOf(topic.name(), topic.topicId());
                            return name == null || mayRequestDeletion(context, name);
                        });
        if (topics == null) {
            return AuthorizationResult.ALLOWED;
        }
        request.setTopics(topics.allowed());
        List<DeletableTopicResult> denied =
                topics.rejected().stream()
                        .map(topic -> denied(context, topic, topics.rejected().size()))
                        .toList();
        return amended(topics.hasAllowed(), denied);
    }

    private static AuthorizationResult amended(
            boolean isAnythingLeft, List<DeletableTopicResult> denied) {
        return AuthorizationResult.amended(
                isAnythingLeft,
                DeleteTopicsResponseData.class,
                new DeleteTopicsResponseData(),
                response -> {
                    response.responses().addAll(denied);
                    return response;
                });
    }

    /** As in Kafka, a caller who may describe a topic learns that it does not exist. */
    private static boolean mayRequestDeletion(AuthorizationContext context, String name) {
        return context.allowsTopic(DELETE, name)
                || context.image().topic(name) == null && context.allowsTopic(DESCRIBE, name);
    }

    /**
     * The name of a topic that was requested by id is returned only to callers who may describe it.
     */
    private static DeletableTopicResult denied(
            AuthorizationContext context, DeleteTopicState topic, int listLength) {
        String name = context.nameOf(topic.name(), topic.topicId());
        boolean isKnown =
                topic.name() != null || name != null && context.allowsTopic(DESCRIBE, name);
        return denied(
                KeyedLists.nameInResponse(isKnown ? name : null, topic.topicId(), listLength),
                topic.topicId());
    }

    private static DeletableTopicResult denied(@Nullable String name, Uuid id) {
        return new DeletableTopicResult()
                .setName(name)
                .setTopicId(id)
                .setErrorCode(DENIED)
                .setErrorMessage(Errors.TOPIC_AUTHORIZATION_FAILED.message());
    }

    static AuthorizationResult createPartitions(AuthorizationContext context) {
        var request = context.request(CreatePartitionsRequestData.class);
        AuthorizedParts<CreatePartitionsTopic> topics =
                AuthorizedParts.of(
                        request.topics(), topic -> growthDenial(context, topic.name()) == null);
        if (topics == null) {
            return AuthorizationResult.ALLOWED;
        }
        List<CreatePartitionsTopicResult> denials =
                topics.rejected().stream()
                        .map(topic -> growthDenial(context, topic.name()))
                        .filter(Objects::nonNull)
                        .toList();
        topics.removeDeniedFrom(request.topics());
        return AuthorizationResult.amended(
                topics.hasAllowed(),
                CreatePartitionsResponseData.class,
                new CreatePartitionsResponseData(),
                response -> {
                    var all = new ArrayList<>(response.results());
                    all.addAll(denials);
                    return response.setResults(all);
                });
    }

    private static @Nullable CreatePartitionsTopicResult growthDenial(
            AuthorizationContext context, String topic) {
        var result = new CreatePartitionsTopicResult().setName(topic);
        if (!context.allowsTopic(ALTER, topic)) {
            return result.setErrorCode(DENIED)
                    .setErrorMessage(context.denialMessage(ALTER, ResourceKind.TOPIC, topic));
        }
        // The mirror, which is a super user, adds the partitions that the source has.
        return MirrorConfigs.isMirrored(context.image(), topic) && !context.access().isUnlimited()
                ? result.setErrorCode(Errors.POLICY_VIOLATION.code())
                        .setErrorMessage(MirrorConfigs.readOnly(topic).message())
                : null;
    }
}
