package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Add;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** AddOffsetsToTxn 0–4: adds a group's coordinator partition to the transaction. */
final class AddOffsetsToTxnHandler implements ApiHandler {

    private static final TransactionErrors ERRORS = new TransactionErrors(2, 4);

    private final TransactionRequestRouter coordinator;
    private final Supplier<MetadataImage> image;
    private final Function<String, CompletableFuture<Void>> createTopic;

    AddOffsetsToTxnHandler(
            TransactionRequestRouter coordinator,
            Supplier<MetadataImage> image,
            Function<String, CompletableFuture<Void>> createTopic) {
        this.coordinator = coordinator;
        this.image = image;
        this.createTopic = createTopic;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.ADD_OFFSETS_TO_TXN, 0, 4);
    }

    @Override
    public void handle(Exchange exchange) {
        add(exchange.request(AddOffsetsToTxnRequestData.class), exchange.version())
                .thenAccept(code ->
                        exchange.respond(new AddOffsetsToTxnResponseData().setErrorCode(code)));
    }

    /** Returns the error code. */
    CompletableFuture<Short> add(AddOffsetsToTxnRequestData request, short version) {
        PartitionImage ofGroup = CoordinatorPartitioner.partitionOf(request.groupId(), image.get());
        if (ofGroup == null) {
            // Producers look up the group's coordinator only after this request has succeeded.
            return createTopic
                    .apply(CoordinatedTopics.CONSUMER_OFFSETS)
                    .handle((_, _) -> Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
        }
        var coordinatorPartition =
                new TopicPartition(CoordinatedTopics.CONSUMER_OFFSETS, ofGroup.partition());
        var producer = new ProducerIdentity(request.producerId(), request.producerEpoch());
        return coordinator
                .submit(new Add(request.transactionalId(), producer, List.of(coordinatorPartition)))
                .thenApply(result ->
                        result.fold(
                                _ -> Errors.NONE.code(),
                                why -> ERRORS.code(why.reason(), version)));
    }
}
