package io.taffrail.broker.api;

import static org.apache.kafka.common.protocol.Errors.NONE;
import static org.apache.kafka.common.protocol.Errors.NOT_LEADER_OR_FOLLOWER;
import static org.apache.kafka.common.protocol.Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.partition.LoneBroker;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.client.LanePurpose;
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
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The batches that are in flight behind a rejected one, when the cause of the rejection ends. */
class PipelinedProduceTest {

    @TempDir Path root;

    private volatile long nowMs = 5_000;
    private short version = 7;
    private long producerId = 7;
    private int valueBytes = 1;
    private LanePurpose connection = LanePurpose.GENERAL;
    private LoneBroker broker;
    private OneHandler producing;

    @BeforeEach
    void start() throws Exception {
        var clock =
                new Clock() {
                    @Override
                    public long nowMs() {
                        return nowMs;
                    }

                    @Override
                    public long nanoTime() {
                        return nowMs * 1_000_000;
                    }
                };
        broker = new LoneBroker(root);
        broker.leadAlone();
        producing =
                new OneHandler(
                        new ProduceHandler(
                                broker.partitions(),
                                () -> MetadataImage.EMPTY,
                                new RecentRejections(clock),
                                new RejectedBatches(clock),
                                new ProducedTransactions(
                                        _ -> CompletableFuture.completedFuture(Optional.empty()))));
    }

    @AfterEach
    void close() {
        producing.close();
    }

    @ParameterizedTest
    @ValueSource(shorts = {7, 13})
    void theyAreNotReportedAsOutOfOrder(short produceVersion) throws Exception {
        version = produceVersion;
        assertThat(produce(0)).containsExactly(NONE);
        rejectBeforeElection(1);

        assertThat(produce(2, 3, 4, 5)).containsOnly(NOT_LEADER_OR_FOLLOWER);
        assertThat(produce(1, 2, 3, 4, 5)).containsOnly(NONE);
        assertThat(endOffset()).isEqualTo(6);
    }

    @Test
    void theyDoNotOvertakeTheFirstBatchOfANewProducer() throws Exception {
        rejectBeforeElection(0);

        assertThat(produce(1, 2)).containsOnly(NOT_LEADER_OR_FOLLOWER);
        assertThat(endOffset()).isZero();
        assertThat(produce(0, 1, 2)).containsOnly(NONE);
        assertThat(endOffset()).isEqualTo(3);
    }

    @Test
    void anInvalidBatchBetweenThemDoesNotLetTheNextOvertake() throws Exception {
        broker.set("max.message.bytes", "1000");
        rejectBeforeElection(0);
        valueBytes = 2_000;
        assertThat(produce(1)).containsExactly(Errors.MESSAGE_TOO_LARGE);
        valueBytes = 1;

        assertThat(produce(2)).containsExactly(Errors.LEADER_NOT_AVAILABLE);
    }

    @Test
    void aNewProducerThatGivesUpItsFirstBatchContinuesWithTheNext() throws Exception {
        broker.set("min.insync.replicas", "2");
        assertThat(produce(0, 1)).containsOnly(Errors.NOT_ENOUGH_REPLICAS);
        broker.set("min.insync.replicas", "1");

        assertThat(produce(2)).containsExactly(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(produce(1, 2)).containsOnly(NONE);
    }

    @Test
    void theSequencesMayWrapAround() throws Exception {
        rejectBeforeElection(Integer.MAX_VALUE);

        assertThat(produce(0)).containsExactly(NOT_LEADER_OR_FOLLOWER);
        assertThat(produce(Integer.MAX_VALUE, 0)).containsOnly(NONE);
    }

    @Test
    void theyDoNotOvertakeABatchThatArrivedBeforeItsTopic() throws Exception {
        assertThat(produceTo("new", 0)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        broker.createAlone("new");

        assertThat(produceTo("new", 1)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(produceTo("new", 0)).isEqualTo(NONE);
        assertThat(produceTo("new", 1)).isEqualTo(NONE);
    }

    @Test
    void theyDoNotOvertakeOnEitherOfTwoConnections() throws Exception {
        broker.elect(LoneBroker.OTHER);
        produce(0);
        connection = LanePurpose.PRODUCE;
        produce(0);
        broker.leadAlone();

        assertThat(produce(1)).containsExactly(NOT_LEADER_OR_FOLLOWER);
        connection = LanePurpose.GENERAL;
        assertThat(produce(1)).containsExactly(NOT_LEADER_OR_FOLLOWER);
    }

    /** The Java producer then needs OUT_OF_ORDER_SEQUENCE_NUMBER to start a new epoch. */
    @Test
    void aProducerThatGivesUpTheRejectedBatchLearnsOfTheGap() throws Exception {
        produce(0);
        rejectBeforeElection(1);

        assertThat(produce(2, 2))
                .containsExactly(NOT_LEADER_OR_FOLLOWER, OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    @Test
    void aGapBeforeTheRejectedBatchIsReported() throws Exception {
        produce(0);
        rejectBeforeElection(5);

        assertThat(produce(5)).containsExactly(OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    @Test
    void otherProducersAndTopicsAreNotAffected() throws Exception {
        broker.createAlone("other");
        rejectBeforeElection(0);

        assertThat(produceTo("other", 1)).isEqualTo(NONE);
        producerId++;
        assertThat(produce(1)).containsExactly(NONE);
    }

    @Test
    void aProducerThatReturnsAfterAWeekIsNotAffected() throws Exception {
        rejectBeforeElection(0);
        nowMs += 7 * 86_400_000L;

        assertThat(produce(1)).containsExactly(NONE);
    }

    private void rejectBeforeElection(int sequence) throws Exception {
        broker.elect(LoneBroker.OTHER);
        assertThat(produce(sequence)).containsExactly(NOT_LEADER_OR_FOLLOWER);
        broker.leadAlone();
    }

    private long endOffset() {
        return broker.partition().view().log().endOffset();
    }

    private List<Errors> produce(int... sequences) throws Exception {
        var errors = new ArrayList<Errors>();
        for (int sequence : sequences) {
            errors.add(produceTo(LoneBroker.TOPIC, sequence));
        }
        return errors;
    }

    private Errors produceTo(String name, int sequence) throws Exception {
        var writer =
                new BatchWriter(Compression.NONE, 1 << 20)
                        .producer(producerId, (short) 0, sequence);
        writer.append(1_000, new byte[1], new byte[valueBytes], List.of());
        var records = MemoryRecords.readableRecords(writer.build());
        var topic =
                new TopicProduceData()
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(records)));
        var topics = new TopicProduceDataCollection();
        topics.add(
                version >= 13
                        ? topic.setTopicId(WireIds.wire(broker.image().topic(name).id()))
                        : topic.setName(name));
        var request =
                new ProduceRequestData()
                        .setAcks((short) -1)
                        .setTimeoutMs(5_000)
                        .setTopicData(topics);
        var response =
                producing
                        .client()
                        .sendExactly(
                                producing.address(),
                                connection.lane(),
                                request,
                                version,
                                10_000,
                                ProduceResponseData.class)
                        .get();
        return Errors.forCode(
                response.responses().iterator().next().partitionResponses().getFirst().errorCode());
    }
}
