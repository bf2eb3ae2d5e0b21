package io.taffrail.gateway.link.api;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin.Done;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.link.TransactionDirectory;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.api.CoordinatorShards;
import io.taffrail.protocol.api.Listeners;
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

    private static final int LANE = -1;

    private final NodeRequests requests;
    private final Coordinators coordinators;
    private final WireOpenTransactions open;

    WireTransactionDirectory(NodeRequests requests) {
        this.requests = requests;
        this.coordinators = new Coordinators(requests);
        this.open = new WireOpenTransactions(requests);
    }

    @Override
    public CompletableFuture<Answer<List<Listed>>> list(Wanted wanted) {
        return coordinators.retrying(() -> listOnce(wanted));
    }

    private CompletableFuture<Answer<List<Listed>>> listOnce(Wanted wanted) {
        CompletableFuture<Answer<List<Listed>>> all =
                CompletableFuture.completedFuture(Answer.of(List.of()));
        if (!isAnyKnown()) {
            return all;
        }
        for (NodeImage gateway : requests.image().gateways()) {
            if (Listeners.kafkaEndpoint(gateway) != null) {
                all = all.thenCombine(list(gateway, wanted), WireTransactionDirectory::both);
            }
        }
        return all;
    }

    /** The transaction state topic is created for the first transactional id. */
    private boolean isAnyKnown() {
        return requests.image().topic(CoordinatedTopics.TRANSACTION_STATE) != null;
    }

    /** Fails if either part failed, because a partial list would look complete. */
    private static Answer<List<Listed>> both(Answer<List<Listed>> one, Answer<List<Listed>> other) {
        if (one instanceof Answer.Given<List<Listed>>(var first)
                && other instanceof Answer.Given<List<Listed>>(var second)) {
            List<Listed> joined = new ArrayList<>(first);
            joined.addAll(second);
            return Answer.of(joined);
        }
        return one instanceof Answer.Refused<List<Listed>> ? one : other;
    }

    private CompletableFuture<Answer<List<Listed>>> list(NodeImage gateway, Wanted wanted) {
        var request =
                new ListTransactionsRequestData()
                        .setStateFilters(wanted.states())
                        .setProducerIdFilters(wanted.producerIds())
                        .setDurationFilter(wanted.longerThanMs())
                        .setTransactionalIdPattern(wanted.idPattern());
        return coordinators.ask(
                gateway,
                request,
                ListTransactionsResponseData.class,
                response -> {
                    if (!response.unknownStateFilters().isEmpty()) {
                        return Answer.refused(
                                ErrorCode.INVALID_REQUEST,
                                "unknown state " + response.unknownStateFilters());
                    }
                    return Refusals.isError(response.errorCode())
                            ? Refusals.of(
                                    response.errorCode(),
                                    null,
                                    "transactions of gateway " + gateway.id())
                            : Answer.of(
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
    public CompletableFuture<Map<String, Answer<Description>>> describe(Collection<String> ids) {
        return coordinators.retrying(
                () -> describeOnce(ids),
                all -> all.values().stream().anyMatch(Coordinators::isTemporary));
    }

    private CompletableFuture<Map<String, Answer<Description>>> describeOnce(
            Collection<String> ids) {
        Map<String, Answer<Description>> answers = new LinkedHashMap<>();
        Map<NodeImage, List<String>> byGateway = new HashMap<>();
        for (String id : ids) {
            NodeImage gateway = coordinator(id);
            if (!isAnyKnown()) {
                answers.put(
                        id,
                        Answer.refused(
                                ErrorCode.TRANSACTIONAL_ID_NOT_FOUND,
                                "transactional id " + id + " does not exist"));
            } else if (gateway == null) {
                answers.put(id, Answer.refused(ErrorCode.COORDINATOR_NOT_AVAILABLE, silence(id)));
            } else {
                byGateway.computeIfAbsent(gateway, _ -> new ArrayList<>()).add(id);
            }
        }
        CompletableFuture<Map<String, Answer<Description>>> all =
                CompletableFuture.completedFuture(answers);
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
        PartitionImage shard = CoordinatorShards.shardOfTransaction(id, image);
        return shard == null ? null : image.node(shard.coordinator());
    }

    private static String silence(String id) {
        return "no coordinator is available for transactional id " + id;
    }

    private CompletableFuture<Map<String, Answer<Description>>> describe(
            NodeImage gateway, List<String> ids) {
        return coordinators
                .ask(
                        gateway,
                        new DescribeTransactionsRequestData().setTransactionalIds(ids),
                        DescribeTransactionsResponseData.class,
                        response -> Answer.of(response.transactionStates()))
                .thenApply(answer -> {
                    Map<String, Answer<Description>> described = new HashMap<>();
                    switch (answer) {
                        case Answer.Given<List<TransactionState>>(var states) ->
                                states.forEach(each ->
                                        described.put(each.transactionalId(), description(each)));
                        case Answer.Refused<List<TransactionState>>(var why) ->
                                ids.forEach(id -> described.put(id, Answer.refused(why)));
                    }
                    return described;
                });
    }

    private static Answer<Description> description(TransactionState state) {
        if (Refusals.isError(state.errorCode())) {
            return Refusals.of(
                    state.errorCode(), null, "transactional id " + state.transactionalId());
        }
        List<TopicPartition> partitions = new ArrayList<>();
        state.topics()
                .forEach(topic ->
                        topic.partitions()
                                .forEach(number ->
                                        partitions.add(new TopicPartition(topic.topic(), number))));
        return Answer.of(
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
    public CompletableFuture<Answer<Done>> abort(Description transaction) {
        return coordinators.retrying(() -> abortOnce(transaction));
    }

    private CompletableFuture<Answer<Done>> abortOnce(Description transaction) {
        String id = transaction.id();
        var target =
                new AbortTarget(
                        transaction.producerId(),
                        (short) transaction.producerEpoch(),
                        transaction.startMs());
        return coordinators.ask(
                coordinator(id),
                "transactional id " + id,
                LANE,
                target.in(
                        new InitProducerIdRequestData()
                                .setTransactionalId(id)
                                .setTransactionTimeoutMs(TIMEOUT_MS)),
                InitProducerIdResponseData.class,
                response ->
                        Refusals.isError(response.errorCode())
                                ? Refusals.of(
                                        response.errorCode(),
                                        null,
                                        "aborting the transaction of " + id)
                                : Answer.of(Done.DONE));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Answer<List<Open>>>> openIn(
            Collection<TopicPartition> partitions) {
        return open.in(partitions);
    }

    @Override
    public CompletableFuture<Answer<Done>> abort(TopicPartition partition, Open transaction) {
        return open.abort(partition, transaction);
    }
}
