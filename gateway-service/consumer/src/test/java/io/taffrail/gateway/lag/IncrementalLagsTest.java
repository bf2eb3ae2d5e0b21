package io.taffrail.gateway.lag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test begins when the lag of a group with two unread records is no longer measured. */
class IncrementalLagsTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition OTHER = new TopicPartition("other", 0);

    private final MemoryCluster cluster = new MemoryCluster();
    private volatile boolean isSilent;
    private final IncrementalLags lags =
            new IncrementalLags(
                    new GroupLags(cluster, new FirstUnread(cluster, cluster)),
                    cluster,
                    new TopicChanges(cluster, probe()));
    private long committed;

    @BeforeEach
    void becomeQuiet() {
        cluster.addTopic("orders", 1);
        cluster.addTopic("other", 1);
        append(ORDERS, 1_000);
        append(ORDERS, 2_000);
        awaitQuiet();
        assertThat(lag().records()).isEqualTo(2);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void writesToOtherTopicsCauseNoQuery() {
        append(OTHER, 1_000);
        cluster.holdOffsets();

        await().until(() -> lag().records() == 2);
        assertThat(cluster.heldOffsetCount()).isZero();
    }

    @Test
    void theNextMeasurementSeesAWrite() {
        append(ORDERS, 3_000);
        assertThat(lag().records()).isEqualTo(3);
    }

    @Test
    void theNextMeasurementSeesACommit() {
        committed = 1;
        assertThat(lag().firstUnreadMs()).isEqualTo(2_000);
    }

    @Test
    void theNextMeasurementSeesADeletion() {
        cluster.deleteRecordsBefore(ORDERS, 1);
        assertThat(lag().lost()).isEqualTo(1);
    }

    @Test
    void theNextMeasurementSeesTheEndOfATransaction() {
        cluster.appendInTransaction(ORDERS, 7, "a");
        awaitQuiet();
        assertThat(lag().endOffset()).isEqualTo(2);

        cluster.endTransaction(ORDERS, 7, true);
        assertThat(lag().endOffset()).isEqualTo(4);
    }

    @Test
    void aRecreatedTopicHasNoLag() {
        cluster.deleteTopic("orders").join();
        cluster.addTopic("orders", 1);
        assertThat(lag().records()).isZero();
    }

    @Test
    void aWriteIsSeenAlthoughItsBrokerReportsNoChanges() {
        isSilent = true;
        append(ORDERS, 3_000);
        assertThat(lag().records()).isEqualTo(3);
    }

    @Test
    void anIncompleteMeasurementIsRepeated() {
        append(ORDERS, 3_000);
        cluster.rejectNextOffset(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(measure(10).partlyMeasured()).containsExactly("g");

        assertThat(lag().records()).isEqualTo(3);
    }

    @Test
    void anAgeThatTheLimitOfReadsLeftUnknownIsMeasuredLater() {
        committed = 1;
        assertThat(measure(0).groups().get("g")).allMatch(Lag::isUnmeasured);

        assertThat(lag().firstUnreadMs()).isEqualTo(2_000);
    }

    private void awaitQuiet() {
        await().untilAsserted(() -> assertThat(lag()).isSameAs(lag()));
    }

    private Lag lag() {
        return measure(10).groups().get("g").getFirst();
    }

    private IncrementalLags.Result measure(int readsMax) {
        var group = new GroupToMeasure("g", Map.of(ORDERS, committed), Set.of());
        return lags.of(List.of(group), readsMax).join();
    }

    private BrokerProbe probe() {
        return (BrokerProbe)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {BrokerProbe.class},
                        (_, method, arguments) ->
                                isSilent
                                        ? CompletableFuture.completedFuture(
                                                CallResult.failure(
                                                        ErrorCode.NETWORK_EXCEPTION, "silent"))
                                        : method.invoke(cluster.linked().brokerProbe(), arguments));
    }

    private void append(TopicPartition partition, long timestampMs) {
        var writer = new BatchWriter(Compression.NONE, 10_000);
        writer.append(timestampMs, new byte[1], new byte[1], List.of());
        cluster.produce(partition, writer.build(), ProduceAcks.ALL, 1_000).join();
    }
}
