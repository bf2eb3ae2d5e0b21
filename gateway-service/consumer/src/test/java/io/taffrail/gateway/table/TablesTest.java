package io.taffrail.gateway.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.keys.Murmur2;
import io.taffrail.gateway.memory.MemoryBudget;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.search.MatchSink;
import io.taffrail.gateway.search.Search;
import io.taffrail.gateway.search.SearchPlan;
import io.taffrail.gateway.search.Searches;
import io.taffrail.gateway.stream.RecordFilter;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.gateway.stream.TablePart;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchRequestData;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables over logs in memory. */
class TablesTest {

    private static final TopicPartition FIRST = new TopicPartition("prices", 0);
    private static final TopicPartition SECOND = new TopicPartition("prices", 1);
    private static final long ENOUGH_BYTES = 1 << 20;

    private final MemoryCluster cluster = new MemoryCluster();
    private Tables tables = tables(ENOUGH_BYTES, Scheduler.SYSTEM);

    private Tables tables(long bytesMax, Scheduler scheduler) {
        return new Tables(
                cluster,
                cluster,
                topic -> !topic.equals("events"),
                KnownSchemas.NONE,
                IndexSpace.onHeap(bytesMax),
                Clock.system(),
                scheduler);
    }

    @AfterEach
    void stop() {
        tables.close();
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aListingHasAChangedKeyOrDoesNotReportItsEnd(boolean isOvertaken) throws Exception {
        cluster.addTopic("prices", 1);
        List.of("a", "a", "b", "c").forEach(key -> write(FIRST, key, "1"));
        cluster.compact(FIRST);
        var plan =
                new SearchPlan(
                        new ResumeToken(Map.of(FIRST, 0L)),
                        Map.of(),
                        new RecordFilter(List.of()),
                        100,
                        ENOUGH_BYTES,
                        Isolation.COMMITTED,
                        Map.of(FIRST, open(FIRST)));
        var offsets = new Offsets(new ArrayList<>());

        try (Search listing =
                new Searches(cluster, KnownSchemas.NONE, new MemoryBudget(64 << 20, 0, 10, 1_000))
                        .begin(plan)) {
            write(FIRST, "b", "2");
            if (isOvertaken) {
                cluster.compact(FIRST);
            }
            Rejection failure = null;
            while (!listing.isEnded()) {
                failure = listing.step(offsets);
            }

            assertThat(offsets.found())
                    .isEqualTo(isOvertaken ? List.of(1L, 3L) : List.of(1L, 2L, 3L));
            assertThat(failure != null).isEqualTo(isOvertaken);
            assertThat(listing.isAtEnd()).isEqualTo(!isOvertaken);
        }
    }

    private record Offsets(List<Long> found) implements MatchSink {
        @Override
        public void begin(TopicPartition partition, Map<TopicPartition, Long> positions) {}

        @Override
        public boolean add(BatchReader record) {
            return found.add(record.offset());
        }
    }

    @Test
    void aTableIncludesEverythingWrittenBeforeTheRequest() {
        cluster.addTopic("prices", 2);
        for (int i = 0; i < 50; i++) {
            write(FIRST, "k" + i % 7, "v");
            write(SECOND, "other", "v");
            assertThat(latest(FIRST, "k" + i % 7)).isEqualTo(i);
            assertThat(latest(SECOND, "other")).isEqualTo(i);
        }
        write(FIRST, "k1", null);
        assertThat(latest(FIRST, "k1")).isEqualTo(TablePart.NONE);
        assertThat(latest(FIRST, "never")).isEqualTo(TablePart.NONE);
    }

    @Test
    void compactionAndEmptyOffsetsChangeNothing() {
        cluster.addTopic("prices", 2);
        write(FIRST, "a", "1");
        write(FIRST, "b", "1");
        write(FIRST, "a", "2");
        write(FIRST, "gone", null);
        cluster.compact(FIRST);
        cluster.omitBatch(FIRST, 3);

        assertThat(latest(FIRST, "a")).isEqualTo(2);
        assertThat(latest(FIRST, "b")).isEqualTo(1);
        assertThat(open(FIRST).endOffset()).isEqualTo(4);
    }

    @Test
    void aTableIsReadFromTheStartOfTheLogAndThroughLeaderChanges() {
        cluster.addTopic("prices", 1);
        write(FIRST, "deleted", "1");
        write(FIRST, "kept", "1");
        cluster.deleteRecordsBefore(FIRST, 1);
        cluster.rejectNextFetches(ErrorCode.NOT_LEADER_OR_FOLLOWER, ErrorCode.NETWORK_EXCEPTION);
        cluster.rejectNextOffset(ErrorCode.OFFSET_NOT_AVAILABLE);

        assertThat(latest(FIRST, "kept")).isEqualTo(1);
        assertThat(latest(FIRST, "deleted")).isEqualTo(TablePart.NONE);
    }

    @Test
    void aRecreatedTopicHasANewTable() {
        cluster.addTopic("prices", 1);
        write(FIRST, "a", "1");
        assertThat(latest(FIRST, "a")).isZero();
        cluster.deleteTopic("prices").join();
        cluster.addTopic("prices", 1);
        assertThat(latest(FIRST, "a")).isEqualTo(TablePart.NONE);
    }

    @Test
    void aTopicWithTooManyKeysIsRejectedWithTheCountAndTheLimit() {
        tables = tables(2_000, Scheduler.SYSTEM);
        cluster.addTopic("prices", 1);
        for (int i = 0; i < 100; i++) {
            write(FIRST, "k" + i, "v");
        }
        assertThat(rejection("prices"))
                .containsPattern("more than \\d+ keys")
                .contains("2000 bytes", "TAFFRAIL_HEAP");
        assertThat(tables.takenBytes()).isZero();
    }

    @Test
    void aTableThatDoesNotLoadInTimeReportsItsProgress() {
        cluster.addTopic("prices", 1);
        write(FIRST, "a", "1");
        assertThat(cluster.endOffset(FIRST)).isOne();
        cluster.holdFetches();
        var impatient =
                new Scheduler() {
                    @Override
                    public void execute(Runnable task) {
                        SYSTEM.execute(task);
                    }

                    @Override
                    public <T> CompletableFuture<T> completeAfter(
                            long delayMs, CompletableFuture<T> future, T value) {
                        return SYSTEM.completeAfter(delayMs / 20, future, value);
                    }
                };
        tables = tables(ENOUGH_BYTES, impatient);
        assertThat(rejection("prices")).contains("0 of 1 offsets", "retry");
        cluster.releaseFetches();
    }

    @Test
    void aTopicThatIsNotCompactedIsRejectedWithTheSetting() {
        cluster.addTopic("events", 1);
        assertThat(rejection("events")).contains("cleanup.policy=compact");
    }

    @Test
    void aSnapshotIgnoresLaterRecordsAndReleasesItsMemory() {
        cluster.addTopic("prices", 1);
        for (int i = 0; i < 40; i++) {
            write(FIRST, "k" + i, "old");
        }
        TablePart.Snapshot snapshot = open(FIRST).snapshot();
        for (int i = 0; i < 80; i++) {
            write(FIRST, "k" + i % 41, i % 3 == 0 ? null : "new");
        }
        open(FIRST);

        TablePart before = snapshot.parts().get(FIRST);
        for (int i = 0; i < 40; i++) {
            assertThat(before.latestOffset(ByteBuffer.wrap(utf8("k" + i)))).isEqualTo(i);
        }
        assertThat(before.latestOffset(ByteBuffer.wrap(utf8("k40")))).isEqualTo(TablePart.NONE);
        assertThat(snapshot.isIntact()).isTrue();
        long takenBytes = tables.takenBytes();
        snapshot.close();
        assertThat(tables.takenBytes()).isLessThan(takenBytes);
    }

    @Test
    void aSnapshotWithoutMemoryReportsItAndLeavesTheTableUsable() {
        tables = tables(3_000, Scheduler.SYSTEM);
        cluster.addTopic("prices", 1);
        for (int i = 0; i < 18; i++) {
            write(FIRST, "k" + i, "old");
        }
        try (TablePart.Snapshot snapshot = open(FIRST).snapshot()) {
            for (int i = 0; i < 18; i++) {
                write(FIRST, "k" + i, "new");
            }

            assertThat(latest(FIRST, "k17")).isEqualTo(35);
            assertThat(snapshot.isIntact()).isFalse();
        }
    }

    @Test
    void snapshotsReleaseTheirMemoryWhenTheTableNeedsIt() {
        tables = tables(32_000, Scheduler.SYSTEM);
        cluster.addTopic("prices", 2);
        write(FIRST, "a", "1");
        TablePart part = open(FIRST);
        List<TablePart.Snapshot> stalled =
                IntStream.range(0, 28).mapToObj(_ -> part.snapshot()).toList();

        for (int i = 0; i < 100; i++) {
            write(SECOND, "k" + i, "v");
        }

        assertThat(latest(SECOND, "k0")).isZero();
        assertThat(latest(SECOND, "k99")).isEqualTo(99);
        assertThat(stalled).noneMatch(TablePart.Snapshot::isIntact);
        stalled.forEach(TablePart.Snapshot::close);
    }

    @Test
    void onlyTombstonesThatDeleteARecordOfAnotherPartitionAreKept() {
        cluster.addTopic("prices", 2);
        TopicPartition usual = new TopicPartition("prices", Murmur2.partition(utf8("moved"), 2));
        TopicPartition former = usual.equals(FIRST) ? SECOND : FIRST;
        write(former, "moved", "old", 1_000);
        write(usual, "moved", null, 2_000);
        for (int i = 0; i < 200; i++) {
            write(former, "gone" + i, null);
        }
        List<TopicPartition> both = List.of(FIRST, SECOND);
        var _ = tables.open(both, Isolation.COMMITTED);
        long takenBytes = tables.takenBytes();

        await().until(() -> {
            var _ = tables.open(both, Isolation.COMMITTED);
            IntStream.range(0, 60).forEach(_ -> tables.tick());
            return tables.takenBytes() < takenBytes / 2;
        });

        var parts =
                (CallResult.Success<Map<TopicPartition, TablePart>>)
                        tables.open(both, Isolation.COMMITTED);
        assertThat(parts.value().get(former).latestOffset(ByteBuffer.wrap(utf8("moved"))))
                .isEqualTo(TablePart.NONE);
    }

    @Test
    void unusedTablesAreEvicted() {
        cluster.addTopic("prices", 1);
        write(FIRST, "a", "1");
        assertThat(latest(FIRST, "a")).isZero();
        assertThat(tables.takenBytes()).isPositive();
        for (int second = 0; second < 302; second++) {
            tables.tick();
        }
        assertThat(tables.takenBytes()).isZero();
        assertThat(latest(FIRST, "a")).isZero();
    }

    @Test
    void theTableOfADeletedTopicIsClosed() {
        cluster.addTopic("prices", 1);
        for (int i = 0; i < 100; i++) {
            write(FIRST, "k" + i, "v");
        }
        assertThat(latest(FIRST, "k0")).isZero();
        cluster.holdFetches();
        cluster.deleteTopic("prices").join();

        tables.tick();

        assertThat(tables.takenBytes()).isZero();
    }

    @Test
    void aLookupReadsItsRecordWhileItRequestsTheEndOffsets() {
        cluster.addTopic("prices", 1);
        write(FIRST, "a", "1");
        assertThat(latest(FIRST, "a")).isZero();
        AtomicInteger reads = countRecordReads();
        cluster.holdOffsets();

        var lookup = find("a");
        await().until(() -> reads.get() == 1);
        assertThat(lookup).isNotDone();
        cluster.releaseOffsets();

        assertThat(lookup.join()).isZero();
        assertThat(reads).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRecordThatWasReadEarlyDoesNotHideALaterWrite(boolean isDeleted) {
        cluster.addTopic("prices", 1);
        write(FIRST, "a", "1");
        assertThat(latest(FIRST, "a")).isZero();
        cluster.holdFetches();
        write(FIRST, "a", isDeleted ? null : "2");

        var lookup = find("a");
        cluster.releaseFetches();

        assertThat(lookup.join()).isEqualTo(isDeleted ? TablePart.NONE : 1);
    }

    @Test
    void aLargeRecordIsReadOnlyOnce() {
        cluster.addTopic("prices", 1);
        write(FIRST, "a", "x".repeat(100_000));
        assertThat(latest(FIRST, "a")).isZero();
        AtomicInteger reads = countRecordReads();

        assertThat(find("a").join()).isZero();
        assertThat(reads).hasValue(1);
    }

    private AtomicInteger countRecordReads() {
        var reads = new AtomicInteger();
        var _ =
                cluster.intercept(
                        FetchRequestData.class,
                        (request, onward) -> {
                            if (request.maxBytes() == PartitionReader.ONE_RECORD) {
                                reads.incrementAndGet();
                            }
                            return onward.get();
                        });
        return reads;
    }

    /** The offset of the key's latest record. */
    private CompletableFuture<Long> find(String key) {
        return new TableReader(tables, cluster, KnownSchemas.NONE, Scheduler.SYSTEM)
                .find(List.of(FIRST), TableKey.of(List.of(utf8(key))))
                .thenApply(found -> ((CallResult.Success<KeyLookup>) found).value().latest())
                .thenApply(latest -> latest == null ? TablePart.NONE : latest.offset());
    }

    private String rejection(String topic) {
        var response = tables.open(List.of(new TopicPartition(topic, 0)), Isolation.COMMITTED);
        assertThat(response).isInstanceOf(CallResult.Failure.class);
        Rejection rejected = ((CallResult.Failure<?>) response).rejected();
        return rejected.message();
    }

    private long latest(TopicPartition partition, String key) {
        return open(partition).latestOffset(ByteBuffer.wrap(utf8(key)));
    }

    private TablePart open(TopicPartition partition) {
        var response = tables.open(List.of(partition), Isolation.COMMITTED);
        assertThat(response).isInstanceOf(CallResult.Success.class);
        return ((CallResult.Success<Map<TopicPartition, TablePart>>) response)
                .value()
                .get(partition);
    }

    private void write(TopicPartition partition, String key, @Nullable String value) {
        write(partition, key, value, 1_000);
    }

    private void write(TopicPartition partition, String key, @Nullable String value, long timeMs) {
        var writer = new BatchWriter(Compression.NONE, 10_000);
        writer.append(timeMs, utf8(key), value == null ? null : utf8(value), List.of());
        cluster.produce(partition, writer.build(), ProduceAcks.ALL, 1_000).join();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
