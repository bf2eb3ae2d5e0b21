package io.taffrail.gateway.clusterclient.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class WireOffsetsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private static final MetadataImage IMAGE =
            MetadataImage.EMPTY
                    .evolve(
                            new MetadataEvent.NodeRegistered(
                                    new NodeImage(
                                            1,
                                            NodeRole.BROKER,
                                            1,
                                            new UUID(0, 1),
                                            List.of(
                                                    new Endpoint(
                                                            Endpoint.KAFKA, "localhost", 9092)),
                                            null,
                                            false,
                                            false,
                                            List.of())),
                            1)
                    .evolve(
                            new MetadataEvent.TopicCreated(
                                    new TopicImage(
                                            new UUID(0, 2),
                                            "orders",
                                            false,
                                            List.of(
                                                    PartitionImage.created(
                                                            0, List.of(1), List.of(1))))),
                            2);

    @Test
    void aRecordWrittenRightAfterATimeLookupIsNotSkipped() {
        var end = new AtomicLong(5);
        CallResult<Long> start =
                lookUp(time -> {
                    if (time == PartitionReader.LATEST) {
                        return new ListOffsetsPartitionResponse().setOffset(end.get());
                    }
                    end.incrementAndGet();
                    return new ListOffsetsPartitionResponse().setOffset(-1);
                });
        assertThat(start).isEqualTo(CallResult.of(5L));
    }

    @Test
    void aTopicThatItsLeaderDoesNotKnowYetIsRetriable() {
        CallResult<Long> start =
                lookUp(_ ->
                        new ListOffsetsPartitionResponse()
                                .setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));
        assertThat(start.<Boolean>fold(_ -> false, Read::isRetriable)).isTrue();
    }

    private CallResult<Long> lookUp(LongFunction<ListOffsetsPartitionResponse> leader) {
        WireOffsets.Sender sender =
                (_, _, request) -> {
                    long time = request.topics().getFirst().partitions().getFirst().timestamp();
                    var topic =
                            new ListOffsetsTopicResponse()
                                    .setName("orders")
                                    .setPartitions(List.of(leader.apply(time)));
                    return CompletableFuture.completedFuture(
                            new ListOffsetsResponseData().setTopics(List.of(topic)));
                };
        return new WireOffsets(
                        sender, new Leaders(() -> IMAGE), new DownloadPauses(null, Clock.system()))
                .query(List.of(ORDERS), 1_000, Isolation.UNCOMMITTED)
                .join()
                .get(ORDERS);
    }
}
