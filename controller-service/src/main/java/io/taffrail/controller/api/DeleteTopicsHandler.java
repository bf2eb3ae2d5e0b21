package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.KeyedLists;
import io.taffrail.protocol.wire.ValidateOnly;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * DeleteTopics 1–6 (KIP-4; KIP-516: by id from version 6). A name is resolved to an id before the
 * command is logged, so that a retry cannot delete a topic that was recreated.
 */
final class DeleteTopicsHandler implements ApiHandler {

    private static final short FIRST_WITH_IDS = 6;

    /** The first version whose clients understand the quota error (KIP-599). */
    private static final int QUOTA_ERRORS_FROM = 5;

    private final Proposer proposer;
    private final Mutations mutations;
    private final Map<String, String> defaults;

    DeleteTopicsHandler(Proposer proposer, Mutations mutations, Map<String, String> defaults) {
        this.proposer = proposer;
        this.mutations = mutations;
        this.defaults = defaults;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.DELETE_TOPICS, 1, 6);
    }

    private record Target(@Nullable String name, @Nullable UUID id) {}

    private record Deletion(Target target, CompletableFuture<CommandReply> reply) {}

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(DeleteTopicsRequestData.class);
        MetadataImage image = proposer.image();
        Mutations.OfRequest requestMutations = mutations.of(exchange, QUOTA_ERRORS_FROM);
        var deletions = new ArrayList<Deletion>();
        Set<UUID> deleted = new HashSet<>();
        for (DeleteTopicState topic : topics(request, exchange.version())) {
            deletions.add(delete(image, topic, deleted, request, requestMutations));
        }
        Proposer.whenAll(
                deletions.stream().map(Deletion::reply).toList(),
                () ->
                        exchange.respond(
                                response(deletions)
                                        .setThrottleTimeMs(requestMutations.throttleMs())));
    }

    private static List<DeleteTopicState> topics(DeleteTopicsRequestData request, short version) {
        return version >= FIRST_WITH_IDS
                ? request.topics()
                : request.topicNames().stream()
                        .map(name -> new DeleteTopicState().setName(name))
                        .toList();
    }

    private Deletion delete(
            MetadataImage image,
            DeleteTopicState state,
            Set<UUID> deleted,
            DeleteTopicsRequestData request,
            Mutations.OfRequest requestMutations) {
        boolean hasId = !state.topicId().equals(Uuid.ZERO_UUID);
        UUID requestedId = hasId ? KafkaUuids.kernel(state.topicId()) : null;
        if (hasId == (state.name() != null)) {
            return rejected(
                    new Target(state.name(), requestedId),
                    ErrorCode.INVALID_REQUEST,
                    "specify either the name or the id of the topic to delete, not both");
        }
        TopicImage topic =
                requestedId == null ? image.topic(state.name()) : image.topic(requestedId);
        if (topic == null && proposer.isLeader()) {
            return rejected(
                    new Target(state.name(), requestedId),
                    hasId ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "topic %s does not exist".formatted(hasId ? requestedId : state.name()));
        }
        if (topic == null) {
            return rejected(
                    new Target(state.name(), requestedId),
                    ErrorCode.NOT_CONTROLLER,
                    "this is not the active controller: send the request to the active controller");
        }
        var target = new Target(topic.name(), topic.id());
        boolean mayDelete =
                new EffectiveConfigs(image, -1, defaults)
                        .brokerBoolean(BrokerConfigs.DELETE_TOPIC_ENABLE);
        if (!mayDelete) {
            return rejected(
                    target,
                    ErrorCode.TOPIC_DELETION_DISABLED,
                    "delete.topic.enable is false: set it to true to delete topic " + topic.name());
        }
        if (!deleted.add(topic.id())) {
            return rejected(
                    target, ErrorCode.INVALID_REQUEST, topic.name() + " is listed more than once");
        }
        return new Deletion(
                target,
                requestMutations.submit(
                        new DeleteTopic(topic.id()),
                        request.timeoutMs(),
                        ValidateOnly.isIn(request)));
    }

    private static Deletion rejected(Target target, ErrorCode reason, String message) {
        return new Deletion(
                target, CompletableFuture.completedFuture(Rejected.because(reason, "%s", message)));
    }

    private static DeleteTopicsResponseData response(List<Deletion> deletions) {
        var response = new DeleteTopicsResponseData();
        for (Deletion one : deletions) {
            ResponseError error = ResponseError.of(one.reply().join());
            var result =
                    new DeletableTopicResult()
                            .setName(one.target().name())
                            .setErrorCode(error.code())
                            .setErrorMessage(error.message());
            if (one.target().id() != null) {
                result.setTopicId(KafkaUuids.wire(one.target().id()));
                result.setName(
                        KeyedLists.nameInResponse(
                                result.name(), result.topicId(), deletions.size()));
            }
            response.responses().add(result);
        }
        return response;
    }
}
