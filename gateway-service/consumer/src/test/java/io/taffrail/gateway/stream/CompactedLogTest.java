package io.taffrail.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.StatelessReader.Slice;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads a log in which compaction has removed records, whole batches and the last offsets. */
class CompactedLogTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    /** Of twelve records in four batches, these are the last ones of their keys. */
    private static final List<Long> LEFT = List.of(1L, 6L, 7L, 8L);

    private final MemoryCluster cluster = new MemoryCluster();

    @BeforeEach
    void compact() {
        cluster.addTopic("orders", 1);
        write("a", "b", "a");
        write("a", "c", "c");
        write("c", "a", "d");
        write("x", "x", "x");
        cluster.compact(ORDERS);
        cluster.omitBatch(ORDERS, 11);
        assertThat(cluster.endOffset(ORDERS)).isEqualTo(12);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aChunkHasTheRemainingRecordsAndContinuesAfterEmptyOffsets() throws Exception {
        assertThat(offsets(fetch(0))).isEqualTo(LEFT);
        assertThat(fetch(0).nextOffset()).isEqualTo(9);
        assertThat(offsets(fetch(7))).containsExactly(7L, 8L);
        assertThat(fetch(9).recordCount()).isZero();
        assertThat(fetch(9).nextOffset()).isEqualTo(12);
    }

    private FetchedChunk fetch(long offset) throws Exception {
        var read = (Read.Records) new ReadCursor(cluster, ORDERS, offset).next(10_000);
        return FetchedChunk.of(read, KnownSchemas.NONE);
    }

    private static List<Long> offsets(FetchedChunk chunk) {
        return IntStream.range(0, chunk.recordCount()).mapToObj(chunk::offset).toList();
    }

    @Test
    void pagesHaveTheRequestedRecordCountAndEndAfterTheLastOffset() {
        Map<TopicPartition, Long> next = Map.of(ORDERS, 0L);
        List<Long> read = new ArrayList<>();
        for (int page = 0; page < 3; page++) {
            var reading =
                    new StatelessReader(cluster, KnownSchemas.NONE)
                            .read(next, Map.of(), 2, 10_000, null);
            while (!reading.isEnded()) {
                var slices = (CallResult.Success<List<Slice>>) reading.read(1);
                for (Slice slice : slices.value()) {
                    slice.records().stream().mapToObj(slice.chunk()::offset).forEach(read::add);
                }
            }
            next = reading.next().nextOffsets();
        }
        assertThat(read).isEqualTo(LEFT);
        assertThat(next).containsEntry(ORDERS, 12L);
    }

    @Test
    void aSubscriberFromTheStartGetsTheRemainingRecordsAndCatchesUp() throws Exception {
        var fetches = new SharedFetches(cluster, new FeedLimits(1_000, 1_000, 100_000));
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
        sink.take(10);
        var runner =
                new SubscriptionRunner(
                        fetches,
                        cluster,
                        options,
                        new Subscription(Map.of(ORDERS, 0L), Credit.unlimited(), -1),
                        sink,
                        System::nanoTime);
        var over = runner.start();
        await().until(() -> sink.heard().contains("caught up"));
        runner.stop();
        over.join();

        assertThat(sink.heard())
                .containsExactly("record 1", "record 6", "record 7", "record 8", "caught up");
    }

    private void write(String... keys) {
        var writer = new BatchWriter(Compression.NONE, 10_000);
        for (String key : keys) {
            byte[] text = key.getBytes(StandardCharsets.UTF_8);
            writer.append(1_000, text, text, List.of());
        }
        cluster.produce(ORDERS, writer.build(), ProduceAcks.ALL, 1_000).join();
    }
}
