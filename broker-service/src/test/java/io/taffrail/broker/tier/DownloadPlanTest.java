package io.taffrail.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.log.LogFixture;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Consumers replay uploaded topics through a cache of 31 blocks, each of which has four batches.
 */
class DownloadPlanTest {
    private static final int BATCHES_PER_BLOCK = 4;
    private static final int BATCH_BYTES = LogFixture.batch(1).remaining();
    private static final int BLOCK_BYTES = BATCHES_PER_BLOCK * BATCH_BYTES;

    @TempDir Path directory;
    private LogFixture local;
    private final TierFixture store =
            new TierFixture(
                    new TierLimits(BLOCK_BYTES, 4 * BLOCK_BYTES, Long.MAX_VALUE, 512, 1),
                    31 * (1_100 + BLOCK_BYTES));

    @BeforeEach
    void open() throws IOException {
        local = new LogFixture(directory);
        local.open();
    }

    @AfterEach
    void close() throws IOException {
        local.log.close();
    }

    private List<TieredLog> uploaded(int partitions, int blocks) {
        for (int i = 0; i < blocks * BATCHES_PER_BLOCK; i++) {
            local.append(LogFixture.batch(1));
        }
        LogView whole = local.log.view();
        List<RemoteLog> remote =
                IntStream.range(0, partitions).mapToObj(each -> store.upload(each, whole)).toList();
        local.log.deleteRecordsBefore(whole.endOffset());
        return remote.stream().map(each -> new TieredLog(local.log.view(), each)).toList();
    }

    /** Fetches as a broker serves it, and processes each response before the next fetch. */
    private final class Consumer {
        private final class Position {
            final TieredLog log;
            long offset;

            Position(TieredLog log) {
                this.log = log;
            }
        }

        final List<Position> order = new ArrayList<>();
        final double msPerBlock;
        final int partitionBytesMax;
        final boolean hasSession;
        long bytes;
        long emptyFetches;

        Consumer(
                List<TieredLog> logs,
                double blocksPerSecond,
                int partitionBytesMax,
                boolean hasSession) {
            logs.forEach(each -> order.add(new Position(each)));
            this.msPerBlock = 1_000 / blocksPerSecond;
            this.partitionBytesMax = partitionBytesMax;
            this.hasSession = hasSession;
            store.time.execute(this::fetch);
        }

        void fetch() {
            var plan = new DownloadPlan();
            var served = new ArrayList<Position>();
            long fetched = 0;
            for (Position each : order) {
                long offset = each.offset;
                int size = fetched < 8L * BLOCK_BYTES ? read(each) : 0;
                plan.add(each.log, offset);
                if (size > 0) {
                    served.add(each);
                    fetched += size;
                }
            }
            plan.start();
            bytes += fetched;
            if (hasSession) {
                order.removeAll(served);
                order.addAll(served);
            } else if (fetched > 0) {
                Collections.rotate(order, -1);
            }
            if (order.stream().anyMatch(each -> each.offset < each.log.endOffset())) {
                emptyFetches += fetched == 0 ? 1 : 0;
                store.time.schedule(
                        fetched == 0 ? 10 : Math.round(msPerBlock * fetched / BLOCK_BYTES),
                        this::fetch);
            }
        }

        private int read(Position at) {
            try {
                var slice =
                        (LogSlice)
                                TieredLog.cachedOnly(at.log)
                                        .readRecords(
                                                at.offset,
                                                partitionBytesMax,
                                                at.log.endOffset(),
                                                true);
                at.offset += slice.sizeInBytes() / BATCH_BYTES;
                return slice.sizeInBytes();
            } catch (NotCachedException e) {
                return 0;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private long downloadedBlocks() {
        return store.downloads.stream().filter(key -> key.contains("/records-")).count();
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        // partitions, groups, blocks per second, batches per partition and fetch, sessions
        "1, 1, 0.1, 4, true",
        "1, 10, 0.1, 4, true",
        "1, 10, 5, 1, false",
        "10, 10, 2, 4, false",
        "100, 1, 2, 4, true",
        "100, 10, 0.1, 4, true",
        "100, 10, 0.1, 1, false",
        "100, 10, 2, 4, false",
        "100, 10, 5, 4, true",
        "100, 10, 100, 4, false",
        "100, 3, 20, 1, true",
        "1000, 2, 0.1, 4, false"
    })
    void eachBlockIsDownloadedAboutOnce(
            int partitions, int groups, double blocksPerSecond, int batches, boolean hasSession) {
        // Each group has its own topic, so that none profits from another's downloads.
        List<TieredLog> logs = uploaded(partitions * groups, Math.max(2, 200 / partitions));
        List<Consumer> consumers =
                IntStream.range(0, groups)
                        .mapToObj(each ->
                                new Consumer(
                                        logs.subList(each * partitions, (each + 1) * partitions),
                                        blocksPerSecond,
                                        batches * BATCH_BYTES,
                                        hasSession))
                        .toList();

        store.time.pass(Math.max(10_000, Math.round(100_000 / blocksPerSecond)));

        assertThat(consumers)
                .allSatisfy(each -> assertThat(each.bytes).isGreaterThan(80L * BLOCK_BYTES));
        long deliveredBlocks = consumers.stream().mapToLong(each -> each.bytes).sum() / BLOCK_BYTES;
        assertThat(downloadedBlocks()).isLessThan(deliveredBlocks * 11 / 10 + 31);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "4, false", "20, true", "20, false"})
    void aFastReaderSoonFindsItsNextBlocksInTheCache(int partitions, boolean hasSession) {
        var consumer =
                new Consumer(uploaded(partitions, 300 / partitions), 300, BLOCK_BYTES, hasSession);

        store.time.pass(2_000);

        assertThat(consumer.bytes).isEqualTo(300L * BLOCK_BYTES);
        assertThat(consumer.emptyFetches).isLessThan(12);
        assertThat(downloadedBlocks()).isEqualTo(300);
    }

    @Test
    void downloadsKeepToTheirRateLimit() {
        List<TieredLog> logs = uploaded(10, 30);
        store.downloadLimit = 10L * BLOCK_BYTES;
        var consumer = new Consumer(logs, 1_000, BLOCK_BYTES, true);

        store.time.pass(10_000);
        assertThat(consumer.bytes / BLOCK_BYTES).isBetween(90L, 101L);

        store.downloadLimit = Long.MAX_VALUE;
        store.time.pass(2_000);
        assertThat(consumer.bytes).isEqualTo(300L * BLOCK_BYTES);
    }
}
