package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Add;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Verified;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Verify;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.protocol.api.TransactionPartitions;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResultCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * AddPartitionsToTxn 0–5. Clients send versions up to 3. Brokers and group coordinators send 4 and
 * later, which cover several transactions and can verify partitions without adding them (KIP-890).
 */
final class AddPartitionsToTxnHandler implements ApiHandler {

    private static final TransactionErrors ERRORS = new TransactionErrors(2, 5);
    private static final int INTER_NODE_FROM = 4;

    private final TransactionRequestRouter coordinator;
    private final Supplier<MetadataImage> image;

    AddPartitionsToTxnHandler(TransactionRequestRouter coordinator, Supplier<MetadataImage> image) {
        this.coordinator = coordinator;
        this.image = image;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.ADD_PARTITIONS_TO_TXN, 0, 5);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(AddPartitionsToTxnRequestData.class);
        var response = new AddPartitionsToTxnResponseData();
        if (exchange.version() < INTER_NODE_FROM) {
            add(
                            request.v3AndBelowTransactionalId(),
                            new ProducerIdentity(
                                    request.v3AndBelowProducerId(),
                                    request.v3AndBelowProducerEpoch()),
                            request.v3AndBelowTopics(),
                            exchange.version())
                    .thenAccept(results ->
                            exchange.respond(response.setResultsByTopicV3AndBelow(results)));
            return;
        }
        List<AddPartitionsToTxnTransaction> requested = new ArrayList<>(request.transactions());
        var responses = requested.stream().map(each -> process(each, exchange.version())).toList();
        CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> {
                    for (int i = 0; i < requested.size(); i++) {
                        response.resultsByTransaction()
                                .add(
                                        responses
                                                .get(i)
                                                .join()
                                                .setTransactionalId(
                                                        requested.get(i).transactionalId()));
                    }
                    exchange.respond(response);
                });
    }

    private CompletableFuture<AddPartitionsToTxnResult> process(
            AddPartitionsToTxnTransaction requested, short version) {
        var producer = new ProducerIdentity(requested.producerId(), requested.producerEpoch());
        return requested.verifyOnly()
                ? verify(requested.transactionalId(), producer, requested.topics(), version)
                : add(requested.transactionalId(), producer, requested.topics(), version)
                        .thenApply(new AddPartitionsToTxnResult()::setTopicResults);
    }

    /** All or none: as in Kafka, if one partition is rejected, no other is added. */
    CompletableFuture<AddPartitionsToTxnTopicResultCollection> add(
            String transactionalId,
            ProducerIdentity producer,
            AddPartitionsToTxnTopicCollection topics,
            short version) {
        List<TopicPartition> partitions = partitions(topics);
        MetadataImage now = image.get();
        if (partitions.stream()
                .anyMatch(each -> error(each, now) != Errors.OPERATION_NOT_ATTEMPTED)) {
            return CompletableFuture.completedFuture(
                    results(topics, each -> error(each, now).code()));
        }
        return coordinator
                .submit(new Add(transactionalId, producer, partitions))
                .thenApply(response -> {
                    short code = code(response, version);
                    return results(topics, _ -> code);
                });
    }

    /** The partition's error in a rejected request: OPERATION_NOT_ATTEMPTED if it is valid. */
    private static Errors error(TopicPartition partition, MetadataImage image) {
        // Brokers reject markers for these topics, so the transaction could never end.
        if (partition.topic().equals(CoordinatedTopics.TRANSACTION_STATE)
                || partition.topic().equals(QueueStateTopic.NAME)) {
            return Errors.INVALID_TOPIC_EXCEPTION;
        }
        return image.partition(partition.topic(), partition.partition()) == null
                ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                : Errors.OPERATION_NOT_ATTEMPTED;
    }

    private CompletableFuture<AddPartitionsToTxnResult> verify(
            String transactionalId,
            ProducerIdentity producer,
            AddPartitionsToTxnTopicCollection topics,
            short version) {
        return coordinator
                .submit(new Verify(transactionalId, producer, partitions(topics)))
                .thenApply(response -> {
                    short code = code(response, version);
                    short absent = ERRORS.code(ErrorCode.TRANSACTION_ABORTABLE, version);
                    var result = new AddPartitionsToTxnResult();
                    if (!(response instanceof CallResult.Success<Verified>(Verified verified))) {
                        return result.setTopicResults(results(topics, _ -> code));
                    }
                    TransactionPartitions.setStart(result, verified.startMs());
                    return result.setTopicResults(
                            results(
                                    topics,
                                    each ->
                                            verified.partitions().contains(each)
                                                    ? Errors.NONE.code()
                                                    : absent));
                });
    }

    private static short code(CallResult<?> response, short version) {
        return response instanceof CallResult.Failure<?> rejected
                ? ERRORS.code(rejected.rejected().reason(), version)
                : Errors.NONE.code();
    }

    private static List<TopicPartition> partitions(AddPartitionsToTxnTopicCollection topics) {
        List<TopicPartition> all = new ArrayList<>();
        for (AddPartitionsToTxnTopic topic : topics) {
            topic.partitions().forEach(each -> all.add(new TopicPartition(topic.name(), each)));
        }
        return all;
    }

    private static AddPartitionsToTxnTopicResultCollection results(
            AddPartitionsToTxnTopicCollection topics, Function<TopicPartition, Short> code) {
        var results = new AddPartitionsToTxnTopicResultCollection();
        for (AddPartitionsToTxnTopic topic : topics) {
            var result = new AddPartitionsToTxnTopicResult().setName(topic.name());
            for (int each : topic.partitions()) {
                result.resultsByPartition()
                        .add(
                                new AddPartitionsToTxnPartitionResult()
                                        .setPartitionIndex(each)
                                        .setPartitionErrorCode(
                                                code.apply(
                                                        new TopicPartition(topic.name(), each))));
            }
            results.add(result);
        }
        return results;
    }
}
