package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.transaction.Transaction;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Describe;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.ApiKeys;

/** DescribeTransactions 0 (KIP-664): the latest transaction of each transactional id. */
final class DescribeTransactionsHandler implements ApiHandler {

    private final TransactionRequestRouter coordinator;

    DescribeTransactionsHandler(TransactionRequestRouter coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.DESCRIBE_TRANSACTIONS, 0, 0);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(DescribeTransactionsRequestData.class);
        List<CompletableFuture<TransactionState>> responses =
                request.transactionalIds().stream().map(this::describe).toList();
        CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
                .thenRun(() ->
                        exchange.respond(
                                new DescribeTransactionsResponseData()
                                        .setTransactionStates(
                                                responses.stream()
                                                        .map(CompletableFuture::join)
                                                        .toList())));
    }

    private CompletableFuture<TransactionState> describe(String transactionalId) {
        return coordinator
                .submit(new Describe(transactionalId))
                .thenApply(response ->
                        switch (response) {
                            case CallResult.Success<Transaction> given -> state(given.value());
                            case CallResult.Failure<Transaction> rejected ->
                                    new TransactionState()
                                            .setTransactionalId(transactionalId)
                                            .setErrorCode(
                                                    ErrorTable.code(rejected.rejected().reason()));
                        });
    }

    private static TransactionState state(Transaction transaction) {
        var state =
                new TransactionState()
                        .setTransactionalId(transaction.transactionalId())
                        .setTransactionState(transaction.status().wireName())
                        .setTransactionTimeoutMs(transaction.timeoutMs())
                        .setTransactionStartTimeMs(transaction.startMs())
                        .setProducerId(transaction.producerId())
                        .setProducerEpoch(transaction.producerEpoch());
        for (TopicPartition partition : transaction.partitions()) {
            TopicData topic = state.topics().find(partition.topic());
            if (topic == null) {
                topic = new TopicData().setTopic(partition.topic());
                state.topics().add(topic);
            }
            topic.partitions().add(partition.partition());
        }
        return state;
    }
}
