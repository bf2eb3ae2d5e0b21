package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Refused;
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
    private static final int QUOTA_ERRORS_FROM = 3;

    private final Mutations mutations;

    CreatePartitionsHandler(Mutations mutations) {
        this.mutations = mutations;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.CREATE_PARTITIONS, 0, 3);
    }

    private record Asked(String topic, CompletableFuture<CommandReply> reply) {}

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(CreatePartitionsRequestData.class);
        Mutations.OfRequest asking = mutations.of(exchange, QUOTA_ERRORS_FROM);
        List<Asked> asked =
                request.topics().stream()
                        .map(topic -> new Asked(topic.name(), create(topic, request, asking)))
                        .toList();
        Proposer.whenAll(
                asked.stream().map(Asked::reply).toList(),
                () -> exchange.respond(response(asked).setThrottleTimeMs(asking.waitMs())));
    }

    private CompletableFuture<CommandReply> create(
            CreatePartitionsTopic topic,
            CreatePartitionsRequestData request,
            Mutations.OfRequest asking) {
        if (topic.assignments() != null && topic.assignments().isEmpty()) {
            return CompletableFuture.completedFuture(
                    Refused.because(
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
        return asking.ask(
                new CreatePartitions(topic.name(), topic.count(), assignment),
                request.timeoutMs(),
                request.validateOnly());
    }

    private static CreatePartitionsResponseData response(List<Asked> asked) {
        var response = new CreatePartitionsResponseData();
        for (Asked one : asked) {
            Verdict verdict = Verdict.of(one.reply().join());
            response.results()
                    .add(
                            new CreatePartitionsTopicResult()
                                    .setName(one.topic())
                                    .setErrorCode(verdict.code())
                                    .setErrorMessage(verdict.message()));
        }
        return response;
    }
}
