package io.taffrail.broker.storage.log;

import static io.taffrail.broker.storage.log.KeyedLogs.CONFIG;
import static io.taffrail.broker.storage.log.KeyedLogs.LIMITS;
import static io.taffrail.broker.storage.log.KeyedLogs.begin;
import static io.taffrail.broker.storage.log.KeyedLogs.compact;
import static io.taffrail.broker.storage.log.KeyedLogs.finish;
import static io.taffrail.broker.storage.log.KeyedLogs.liveKeys;
import static io.taffrail.broker.storage.log.KeyedLogs.put;
import static io.taffrail.broker.storage.log.KeyedLogs.records;
import static io.taffrail.broker.storage.log.KeyedLogs.sync;
import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static io.taffrail.broker.storage.log.LogFixture.batch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.broker.storage.CompactionRules;
import io.taffrail.broker.storage.HeapLimits;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.compact.CompactionLimits;
import io.taffrail.broker.storage.compact.KeyOffsets;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every record is eventually compacted, and segments roll no more often than that requires. */
class CompactionProgressTest {

    private static final long LAG_MS = 90_000;
    private static final LogConfig WITH_DEADLINE =
            LogConfig.DEFAULT.toBuilder()
                    .isCompacted(true)
                    .compaction(new CompactionRules(1, 0, LAG_MS, 0))
                    .build();

    @TempDir Path directory;

    private LogFixture open(LogConfig config) throws IOException {
        var at = new LogFixture(directory.resolve("sessions-7"));
        at.config = config;
        at.open();
        return at;
    }

    @Test
    void anAppendRollsASegmentThatIsOverdue() throws IOException {
        LogFixture at = open(WITH_DEADLINE);
        at.append(batch(1, NOW_MS));
        at.append(batch(1, NOW_MS + LAG_MS));
        assertThat(at.log.view().segmentCount()).isOne();

        at.append(batch(1, NOW_MS + LAG_MS + 1));

        assertThat(at.log.view().segmentCount()).isEqualTo(2);
    }

    @Test
    void anIdleLogIsRolledOnceAndCompacted() throws IOException {
        PartitionLog log = open(WITH_DEADLINE).log;
        put(log, "kim=token");
        put(log, "kim");
        log.tidy(Long.MAX_VALUE, NOW_MS + LAG_MS);
        assertThat(log.view().segmentCount()).isOne();

        log.tidy(Long.MAX_VALUE, NOW_MS + LAG_MS + 1);
        assertThat(begin(log, LIMITS, NOW_MS + LAG_MS + 1)).as("before the sync").isNull();
        sync(log);
        finish(log, begin(log, LIMITS, NOW_MS + LAG_MS + 1));
        log.tidy(Long.MAX_VALUE, NOW_MS + 10 * LAG_MS);

        assertThat(records(log)).containsExactly("kim");
        assertThat(log.view().segmentCount()).isEqualTo(2);
    }

    @Test
    void compactionWaitsUntilANewStartIsDurable() throws IOException {
        PartitionLog log = open(CONFIG).log;
        put(log, "a=1");
        put(log, "a=2");
        put(log, "b=1");
        put(log, "b=2");
        put(log, "c=1");

        log.deleteRecordsBefore(1);
        assertThat(begin(log, LIMITS, NOW_MS)).isNull();
        sync(log);
        compact(log);

        assertThat(records(log)).containsExactly("a=2", "b=2", "c=1");
    }

    @Test
    void aTruncationEndsNoTransactionBeforeANewStartIsDurable() throws IOException {
        LogFixture at = open(CONFIG);
        put(at.log, "k=committed");
        var open = new BatchWriter(Compression.NONE, 1 << 10).producer(7, (short) 0, 0);
        open.transactional().append(NOW_MS, new byte[] {'k'}, new byte[0], List.of());
        at.appendConfirmed(open.build());
        put(at.log, "a=1");
        put(at.log, "b=1");
        put(at.log, "c=1");

        at.log.deleteRecordsBefore(2);
        at.log.truncateTo(4, NOW_MS);

        assertThat(at.log.view().firstOpenTransactionOffset()).isOne();
    }

    @Test
    void theDeadlineRollsNothingWithoutCompaction() throws IOException {
        LogFixture at = open(WITH_DEADLINE.toBuilder().isCompacted(false).build());
        at.append(batch(1, NOW_MS));
        at.append(batch(1, NOW_MS + 2 * LAG_MS));
        at.log.tidy(Long.MAX_VALUE, NOW_MS + 2 * LAG_MS);

        assertThat(at.log.view().segmentCount()).isOne();
    }

    @Test
    void jitterTakesAtMostHalfOfTheAgeAndFollowsTheSettings() throws IOException {
        LogFixture at = open(LogConfig.DEFAULT.toBuilder().segmentJitterMs(86_400_000).build());
        at.log.configure(at.config.toBuilder().segmentMs(2_000).build());
        for (int ms = 0; ms <= 1_000; ms += 100) {
            at.append(batch(1, NOW_MS + ms));
        }
        assertThat(at.log.view().segmentCount()).isOne();

        at.append(batch(1, NOW_MS + 2_001));

        assertThat(at.log.view().segmentCount()).isEqualTo(2);
    }

    @Test
    void aBatchWithMoreKeysThanTheTableTakesSeveralPassesAndRevivesNoKey() throws IOException {
        PartitionLog log = open(CONFIG).log;
        put(log, "y=1", "z=1");
        put(log, "a=1", "a", "b=1", "c=1", "d=1", "b=2", "e=1", "f=1", "g=1", "c", "h=1", "z");
        put(log, "end=1");
        Set<String> live = liveKeys(log);
        var threeKeys = new CompactionLimits(4 * KeyOffsets.BYTES_PER_KEY, 0.75, 4096);

        for (int pass = 0; log.view().compacted().cleanOffset() < 14; pass++) {
            assertThat(pass).isLessThan(6);
            finish(log, begin(log, threeKeys, NOW_MS));
            assertThat(liveKeys(log)).isEqualTo(live);
        }
        put(log, "end=2");
        compact(log);

        assertThat(records(log))
                .containsExactly("y=1", "d=1", "b=2", "e=1", "f=1", "g=1", "h=1", "end=1", "end=2");
    }

    @Test
    void aStoredBatchThatExceedsTheHeapFailsOnlyTheCompaction() throws IOException {
        PartitionLog log = open(CONFIG).log;
        put(log, "a=" + "x".repeat(30_000));
        put(log, "a=1");
        var limits = new CompactionLimits(1 << 10, 0.9, 4096, new HeapLimits(100_000));

        assertThatThrownBy(() -> finish(log, begin(log, limits, NOW_MS)))
                .hasMessageContainingAll("allows 20000", "TAFFRAIL_HEAP");
        assertThat(log.failure()).isNull();
    }
}
