package io.taffrail.broker.api;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.storage.producer.ActiveProducer;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeProducers 0 (KIP-664): the active producers in a leader's log, and the start offsets of
 * their open transactions.
 */
final class DescribeProducersHandler implements ApiHandler {

    private static final ApiRange RANGE = ApiRange.of(ApiKeys.DESCRIBE_PRODUCERS, 0, 0);

    private final Partitions partitions;

    DescribeProducersHandler(Partitions partitions) {
        this.partitions = partitions;
    }

    @Override
    public ApiRange range() {
        return RANGE;
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(DescribeProducersRequestData.class);
        var response = new DescribeProducersResponseData();
        List<CompletableFuture<?>> results = new ArrayList<>();
        for (TopicRequest topic : request.topics()) {
            var topicResponse = new TopicResponse().setName(topic.name());
            response.topics().add(topicResponse);
            for (int index : topic.partitionIndexes()) {
                var partitionResponse = new PartitionResponse().setPartitionIndex(index);
                topicResponse.partitions().add(partitionResponse);
                results.add(describe(partitionResponse, topic.name(), index));
            }
        }
        CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .whenComplete((done, failure) -> exchange.respond(response));
    }

    private CompletableFuture<?> describe(
            PartitionResponse partitionResponse, String topic, int index) {
        Partition partition = partitions.find(topic, index);
        if (partition == null) {
            partitionResponse.setErrorCode(ErrorTable.code(partitions.notFoundError(topic, index)));
            return CompletableFuture.completedFuture(null);
        }
        return partition
                .activeProducers()
                .handle((producers, failure) -> {
                    PartitionView view = partition.view();
                    if (failure != null || (view != null && !view.log().areProducersKnown())) {
                        partitionResponse.setErrorCode(Errors.KAFKA_STORAGE_ERROR.code());
                    } else if (view == null || !view.isLeader()) {
                        partitionResponse.setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code());
                    } else {
                        producers.forEach(producer ->
                                partitionResponse.activeProducers().add(state(producer)));
                    }
                    return null;
                });
    }

    private static ProducerState state(ActiveProducer producer) {
        return new ProducerState()
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.epoch())
                .setLastSequence(producer.lastSequence())
                .setLastTimestamp(producer.lastTimestamp())
                .setCoordinatorEpoch(producer.coordinatorEpoch())
                .setCurrentTxnStartOffset(producer.txnFirstOffset());
    }
}
