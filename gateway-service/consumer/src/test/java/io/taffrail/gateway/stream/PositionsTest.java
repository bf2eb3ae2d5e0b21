package io.taffrail.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionReader.Fetched;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PositionsTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private final MemoryCluster cluster = new MemoryCluster();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({
        "earliest,2",
        "latest,6",
        "-3,3",
        "-100,2",
        "100000000004,4",
        "100000000099,6",
        "resume:orders:0=5,5",
        "resume:other:0=5,2"
    })
    void everyPositionSyntaxResolvesToAnOffset(String from, long offset) {
        cluster.addTopic("orders", 1);
        for (int i = 0; i < 6; i++) {
            var writer = new BatchWriter(Compression.NONE, 1000);
            writer.append(100_000_000_000L + i, null, new byte[] {1}, List.of());
            cluster.produce(ORDERS, writer.build(), ProduceAcks.ALL, 1000).join();
        }
        cluster.deleteRecordsBefore(ORDERS, 2);
        var response =
                new Positions(cluster).resolve(StartPosition.parse(from, 0), List.of(ORDERS));
        assertThat(response).isEqualTo(CallResult.of(Map.of(ORDERS, offset)));
    }

    /**
     * The records are at offsets 0, 4 and 8. Those at 2 and 6 are aborted, and the rest are
     * markers.
     */
    @ParameterizedTest
    @CsvSource({"-1,8", "-2,4", "-3,0", "-99,0"})
    void theLastRecordsAreCountedAcrossOffsetsWithoutRecords(String from, long offset) {
        cluster.addTopic("orders", 1);
        transaction(1, true);
        transaction(2, false);
        for (int producer = 3; producer < 6; producer++) {
            transaction(producer, producer != 4);
        }
        var positions = new Positions(cluster.of(Isolation.COMMITTED), _ -> true);
        assertThat(positions.resolve(StartPosition.parse(from, 0), List.of(ORDERS)))
                .isEqualTo(CallResult.of(Map.of(ORDERS, offset)));
    }

    private void transaction(long producer, boolean isCommitted) {
        cluster.appendInTransaction(ORDERS, producer, "a");
        cluster.endTransaction(ORDERS, producer, isCommitted);
    }

    @ParameterizedTest
    @CsvSource({"earliest", "latest", "-3"})
    void anUnknownPartitionIsRejected(String from) {
        var response =
                new Positions(cluster).resolve(StartPosition.parse(from, 0), List.of(ORDERS));
        assertThat(response).isInstanceOf(CallResult.Failure.class);
    }

    @Test
    void onlyThePartitionWhoseLeaderMovesIsRetried() {
        var other = new TopicPartition("orders", 1);
        var reader = new Moving(ORDERS, 2);

        var response =
                new Positions(reader).resolve(new StartPosition.Earliest(), List.of(ORDERS, other));

        assertThat(response).isEqualTo(CallResult.of(Map.of(ORDERS, 7L, other, 7L)));
        assertThat(reader.requested).containsExactly(ORDERS, other, ORDERS, ORDERS);
    }

    /** Rejects a number of requests for one partition, as during a leader change. */
    private static final class Moving implements PartitionReader {
        private final List<TopicPartition> requested = new ArrayList<>();
        private final TopicPartition moving;
        private int rejections;

        Moving(TopicPartition moving, int rejections) {
            this.moving = moving;
            this.rejections = rejections;
        }

        @Override
        public CompletableFuture<CallResult<Fetched>> fetch(
                TopicPartition partition,
                long offset,
                int maxBytes,
                int maxWaitMs,
                Isolation isolation) {
            throw new UnsupportedOperationException("positions fetch nothing");
        }

        @Override
        public CompletableFuture<CallResult<Long>> offset(
                TopicPartition partition, long timestampMs, Isolation isolation) {
            requested.add(partition);
            return CompletableFuture.completedFuture(
                    partition.equals(moving) && rejections-- > 0
                            ? CallResult.failure(ErrorCode.FENCED_LEADER_EPOCH, "moved")
                            : CallResult.of(7L));
        }
    }
}
