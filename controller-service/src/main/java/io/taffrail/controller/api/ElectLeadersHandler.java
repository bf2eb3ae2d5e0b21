package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.PartitionOutcome;
import io.taffrail.controller.command.CommandReply.PartitionOutcomes;
import io.taffrail.controller.command.ControllerCommand.ElectLeaders;
import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ValidateOnly;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * ElectLeaders 0–2 (KIP-183, KIP-460): elects leaders for the named partitions, or for all. Version
 * 0 supports only preferred elections, and has no top-level error code.
 */
final class ElectLeadersHandler implements ApiHandler {

    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;

    private final Proposer proposer;

    ElectLeadersHandler(Proposer proposer) {
        this.proposer = proposer;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.ELECT_LEADERS, 0, 2);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ElectLeadersRequestData.class);
        List<PartitionName> partitions = partitions(request);
        boolean isKnown = request.electionType() == PREFERRED || request.electionType() == UNCLEAN;
        if (!isKnown) {
            exchange.respond(
                    failed(
                            ResponseError.of(
                                    ErrorCode.INVALID_REQUEST,
                                    "invalid election type %d: use 0 (preferred) or 1 (unclean)"
                                            .formatted(request.electionType())),
                            partitions,
                            exchange.version()));
            return;
        }
        proposer.submit(
                        new ElectLeaders(request.electionType() == UNCLEAN, partitions),
                        Proposer.principal(exchange),
                        request.timeoutMs(),
                        ValidateOnly.isIn(request))
                .thenAccept(
                        reply -> exchange.respond(response(reply, partitions, exchange.version())));
    }

    private static @Nullable List<PartitionName> partitions(ElectLeadersRequestData request) {
        return request.topicPartitions() == null
                ? null
                : request.topicPartitions().stream()
                        .flatMap(topic ->
                                topic.partitions().stream()
                                        .map(id -> new PartitionName(topic.topic(), id)))
                        .toList();
    }

    private static ElectLeadersResponseData response(
            CommandReply reply, @Nullable List<PartitionName> requested, short version) {
        if (!(reply instanceof PartitionOutcomes outcomes)) {
            return failed(ResponseError.of(reply), requested, version);
        }
        var response = new ElectLeadersResponseData();
        Map<String, ReplicaElectionResult> topics = new LinkedHashMap<>();
        for (PartitionOutcome outcome : outcomes.outcomes()) {
            ResponseError error =
                    outcome.rejection() == null
                            ? ResponseError.NONE
                            : ResponseError.of(outcome.rejection());
            add(topics, outcome.partition(), error);
        }
        return response.setReplicaElectionResults(List.copyOf(topics.values()));
    }

    /** Sets the error on each partition too, because version 0 has no top-level error code. */
    private static ElectLeadersResponseData failed(
            ResponseError error, @Nullable List<PartitionName> requested, short version) {
        Map<String, ReplicaElectionResult> topics = new LinkedHashMap<>();
        if (requested != null) {
            requested.forEach(partition -> add(topics, partition, error));
        }
        var response =
                new ElectLeadersResponseData()
                        .setReplicaElectionResults(List.copyOf(topics.values()));
        return version == 0 ? response : response.setErrorCode(error.code());
    }

    private static void add(
            Map<String, ReplicaElectionResult> topics,
            PartitionName partition,
            ResponseError error) {
        topics.computeIfAbsent(
                        partition.topic(), name -> new ReplicaElectionResult().setTopic(name))
                .partitionResult()
                .add(
                        new PartitionResult()
                                .setPartitionId(partition.partition())
                                .setErrorCode(error.code())
                                .setErrorMessage(error.message()));
    }
}
