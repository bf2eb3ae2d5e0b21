package io.taffrail.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.partition.LoneBroker;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.api.TransactionPartitions.Claim;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A broker's handling of transactional requests from coordinators and from clients of different
 * versions.
 */
class TransactionalProduceTest {

    private static final long PRODUCER = 7;

    @TempDir Path root;

    private final List<Claim> claims = new ArrayList<>();
    private Optional<Rejection> word = Optional.empty();
    private LoneBroker broker;
    private OneHandler producing;
    private OneHandler marking;

    @BeforeEach
    void start() throws Exception {
        broker = new LoneBroker(root);
        broker.leadAlone();
        var rejections = new RecentRejections(Clock.system());
        producing =
                new OneHandler(
                        new ProduceHandler(
                                broker.partitions(),
                                () -> MetadataImage.EMPTY,
                                rejections,
                                new RejectedBatches(Clock.system()),
                                new ProducedTransactions(claim -> {
                                    claims.add(claim);
                                    return CompletableFuture.completedFuture(word);
                                })));
        marking =
                new OneHandler(
                        new WriteTxnMarkersHandler(
                                broker.partitions(), Clock.system(), rejections));
    }

    @AfterEach
    void close() {
        producing.close();
        marking.close();
    }

    @Test
    void thePartitionIsAddedForClientsThatLeaveThatToTheBroker() throws Exception {
        assertThat(produce(11, "pay", 0)).isEqualTo(Errors.NONE);
        assertThat(mark(LoneBroker.TOPIC, 1, 2)).isEqualTo(Errors.NONE);
        assertThat(produce(12, "pay", 0)).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(claims)
                .containsExactly(new Claim("pay", PRODUCER, (short) 0, LoneBroker.TOPIC, 0, false));
    }

    @Test
    void aClientGetsAnErrorThatItsVersionKnows() throws Exception {
        word = Optional.of(new Rejection(ErrorCode.TRANSACTION_ABORTABLE, "it is not in it"));
        assertThat(produce(10, "pay", 0)).isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(produce(11, "pay", 0)).isEqualTo(Errors.TRANSACTION_ABORTABLE);
        word = Optional.of(new Rejection(ErrorCode.PRODUCER_FENCED, "another has taken over"));
        assertThat(produce(13, "pay", 0)).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(claims.getLast().mayAdd()).isTrue();
    }

    @Test
    void aTransactionThatNoCoordinatorCouldEndIsRejected() throws Exception {
        assertThat(produce(11, null, 0)).isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(claims).isEmpty();
    }

    @Test
    void aCoordinatorTopicRejectsMarkers() throws Exception {
        assertThat(mark("__consumer_offsets", 0, 0)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(mark("missing", 0, 0)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(mark(LoneBroker.TOPIC, 0, 0)).isEqualTo(Errors.NONE);
        assertThat(broker.partition().view().log().endOffset()).isEqualTo(1);
        broker.elect(LoneBroker.OTHER);
        assertThat(mark(LoneBroker.TOPIC, 0, 0)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    private Errors produce(int version, String transactionalId, int sequence) throws Exception {
        var writer =
                new BatchWriter(Compression.NONE, 1 << 20)
                        .producer(PRODUCER, (short) 0, sequence)
                        .transactional();
        writer.append(1_000, new byte[1], new byte[1], List.of());
        var topics = new TopicProduceDataCollection();
        var topic =
                new TopicProduceData()
                        .setPartitionData(
                                List.of(
                                        new PartitionProduceData()
                                                .setIndex(0)
                                                .setRecords(
                                                        MemoryRecords.readableRecords(
                                                                writer.build()))));
        topics.add(
                version >= 13
                        ? topic.setTopicId(WireIds.wire(broker.partition().id().topicId()))
                        : topic.setName(LoneBroker.TOPIC));
        var request =
                new ProduceRequestData()
                        .setTransactionalId(transactionalId)
                        .setAcks((short) -1)
                        .setTimeoutMs(5_000)
                        .setTopicData(topics);
        var response = producing.askExactly(request, (short) version, ProduceResponseData.class);
        PartitionProduceResponse partition =
                response.responses().iterator().next().partitionResponses().getFirst();
        return Errors.forCode(partition.errorCode());
    }

    private Errors mark(String topic, int epoch, int transactionVersion) throws Exception {
        var marker =
                new WritableTxnMarker()
                        .setProducerId(PRODUCER)
                        .setProducerEpoch((short) epoch)
                        .setTransactionResult(true)
                        .setCoordinatorEpoch(3)
                        .setTransactionVersion((byte) transactionVersion)
                        .setTopics(
                                List.of(
                                        new WritableTxnMarkerTopic()
                                                .setName(topic)
                                                .setPartitionIndexes(List.of(0))));
        var response =
                marking.ask(
                        new WriteTxnMarkersRequestData().setMarkers(List.of(marker)),
                        WriteTxnMarkersResponseData.class);
        return Errors.forCode(
                response.markers()
                        .getFirst()
                        .topics()
                        .getFirst()
                        .partitions()
                        .getFirst()
                        .errorCode());
    }
}
