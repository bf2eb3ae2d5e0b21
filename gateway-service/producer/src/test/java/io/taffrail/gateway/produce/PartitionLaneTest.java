package io.taffrail.gateway.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.memory.ByteBudget;
import io.taffrail.gateway.transaction.VirtualTime;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

class PartitionLaneTest {

    private final VirtualTime time = new VirtualTime();
    private final ByteBudget budget = new ByteBudget(1 << 20);
    private final List<String> sent = new ArrayList<>();
    private final List<ErrorCode> rejections = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final Map<Integer, String> outcomes = new TreeMap<>();
    private long producers;

    private final Deliveries sink =
            new Deliveries() {
                @Override
                public void delivered(
                        int firstTag, int count, int partition, long baseOffset, long timeMs) {
                    for (int i = 0; i < count; i++) {
                        outcomes.put(firstTag + i, "at " + (baseOffset + i));
                    }
                }

                @Override
                public void rejected(int firstTag, int count, Rejection rejected) {
                    for (int i = 0; i < count; i++) {
                        outcomes.put(firstTag + i, rejected.reason().name());
                    }
                }
            };

    private PartitionLane lane = lane(ProduceAcks.ALL);

    private PartitionLane lane(ProduceAcks acks) {
        return new PartitionLane(
                new TopicPartition("t", 0),
                acks,
                (_, batch, _, _) -> CompletableFuture.completedFuture(produce(batch)),
                new ProducerIds(() ->
                        CompletableFuture.completedFuture(
                                CallResult.of(new ProducerIdentity(++producers, (short) 0)))),
                budget,
                new ProducerLimits(1 << 20, 1_000, 5_000),
                time,
                time.new SteppedLoop(),
                Runnable::run);
    }

    /** A broker that rejects every batch with a value that starts with "bad". */
    private CallResult<Produced> produce(ByteBuffer batch) {
        var header = new BatchHeader().wrap(batch, batch.position());
        sent.add(header.producerId() + ":" + header.baseSequence());
        if (!rejections.isEmpty()) {
            return CallResult.failure(rejections.removeFirst(), "by the test");
        }
        List<String> values = new ArrayList<>();
        for (var record : MemoryRecords.readableRecords(batch.duplicate()).records()) {
            assertThat(record.headers()[0].key()).isEqualTo("é");
            assertThat(record.timestamp()).isEqualTo(5);
            values.add(StandardCharsets.UTF_8.decode(record.value()).toString());
        }
        if (values.stream().anyMatch(value -> value.startsWith("bad"))) {
            return CallResult.failure(ErrorCode.INVALID_RECORD, "by the test");
        }
        log.addAll(values);
        return CallResult.of(new Produced(log.size() - values.size(), -1));
    }

    private void send(String... values) {
        int tag = outcomes.size();
        for (String value : values) {
            assertThat(budget.take(10)).isTrue();
            lane.append(
                    new NewRecord(
                            null,
                            value.getBytes(StandardCharsets.UTF_8),
                            List.of(new RecordHeader("é", null)),
                            0,
                            5),
                    sink,
                    tag++,
                    10,
                    1 << 20);
        }
        int expected = tag;
        lane.flush();
        time.runUntil(() -> outcomes.size() == expected);
    }

    @Test
    void aBatchIsSentAgainUnchangedAfterTheLeadersDiskHasFailed() {
        rejections.add(ErrorCode.KAFKA_STORAGE_ERROR);

        send("a");
        send("b");

        assertThat(sent).containsExactly("1:0", "1:0", "1:1");
    }

    /**
     * The followers may have the batch, and the next leader would drop its successor as a
     * duplicate.
     */
    @Test
    void aSequenceIsNotReusedWhileItsOutcomeIsUnknown() {
        rejections.addAll(Collections.nCopies(100, ErrorCode.KAFKA_STORAGE_ERROR));

        send("a");
        rejections.clear();
        send("b");

        assertThat(outcomes.values()).containsExactly("KAFKA_STORAGE_ERROR", "at 0");
        assertThat(sent.getLast()).isEqualTo("2:0");
    }

    @Test
    void anInvalidBatchCostsNoProducerId() {
        send("bad");
        send("a");

        assertThat(sent).containsExactly("1:0", "1:0");
    }

    @Test
    void onlyTheOffendingRecordsOfABatchFail() {
        send("a", "bad 1", "b", "c", "d", "bad 2", "e");

        assertThat(log).containsExactly("a", "b", "c", "d", "e");
        assertThat(outcomes.values())
                .containsExactly(
                        "at 0", "INVALID_RECORD", "at 1", "at 2", "at 3", "INVALID_RECORD", "at 4");
        assertThat(budget.takenBytes()).isZero();
    }

    @Test
    void aBatchThatMayBeInTheLogIsNeitherDividedNorReportedAsInvalid() {
        rejections.addAll(List.of(ErrorCode.NETWORK_EXCEPTION, ErrorCode.MESSAGE_TOO_LARGE));

        send("a", "b");

        assertThat(log).isEmpty();
        assertThat(outcomes.values()).containsOnly("REQUEST_TIMED_OUT");
    }

    @Test
    void aForgottenProducerIsReplacedWhenNothingWasAppended() {
        rejections.addAll(List.of(ErrorCode.LEADER_NOT_AVAILABLE, ErrorCode.UNKNOWN_PRODUCER_ID));

        send("a");

        assertThat(sent).containsExactly("1:0", "1:0", "2:0");
        assertThat(log).containsExactly("a");
    }

    @Test
    void
            aWriteWithOneAcknowledgementIsRepeatedUnderItsSequenceUnlessTheNewLeaderLacksEarlierOnes() {
        lane = lane(ProduceAcks.LEADER);
        rejections.add(ErrorCode.NETWORK_EXCEPTION);
        send("a");
        rejections.addAll(
                List.of(ErrorCode.NETWORK_EXCEPTION, ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER));
        send("b");

        assertThat(sent).containsExactly("1:0", "1:0", "1:1", "1:1", "2:0");
        assertThat(outcomes.values()).containsExactly("at 0", "at 1");
    }
}
