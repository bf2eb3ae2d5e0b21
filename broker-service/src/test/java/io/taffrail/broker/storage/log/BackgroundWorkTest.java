package io.taffrail.broker.storage.log;

import static io.taffrail.broker.storage.log.KeyedLogs.CONFIG;
import static io.taffrail.broker.storage.log.KeyedLogs.LIMITS;
import static io.taffrail.broker.storage.log.KeyedLogs.begin;
import static io.taffrail.broker.storage.log.KeyedLogs.finish;
import static io.taffrail.broker.storage.log.KeyedLogs.put;
import static io.taffrail.broker.storage.log.KeyedLogs.records;
import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static io.taffrail.broker.storage.log.LogFixture.batch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.broker.storage.CompactionRules;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.WatchedDisk;
import io.taffrail.broker.storage.compact.LogCompaction;
import io.taffrail.broker.storage.compact.LogCompaction.Next;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compactions, syncs and readers use a log's files on other threads while the log changes. */
class BackgroundWorkTest {

    @TempDir Path directory;

    private final WatchedDisk disk = new WatchedDisk();
    private LogFixture at;
    private PartitionLog log;

    @BeforeEach
    void openALogWhoseSegmentsAreNotOpenYet() throws IOException {
        at = new LogFixture(directory.resolve("stock-3"));
        at.config = CONFIG.toBuilder().segmentBytes(6_000).build();
        at.open();
        for (int i = 0; i < 6; i++) {
            put(at.log, "bolts=" + "x".repeat(5_000));
        }
        at.log.close();
        log = at.openOn(disk, true);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4, 7, 8, 9})
    void aCompactionOfAClosedLogChangesNoFile(int steps) throws IOException {
        LogCompaction compaction = begin(log, LIMITS, NOW_MS);
        for (int i = 0; i < steps && compaction.step() == Next.STEP; i++) {
            // Stops before a replacement.
        }
        log.closeFiles();
        disk.forgetChanges();

        finish(log, compaction);

        assertThat(disk.changes()).isEmpty();
        assertThat(disk.openFiles()).isEmpty();
    }

    @Test
    void aReaderOfADeletedLogCreatesNoFile() throws IOException {
        LogView view = log.view();
        log.closeFiles();
        for (String name : disk.list(at.directory)) {
            Files.delete(at.file(name));
        }

        assertThatThrownBy(() -> view.read(2, 100, 6, true)).hasMessageContaining("is closed");
        assertThat(at.directory).isEmptyDirectory();
    }

    @Test
    void aClosedLogStartsNoSync() throws IOException {
        at.append(batch(1));
        log.closeFiles();

        assertThat(log.beginSync()).isNull();
    }

    @Test
    void aPolicyChangeCancelsACompaction() throws IOException {
        assertCancelledBy(at.config.toBuilder().isCompacted(false).isDeleted(true).build());
    }

    @Test
    void aLongerCompactionLagCancelsACompaction() throws IOException {
        assertCancelledBy(
                at.config.toBuilder()
                        .compaction(new CompactionRules(0, 60_000, Long.MAX_VALUE, 0))
                        .build());
    }

    private void assertCancelledBy(LogConfig changed) throws IOException {
        LogCompaction compaction = begin(log, LIMITS, NOW_MS);
        while (compaction.step() != Next.REPLACE) {
            // Up to its first new segment.
        }
        log.configure(changed);

        assertThat(log.compactions().replace(compaction, NOW_MS)).isFalse();
        finish(log, compaction);
        assertThat(records(log)).hasSize(6);
        assertThat(log.view().compacted().cleanOffset()).isZero();
    }

    @Test
    void otherSettingsDoNotCancelACompaction() throws IOException {
        LogCompaction compaction = begin(log, LIMITS, NOW_MS);
        log.configure(at.config.withIndexIntervalBytes(77));

        finish(log, compaction);

        assertThat(records(log)).hasSize(2);
    }

    @Test
    void outputThatAStoppingCompactorHasDroppedIsNotSwappedIn() throws IOException {
        LogCompaction compaction = begin(log, LIMITS, NOW_MS);
        while (compaction.step() != Next.REPLACE) {
            // Up to its first new segment.
        }
        compaction.ready().replacement().drop();

        assertThat(log.compactions().replace(compaction, NOW_MS)).isFalse();
        assertThat(log.failure()).isNull();
        assertThat(records(log)).hasSize(6);
    }

    @Test
    void theLoopSyncsNothingDuringASwap() throws IOException {
        try (LogCompaction compaction = begin(log, LIMITS, NOW_MS)) {
            for (Next next = compaction.step(); next != Next.END; next = compaction.step()) {
                disk.forgetChanges();
                assertThat(next == Next.STEP || log.compactions().replace(compaction, NOW_MS))
                        .isTrue();
                at.append(batch(1));
                log.tidy(Long.MAX_VALUE, NOW_MS);
                assertThat(disk.changes()).noneMatch(change -> change.startsWith("sync"));
                at.sync();
            }
        }
        assertThat(records(log)).filteredOn(each -> each.startsWith("bolts")).hasSize(2);
        assertThat(disk.list(at.directory)).noneMatch(name -> name.endsWith(LogFiles.COVERING));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theLogFinishesASwapThatItsCompactionHasLeft(int steps) throws IOException {
        try (LogCompaction compaction = begin(log, LIMITS, NOW_MS)) {
            for (int done = 0; done < steps; ) {
                if (compaction.step() == Next.REPLACE
                        && log.compactions().replace(compaction, NOW_MS)) {
                    done++;
                }
            }
        }
        assertThat(disk.list(at.directory)).anyMatch(name -> name.endsWith(LogFiles.COVERING));

        log.tidy(Long.MAX_VALUE, NOW_MS);

        assertThat(disk.list(at.directory)).noneMatch(name -> name.endsWith(LogFiles.COVERING));
        assertThat(records(log)).hasSize(5);
    }

    @Test
    void retentionKeepsTheFilesOfARunningSync() throws IOException {
        at.append(batch(1));
        at.append(batch(1));
        SyncTask task = log.beginSync();

        applyRetention();
        task.run();
        log.completeSync(task);
        expireAll();

        log.tidy(Long.MAX_VALUE, NOW_MS);
        assertThat(disk.list(at.directory)).noneMatch(name -> name.endsWith(".deleted"));
    }

    @Test
    void retentionKeepsTheFilesOfARunningCompaction() throws IOException {
        LogCompaction compaction = begin(log, LIMITS, NOW_MS);

        expireAll();
        finish(log, compaction);

        log.tidy(Long.MAX_VALUE, NOW_MS);
        assertThat(disk.list(at.directory)).noneMatch(name -> name.endsWith(".deleted"));
    }

    @Test
    void retentionKeepsTheFileOfAResponseForAWhile() throws IOException {
        var slice = (LogSlice) log.view().read(0, 100, 6, true);

        expireAll();

        assertThat(slice.file().read(ByteBuffer.allocate(100), 0)).isEqualTo(100);
        log.tidy(Long.MAX_VALUE, NOW_MS + 30_000);
        assertThat(disk.openFiles()).doesNotContain("00000000000000000000.log");
    }

    private void applyRetention() throws IOException {
        log.configure(at.config.toBuilder().isDeleted(true).retentionBytes(0).build());
        log.maintain(log.view().endOffset(), Long.MAX_VALUE, NOW_MS);
    }

    private void expireAll() throws IOException {
        applyRetention();
        at.sync();
        assertThat(log.view().segmentCount()).isOne();
    }
}
