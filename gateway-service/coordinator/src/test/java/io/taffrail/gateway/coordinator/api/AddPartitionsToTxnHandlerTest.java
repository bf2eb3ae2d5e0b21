package io.taffrail.gateway.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.QueueStateTopic;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddPartitionsToTxnHandlerTest {
    private static final TransactionRequestRouter UNUSED =
            new TransactionRequestRouter() {
                @Override
                public <R> CompletableFuture<CallResult<R>> submit(TransactionRequest<R> request) {
                    throw new AssertionError("the coordinator received " + request);
                }

                @Override
                public <R> CompletableFuture<List<CallResult<R>>> submitToAll(
                        TransactionRequest<R> request) {
                    throw new AssertionError("the coordinator received " + request);
                }
            };

    @ParameterizedTest
    @ValueSource(strings = {CoordinatedTopics.TRANSACTION_STATE, QueueStateTopic.NAME})
    void aStateTopicIsRejectedAndNoOtherPartitionIsAdded(String stateTopic) {
        try (var cluster = new MemoryCluster()) {
            var topics = new AddPartitionsToTxnTopicCollection();
            for (String name : List.of("bills", stateTopic)) {
                cluster.addTopic(name, 2);
                topics.add(new AddPartitionsToTxnTopic().setName(name).setPartitions(List.of(1)));
            }

            var results =
                    new AddPartitionsToTxnHandler(UNUSED, cluster::image)
                            .add("payments", new ProducerIdentity(7, (short) 0), topics, (short) 3)
                            .join();

            assertThat(
                            results.stream()
                                    .map(topic ->
                                            Errors.forCode(
                                                    topic.resultsByPartition()
                                                            .find(1)
                                                            .partitionErrorCode())))
                    .containsExactly(
                            Errors.OPERATION_NOT_ATTEMPTED, Errors.INVALID_TOPIC_EXCEPTION);
        }
    }
}
