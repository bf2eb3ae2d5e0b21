package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.TransactionDirectory;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.wire.AbortTarget;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.jspecify.annotations.Nullable;

/**
 * Sends ListTransactions to every gateway, DescribeTransactions to the coordinators, and
 * InitProducerId to abort, as Kafka's own tools do. {@link WireOpenTransactions} queries the
 * partition leaders.
 */
final class WireTransactionDirectory implements TransactionDirectory {

    /** Applies to the transactional id until its next producer sets another timeout. */
    private static final int TIMEOUT_MS = 60_000;

    private final NodeRequests requests;
    private final CoordinatorCalls coordinators;
    private final WireOpenTransactions open;

    WireTransactionDirectory(NodeRequests requests) {
        this.requests = requests;
        this.coordinators = new CoordinatorCalls(requests);
        this.open = new WireOpenTransactions(requests);
    }

    @Override
    public CompletableFuture<CallResult<List<Listed>>> list(Filter filter) {
        return coordinators.retrying(() -> listOnce(filter));
    }

    private CompletableFuture<CallResult<List<Listed>>> listOnce(Filter filter) {
        CompletableFuture<CallResult<List<Listed>>> all =
                CompletableFuture.completedFuture(CallResult.of(List.of()));
        if (!hasStateTopic()) {
            return all;
        }
        for (NodeImage gateway : requests.image().gateways()) {
            if (Listeners.kafkaEndpoint(gateway) != null) {
                all = all.thenCombine(list(gateway, filter), WireTransactionDirectory::both);
            }
        }
        return all;
    }

    /** The transaction state topic is created for the first transactional id. */
    private boolean hasStateTopic() {
        return requests.image().topic(CoordinatedTopics.TRANSACTION_STATE) != null;
    }

    /** Fails if either part failed, because a partial list would look complete. */
    private static CallResult<List<Listed>> both(
            CallResult<List<Listed>> one, CallResult<List<Listed>> other) {
        if (one instanceof CallResult.Success<List<Listed>>(var first)
                && other instanceof CallResult.Success<List<Listed>>(var second)) {
            List<Listed> joined = new ArrayList<>(first);
            joined.addAll(second);
            return CallResult.of(joined);
        }
        return one instanceof CallResult.Failure<List<Listed>> ? one : other;
    }

    private CompletableFuture<CallResult<List<Listed>>> list(NodeImage gateway, Filter filter) {
        var request =
                new ListTransactionsRequestData()
                        .setStateFilters(filter.states())
                        .setProducerIdFilters(filter.producerIds())
                        .setDurationFilter(filter.longerThanMs())
                        .setTransactionalIdPattern(filter.idPattern());
        return coordinators.send(
                gateway,
                request,
                ListTransactionsResponseData.class,
                response -> {
                    if (!response.unknownStateFilters().isEmpty()) {
                        return CallResult.failure(
                                ErrorCode.INVALID_REQUEST,
                                "unknown state " + response.unknownStateFilters());
                    }
                    return CallErrors.isError(response.errorCode())
                            ? CallErrors.of(
                                    response.errorCode(),
                                    null,
                                    "transactions of gateway " + gateway.id())
                            : CallResult.of(
                                    response.transactionStates().stream()
                                            .map(each ->
                                                    new Listed(
                                                            each.transactionalId(),
                                                            each.producerId(),
                                                            each.transactionState()))
                                            .toList());
                });
    }

    @Override
    public CompletableFuture<Map<String, CallResult<Description>>> describe(
            Collection<String> ids) {
        return coordinators.retrying(
                () -> describeOnce(ids),
                all -> all.values().stream().anyMatch(CoordinatorCalls::isTemporary));
    }

    private CompletableFuture<Map<String, CallResult<Description>>> describeOnce(
            Collection<String> ids) {
        Map<String, CallResult<Description>> responses = new LinkedHashMap<>();
        Map<NodeImage, List<String>> byGateway = new HashMap<>();
        for (String id : ids) {
            NodeImage gateway = coordinator(id);
            if (!hasStateTopic()) {
                responses.put(
                        id,
                        CallResult.failure(
                                ErrorCode.TRANSACTIONAL_ID_NOT_FOUND,
                                "transactional id " + id + " does not exist"));
            } else if (gateway == null) {
                responses.put(
                        id,
                        CallResult.failure(
                                ErrorCode.COORDINATOR_NOT_AVAILABLE, noCoordinatorMessage(id)));
            } else {
                byGateway.computeIfAbsent(gateway, _ -> new ArrayList<>()).add(id);
            }
        }
        CompletableFuture<Map<String, CallResult<Description>>> all =
                CompletableFuture.completedFuture(responses);
        for (var each : byGateway.entrySet()) {
            all =
                    all.thenCombine(
                            describe(each.getKey(), each.getValue()),
                            (known, more) -> {
                                known.putAll(more);
                                return known;
                            });
        }
        return all;
    }

    private @Nullable NodeImage coordinator(String id) {
        MetadataImage image = requests.image();
        PartitionImage coordinatorPartition =
                CoordinatorPartitioner.partitionOfTransaction(id, image);
        return coordinatorPartition == null ? null : image.node(coordinatorPartition.coordinator());
    }

    private static String noCoordinatorMessage(String id) {
        return "no coordinator is available for transactional id " + id;
    }

    private CompletableFuture<Map<String, CallResult<Description>>> describe(
            NodeImage gateway, List<String> ids) {
        return coordinators
                .send(
                        gateway,
                        new DescribeTransactionsRequestData().setTransactionalIds(ids),
                        DescribeTransactionsResponseData.class,
                        response -> CallResult.of(response.transactionStates()))
                .thenApply(result -> {
                    Map<String, CallResult<Description>> described = new HashMap<>();
                    switch (result) {
                        case CallResult.Success<List<TransactionState>>(var states) ->
                                states.forEach(each ->
                                        described.put(each.transactionalId(), description(each)));
                        case CallResult.Failure<List<TransactionState>>(var why) ->
                                ids.forEach(id -> described.put(id, CallResult.failure(why)));
                    }
                    return described;
                });
    }

    private static CallResult<Description> description(TransactionState state) {
        if (CallErrors.isError(state.errorCode())) {
            return CallErrors.of(
                    state.errorCode(), null, "transactional id " + state.transactionalId());
        }
        List<TopicPartition> partitions = new ArrayList<>();
        state.topics()
                .forEach(topic ->
                        topic.partitions()
                                .forEach(number ->
                                        partitions.add(new TopicPartition(topic.topic(), number))));
        return CallResult.of(
                new Description(
                        state.transactionalId(),
                        state.transactionState(),
                        state.producerId(),
                        state.producerEpoch(),
                        state.transactionTimeoutMs(),
                        state.transactionStartTimeMs(),
                        partitions));
    }

    @Override
    public CompletableFuture<CallResult<Done>> abort(Description transaction) {
        return coordinators.retrying(() -> abortOnce(transaction));
    }

    private CompletableFuture<CallResult<Done>> abortOnce(Description transaction) {
        String id = transaction.id();
        var target =
                new AbortTarget(
                        transaction.producerId(),
                        (short) transaction.producerEpoch(),
                        transaction.startMs());
        return coordinators.send(
                coordinators.ofTransaction(id),
                "transactional id " + id,
                LanePurpose.TRANSACTION.laneOf(id.hashCode()),
                target.in(
                        new InitProducerIdRequestData()
                                .setTransactionalId(id)
                                .setTransactionTimeoutMs(TIMEOUT_MS)),
                InitProducerIdResponseData.class,
                response ->
                        CallErrors.isError(response.errorCode())
                                ? CallErrors.of(
                                        response.errorCode(),
                                        null,
                                        "aborting the transaction of " + id)
                                : CallResult.of(Done.DONE));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, CallResult<List<Open>>>> openIn(
            Collection<TopicPartition> partitions) {
        return open.in(partitions);
    }

    @Override
    public CompletableFuture<CallResult<Done>> abort(TopicPartition partition, Open transaction) {
        return open.abort(partition, transaction);
    }
}
