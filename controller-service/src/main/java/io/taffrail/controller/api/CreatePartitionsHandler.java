package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.CreatePartitions;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;

/** CreatePartitions 0–3 (KIP-195). Each topic is decided independently. */
final class CreatePartitionsHandler implements ApiHandler {

    /** The first version in which clients understand the quota error (KIP-599). */
    private static final int FIRST_VERSION_WITH_QUOTA_ERRORS = 3;

    private final Mutations mutations;

    CreatePartitionsHandler(Mutations mutations) {
        this.mutations = mutations;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.CREATE_PARTITIONS, 0, 3);
    }

    private record Proposal(String topic, CompletableFuture<CommandReply> reply) {}

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(CreatePartitionsRequestData.class);
        Mutations.OfRequest requestMutations =
                mutations.of(exchange, FIRST_VERSION_WITH_QUOTA_ERRORS);
        List<Proposal> proposals =
                request.topics().stream()
                        .map(topic ->
                                new Proposal(
                                        topic.name(), create(topic, request, requestMutations)))
                        .toList();
        Proposer.whenAll(
                proposals.stream().map(Proposal::reply).toList(),
                () ->
                        exchange.respond(
                                response(proposals)
                                        .setThrottleTimeMs(requestMutations.throttleMs())));
    }

    private CompletableFuture<CommandReply> create(
            CreatePartitionsTopic topic,
            CreatePartitionsRequestData request,
            Mutations.OfRequest requestMutations) {
        if (topic.assignments() != null && topic.assignments().isEmpty()) {
            return CompletableFuture.completedFuture(
                    Rejected.because(
                            ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                            "the assignment of topic %s is empty: list the brokers of each new partition, or omit the"
                                    + " assignment",
                            topic.name()));
        }
        List<List<Integer>> assignment =
                topic.assignments() == null
                        ? List.of()
                        : topic.assignments().stream()
                                .map(CreatePartitionsAssignment::brokerIds)
                                .toList();
        return requestMutations.submit(
                new CreatePartitions(topic.name(), topic.count(), assignment),
                request.timeoutMs(),
                request.validateOnly());
    }

    private static CreatePartitionsResponseData response(List<Proposal> proposals) {
        var response = new CreatePartitionsResponseData();
        for (Proposal proposal : proposals) {
            ResponseError verdict = ResponseError.of(proposal.reply().join());
            response.results()
                    .add(
                            new CreatePartitionsTopicResult()
                                    .setName(proposal.topic())
                                    .setErrorCode(verdict.code())
                                    .setErrorMessage(verdict.message()));
        }
        return response;
    }
}
