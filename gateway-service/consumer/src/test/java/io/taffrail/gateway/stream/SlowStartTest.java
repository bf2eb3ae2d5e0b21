package io.taffrail.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A subscriber that reads several partitions from their start, a few records at a time. */
class SlowStartTest {

    private static final int PARTITIONS = 3;
    private static final int RECORDS = 50;

    private final MemoryCluster cluster = new MemoryCluster();
    private final AtomicInteger fetches = new AtomicInteger();

    /** Counts the fetches of the backlog. */
    private final PartitionReader counting =
            new PartitionReader() {
                @Override
                public CompletableFuture<CallResult<Fetched>> fetch(
                        TopicPartition partition,
                        long offset,
                        int maxBytes,
                        int maxWaitMs,
                        Isolation isolation) {
                    fetches.addAndGet(maxWaitMs == 0 ? 1 : 0);
                    return cluster.fetch(partition, offset, maxBytes, maxWaitMs, isolation);
                }

                @Override
                public CompletableFuture<CallResult<Long>> offset(
                        TopicPartition partition, long timestampMs, Isolation isolation) {
                    return cluster.offset(partition, timestampMs, isolation);
                }
            };

    @Test
    void fetchedRecordsAreSentBeforeAnotherPartitionIsFetched() {
        cluster.addTopic("orders", PARTITIONS);
        Map<TopicPartition, Long> positions = new LinkedHashMap<>();
        for (int i = 0; i < PARTITIONS; i++) {
            var partition = new TopicPartition("orders", i);
            positions.put(partition, 0L);
            var writer = new BatchWriter(Compression.NONE, 10_000);
            for (int n = 0; n < RECORDS; n++) {
                writer.append(1_000, null, new byte[10], List.of());
            }
            cluster.produce(partition, writer.build(), ProduceAcks.ALL, 1_000).join();
        }
        var options =
                new SubscribeOptions(
                        new ReadPermission(CallerAccess.unlimited(), List.of("orders"), null),
                        List.of(),
                        new StartPosition.Earliest(),
                        Encoding.auto(Framing.LINE),
                        null,
                        OnSlow.BLOCK,
                        OnReset.EARLIEST,
                        1,
                        SubscribeOptions.NO_LIMIT);
        var sink = new HeldSink();
        sink.take(PARTITIONS * RECORDS);
        var runner =
                new SubscriptionRunner(
                        new SharedFetches(counting, new FeedLimits(10_000, 1_000, 100_000)),
                        cluster,
                        options,
                        new Subscription(positions, Credit.unlimited(), -1),
                        sink,
                        System::nanoTime);
        var over = runner.start();
        await().until(() -> sink.heard().contains("caught up"));
        runner.stop();
        over.join();
        cluster.close();

        assertThat(sink.heard()).hasSize(PARTITIONS * RECORDS + 1);
        // A chunk may be evicted to free memory, and is then fetched again.
        assertThat(fetches.get()).isLessThan(PARTITIONS * RECORDS / 2);
    }
}
