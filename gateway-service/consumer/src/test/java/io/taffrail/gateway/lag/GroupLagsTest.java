package io.taffrail.gateway.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Groups over a topic whose record n of a partition was written at second n. */
class GroupLagsTest {

    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);
    private static final long NOW_MS = 100_000;

    private final MemoryCluster cluster = new MemoryCluster();
    private final GroupLags lags = new GroupLags(cluster, new FirstUnread(cluster, cluster));

    GroupLagsTest() {
        cluster.addTopic("orders", 2);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aGroupWithoutMembersHasLagInTheUncommittedPartitionsOfItsTopics() {
        var group = new GroupToMeasure("g", Map.of(FIRST, 0L), Set.of());

        assertThat(group.withWholeTopics(cluster.image()).partitions()).contains(FIRST, SECOND);
        assertThat(
                        new GroupToMeasure("g", Map.of(), Set.of())
                                .withWholeTopics(cluster.image())
                                .partitions())
                .isEmpty();
    }

    @Test
    void theAgeOfTheFirstUnreadRecordIsTheLagInTime() {
        write(FIRST, 10);
        Lag lag = only(committed(FIRST, 4));
        assertThat(lag.records()).isEqualTo(6);
        assertThat(lag.seconds(NOW_MS)).isEqualTo(96);
    }

    @Test
    void aGroupThatHasReadEverythingHasNoLagHoweverOldTheRecords() {
        write(FIRST, 10);
        Lag lag = only(committed(FIRST, 10));
        assertThat(lag.records()).isZero();
        assertThat(lag.seconds(NOW_MS)).isZero();
    }

    @Test
    void withoutACommitTheCountIsTheWholeLogAndTheAgeIsUnknown() {
        write(FIRST, 10);
        cluster.deleteRecordsBefore(FIRST, 3);
        Lag lag = only(new GroupToMeasure("g", Map.of(), Set.of(FIRST)));
        assertThat(lag.committed()).isNull();
        assertThat(lag.records()).isEqualTo(7);
        assertThat(lag.seconds(NOW_MS)).isNull();
        assertThat(Lag.longest(List.of(lag), true, NOW_MS)).isNull();
        assertThat(lag.lost()).isZero();
    }

    @Test
    void recordsDeletedUnreadCountAsLostAndNotAsLag() {
        write(FIRST, 10);
        cluster.deleteRecordsBefore(FIRST, 6);
        Lag lag = only(committed(FIRST, 2));
        assertThat(lag.committed()).isEqualTo(2);
        assertThat(lag.lost()).isEqualTo(4);
        assertThat(lag.records()).isEqualTo(4);
        assertThat(lag.seconds(NOW_MS)).isEqualTo(94);
    }

    @Test
    void theFirstUnreadRecordIsFoundAfterBatchesThatCompactionHasEmptied() {
        write(FIRST, 10);
        cluster.compact(FIRST);
        assertThat(only(committed(FIRST, 4)).seconds(NOW_MS)).isEqualTo(91);
    }

    @Test
    void markersAndAbortedRecordsAreNotUnread() {
        for (long producer = 1; producer <= 2; producer++) {
            cluster.appendInTransaction(FIRST, producer, "a");
            cluster.endTransaction(FIRST, producer, producer == 1);
        }
        assertThat(only(committed(FIRST, 1)).records()).isZero();
        assertThat(only(committed(FIRST, 1)).seconds(NOW_MS)).isZero();

        append(FIRST, 50_000);
        assertThat(only(committed(FIRST, 1)).records()).isOne();
        assertThat(only(committed(FIRST, 1)).seconds(NOW_MS)).isEqualTo(50);
    }

    @Test
    void aMovingPartitionDoesNotUseUpTheReadsOfAStalledOne() {
        write(FIRST, 10);
        write(SECOND, 10);
        List<Lag> last = List.of();
        for (long offset = 0; offset < 2; offset++) {
            var group = new GroupToMeasure("g", Map.of(FIRST, offset, SECOND, 5L), Set.of());
            last = lags.of(List.of(group), List.of(), 1).join().groups().get("g");
        }
        assertThat(last.getLast().seconds(NOW_MS)).isEqualTo(95);
    }

    @Test
    void aGroupIsNotCaughtUpWhileAPartitionIsUnknown() {
        var caughtUp = new Lag(FIRST, 5L, 0, 5, 5, null);
        var unmeasured = new Lag(SECOND, 1L, 0, 5, 1, null);
        assertThat(Lag.longest(List.of(caughtUp), true, NOW_MS)).isZero();
        assertThat(Lag.longest(List.of(caughtUp), false, NOW_MS)).isNull();
        assertThat(Lag.longest(List.of(caughtUp, unmeasured), true, NOW_MS)).isNull();
    }

    @Test
    void aPositionBeyondTheEndIsNotANegativeLag() {
        write(FIRST, 3);
        Lag lag = only(committed(FIRST, 9));
        assertThat(lag.records()).isZero();
        assertThat(lag.seconds(NOW_MS)).isZero();
    }

    @Test
    void anEmptyLogHasNoLag() {
        Lag lag = only(new GroupToMeasure("g", Map.of(), Set.of(FIRST)));
        assertThat(lag.records()).isZero();
        assertThat(lag.seconds(NOW_MS)).isZero();
    }

    @Test
    void deletedTopicsAreOmitted() {
        write(FIRST, 1);
        var group =
                new GroupToMeasure(
                        "g", Map.of(FIRST, 0L, new TopicPartition("gone", 0), 7L), Set.of());
        assertThat(given(lags.of(group).join())).extracting(Lag::partition).containsExactly(FIRST);
    }

    @Test
    void anUnknownLagFailsItsGroupButNotTheOthersInARound() {
        write(FIRST, 1);
        write(SECOND, 1);
        var group = new GroupToMeasure("g", Map.of(FIRST, 0L, SECOND, 0L), Set.of());
        cluster.rejectNextOffset(ErrorCode.LEADER_NOT_AVAILABLE);
        assertThat(lags.of(group).join()).isInstanceOf(CallResult.Failure.class);

        cluster.rejectNextOffset(ErrorCode.LEADER_NOT_AVAILABLE);
        var round = lags.of(List.of(group), List.of(), FirstUnread.ALL).join();
        assertThat(round.groups().get("g")).hasSize(1);
    }

    @Test
    void readsAreLimitedAndCached() {
        write(FIRST, 10);
        write(SECOND, 10);
        var group = new GroupToMeasure("g", Map.of(FIRST, 4L, SECOND, 5L), Set.of());

        var first = lags.of(List.of(group), List.of(), 1).join();

        assertThat(first.groups().get("g"))
                .extracting(lag -> lag.seconds(NOW_MS))
                .containsExactly(96.0, null);

        var second = lags.of(List.of(group), List.of(), 1).join();

        assertThat(second.groups().get("g"))
                .extracting(lag -> lag.seconds(NOW_MS))
                .containsExactly(96.0, 95.0);
    }

    @Test
    void aRecreatedTopicIsReadAgain() {
        write(FIRST, 2);
        assertThat(only(committed(FIRST, 1)).firstUnreadMs()).isEqualTo(1_000);
        cluster.deleteTopic("orders").join();
        cluster.addTopic("orders", 1);
        write(FIRST, 1);
        append(FIRST, 50_000);
        assertThat(only(committed(FIRST, 1)).firstUnreadMs()).isEqualTo(50_000);
    }

    private static GroupToMeasure committed(TopicPartition partition, long offset) {
        return new GroupToMeasure("g", Map.of(partition, offset), Set.of());
    }

    private Lag only(GroupToMeasure group) {
        List<Lag> all = given(lags.of(group).join());
        assertThat(all).hasSize(1);
        return all.getFirst();
    }

    private static <T> T given(CallResult<T> response) {
        assertThat(response).isInstanceOf(CallResult.Success.class);
        return ((CallResult.Success<T>) response).value();
    }

    private void write(TopicPartition partition, int count) {
        for (int n = 0; n < count; n++) {
            append(partition, n * 1_000L);
        }
    }

    private void append(TopicPartition partition, long timestampMs) {
        var writer = new BatchWriter(Compression.NONE, 10_000);
        byte[] text = "x".getBytes(StandardCharsets.UTF_8);
        writer.append(timestampMs, text, text, List.of());
        cluster.produce(partition, writer.build(), ProduceAcks.ALL, 1_000).join();
    }
}
