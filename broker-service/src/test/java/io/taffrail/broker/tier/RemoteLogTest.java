package io.taffrail.broker.tier;

import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.broker.storage.log.LogFixture;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.TimestampOffset;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uploads real logs in which each batch has one record and becomes one block, and reads them. */
class RemoteLogTest {
    private static final long LARGE_POOL = 64 << 20;

    @TempDir Path directory;
    private LogFixture local;

    @BeforeEach
    void open() throws IOException {
        local = new LogFixture(directory);
        local.open();
    }

    @AfterEach
    void close() throws IOException {
        local.log.close();
    }

    private static TierLimits pagesOf(int blocks) {
        return new TierLimits(1, 64 << 10, Long.MAX_VALUE, blocks, 1);
    }

    private LogView logOf(int batches) {
        for (int i = 0; i < batches; i++) {
            local.append(LogFixture.batch(1));
        }
        return local.log.view();
    }

    @Test
    void aSingleLookupDownloadsOneBlock() {
        var store = new TierFixture(pagesOf(512), LARGE_POOL);
        RemoteLog remote = store.upload(0, logOf(30));

        for (int i = 0; i < 3; i++) {
            store.read(remote, 5);
            store.time.pass(100);
        }

        assertThat(store.downloads).filteredOn(key -> key.contains("/records-")).hasSize(1);
    }

    @Test
    void aBatchMayBeLargerThanABlockAnObjectAndEveryPool() {
        var store = new TierFixture(new TierLimits(1_000, 2_000, Long.MAX_VALUE, 512, 1), 4_000);
        logOf(1);
        local.append(LogFixture.batch(500));
        RemoteLog remote = store.upload(0, logOf(1));

        Block block = store.read(remote, 250);
        var batch = new BatchHeader().wrap(block.bytes(0, (int) block.size()), 0);

        assertThat(batch.recordCount()).isEqualTo(500);
        assertThat(batch.isCrcValid()).isTrue();
        assertThat(store.read(remote, 501).extent().endOffset()).isEqualTo(502);
        assertThat(store.pools.get(NodeMemory.Use.UPLOADS).takenBytes()).isZero();
    }

    @Test
    void readersProgressAlthoughTheyEvictEachOthersIndexes() {
        var store = new TierFixture(pagesOf(4), 8_000);
        LogView log = logOf(9);
        List<RemoteLog> partitions =
                IntStream.range(0, 20).mapToObj(each -> store.upload(each, log)).toList();

        var reads =
                partitions.stream()
                        .map(each ->
                                RemoteLog.whenLoaded(() -> each.blockAt(0, 9), store.time::execute))
                        .toList();
        store.time.pass(60_000);

        assertThat(reads).allMatch(each -> each.state() == Future.State.SUCCESS);
    }

    @Test
    void lookupsByTimeProgressAlthoughTheyEvictEachOthersIndexes() {
        assertAllFind(5, (log, _) -> log.lookupByTimestamp(NOW_MS + 50_000));
    }

    @Test
    void estimatesByTimeProgressToo() {
        assertAllFind(7, (log, _) -> log.estimateByTimestamp(NOW_MS + 70_000));
    }

    @Test
    void lookupsOfTheLargestTimestampProgressToo() {
        assertAllFind(7, (log, _) -> log.maxTimestamp());
    }

    /** A queue that starts at a duration computes its time in each attempt. */
    @Test
    void aLookupProgressesAlthoughItsTimeAdvances() {
        assertAllFind(5, (log, attempt) -> log.lookupByTimestamp(NOW_MS + 41_000 + attempt));
    }

    /** The first block has that time only in a deleted record, and a later page has the result. */
    @Test
    void aLookupByTimeContinuesAfterDeletedRecords() {
        assertAllFind(7, (log, _) -> log.lookupByTimestamp(NOW_MS + 65_000));
    }

    private interface TimeLookup {
        TimestampOffset in(TieredLog log, int attempt) throws IOException;
    }

    /** Runs the lookup in 20 partitions at once, with room for the objects of only a few. */
    private void assertAllFind(long offset, TimeLookup lookup) {
        var store = new TierFixture(pagesOf(2), 8_000);
        local.append(timed(65, 10));
        LongStream.of(20, 30, 40, 50, 60, 70).forEach(each -> local.append(timed(each)));
        List<RemoteLog> partitions =
                IntStream.range(0, 20)
                        .mapToObj(each -> store.upload(each, local.log.view()))
                        .toList();
        local.log.deleteRecordsBefore(8);
        List<CompletableFuture<TimestampOffset>> results = new ArrayList<>();
        for (RemoteLog each : partitions) {
            var log =
                    new TieredLog(
                            local.log.view(),
                            new RemoteLog(
                                    each.partition(),
                                    each.tier().recounted(1, each.tier().sizeBytes(), NOW_MS)));
            var attempts = new AtomicInteger();
            results.add(
                    RemoteLog.whenLoaded(
                            () -> lookup.in(log, attempts.getAndIncrement()), store.time::execute));
        }

        store.time.pass(120_000);

        assertThat(results)
                .allSatisfy(each ->
                        assertThat(each)
                                .isCompletedWithValueMatching(found -> found.offset() == offset));
    }

    private static ByteBuffer timed(long... seconds) {
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        for (long each : seconds) {
            writer.append(NOW_MS + each * 1_000, null, new byte[100], List.of());
        }
        return writer.build();
    }

    @Test
    @Tag("slow")
    void aReadAmong100000BlocksNeedsThreeSmallDownloads() {
        var store = new TierFixture(pagesOf(512), LARGE_POOL);
        RemoteLog remote = store.upload(0, logOf(100_000));

        assertThat(store.read(remote, 54_321).extent().startOffset()).isEqualTo(54_321);

        assertThat(store.downloads).hasSize(3);
        assertThat(store.tiering.counters().downloadedBytes()).isLessThan(40_000);
        assertThat(store.pools.get(NodeMemory.Use.REMOTE_INDEXES).takenBytes())
                .isLessThan(128 << 10);
    }

    @Test
    void everyCorruptByteIsReportedWithItsObject() {
        var original = new TierFixture(pagesOf(2), LARGE_POOL);
        TierImage tier = original.upload(0, logOf(3)).tier();
        assertThat(original.objects).hasSize(3);

        original.objects.forEach((key, bytes) -> {
            for (int at = 0; at < bytes.length; at++) {
                var store = new TierFixture(pagesOf(2), LARGE_POOL);
                store.objects.putAll(original.objects);
                store.objects.put(key, bytes.clone());
                store.objects.get(key)[at] ^= 1;

                assertUnreadable(store, tier, "the object memory:///" + key + " is corrupt");
            }
        });
    }

    @Test
    void aMissingOrTruncatedObjectIsReportedWithItsName() {
        var original = new TierFixture(pagesOf(2), LARGE_POOL);
        TierImage tier = original.upload(0, logOf(3)).tier();

        original.objects.forEach((key, bytes) -> {
            var missing = new TierFixture(pagesOf(2), LARGE_POOL);
            missing.objects.putAll(original.objects);
            missing.objects.remove(key);
            assertUnreadable(missing, tier, "the object memory:///" + key + " is missing");

            var truncated = new TierFixture(pagesOf(2), LARGE_POOL);
            truncated.objects.putAll(original.objects);
            truncated.objects.put(key, Arrays.copyOf(bytes, bytes.length - 1));
            assertUnreadable(truncated, tier, "the object memory:///" + key + " is corrupt");
        });
    }

    @Test
    void aMissingObjectIsReportedOnlyIfTheCurrentTierNeedsIt() {
        TierImage tier = new TierFixture(pagesOf(2), LARGE_POOL).upload(0, logOf(3)).tier();
        var store = new TierFixture(pagesOf(2), LARGE_POOL);
        var remote = new RemoteLog(store.partition(0), tier);

        remote.partition().forget(tier, TierImage.NONE);
        assertThatThrownBy(() -> store.read(remote, 0)).hasMessageContaining("is missing");
        assertThat(store.tiering.counters().unreadable()).isZero();

        remote.partition().forget(TierImage.NONE, tier);
        assertThatThrownBy(() -> store.read(remote, 0)).hasMessageContaining("is missing");
        assertThat(store.tiering.counters().unreadable()).isPositive();
    }

    private static void assertUnreadable(TierFixture store, TierImage tier, String message) {
        var remote = new RemoteLog(store.partition(0), tier);
        assertThatThrownBy(
                        () -> {
                            LongStream.range(0, tier.endOffset())
                                    .forEach(offset -> store.read(remote, offset));
                            store.await(remote.partition().producers(tier));
                        })
                .cause()
                .hasMessageStartingWith(message)
                .matches(failure -> RemoteStorageException.of(failure).isPermanent());
    }

    @Test
    void aGapInTheIndexIsReportedWithTheNextOffset() {
        var store = new TierFixture(pagesOf(512), LARGE_POOL);
        RemoteLog first = store.upload(0, logOf(3));
        logOf(4);
        local.log.deleteRecordsBefore(5);
        var remote =
                new RemoteLog(
                        first.partition(),
                        store.await(new Upload(first, local.log.view(), 7, 0).run(Long.MAX_VALUE)));

        assertThatThrownBy(() -> store.read(remote, 3))
                .cause()
                .hasMessageContainingAll("offsets 3 to 4 of events-0", "continue at offset 5");
        assertThat(store.read(remote, 2).extent().endOffset()).isEqualTo(3);
        assertThat(store.read(remote, 5).extent().startOffset()).isEqualTo(5);
    }
}
