package io.taffrail.broker.storage.log;

import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static io.taffrail.broker.storage.log.LogFixture.batch;
import static io.taffrail.broker.storage.log.LogFixture.idempotent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.WatchedDisk;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A full disk stops an operation that has already changed some files. */
class InterruptedWorkTest {
    private static final int BATCHES = 400;
    private static final long DAY_MS = 86_400_000;

    @TempDir Path directory;

    @ParameterizedTest
    @ValueSource(ints = {210, 330, BATCHES - 1})
    void aPartlyRebuiltIndexDoesNotExpireRecentRecords(int recentBatch) throws IOException {
        var at = new LogFixture(directory.resolve("orders-0"));
        at.config = LogConfig.DEFAULT.withRetention(DAY_MS, -1);
        at.open();
        for (int i = 0; i < BATCHES; i++) {
            // Equal timestamps make the two indexes reach their files at different batches.
            long oldMs = NOW_MS - 2 * DAY_MS + Math.max(i, 20);
            at.append(batch(40, i == recentBatch ? NOW_MS : oldMs));
        }
        at.log.close();

        for (int appends = 0; appends < 12; appends++) {
            Files.delete(LogFiles.path(at.directory, 0, LogFiles.OFFSET_INDEX));
            Files.delete(LogFiles.path(at.directory, 0, LogFiles.TIME_INDEX));
            var disk = new WatchedDisk();
            disk.fillUpAfter(appends);
            try {
                at.openOn(disk, true).closeFiles();
            } catch (DiskFullException e) {
                // The next request opens the log again.
            }

            at.open(true).maintain(Long.MAX_VALUE, Long.MAX_VALUE, NOW_MS);

            assertThat(at.log.view().logStartOffset()).as("after %d appends", appends).isZero();
            at.log.close();
        }
    }

    @Test
    void aFirstBatchThatAnUnfinishedTruncationRejectsIsNotOvertaken() throws IOException {
        var at = new LogFixture(directory.resolve("orders-0"));
        var disk = new WatchedDisk();
        at.openOn(disk, false);
        at.append(batch(1));
        disk.rejectDirectorySyncs(true);
        assertThatThrownBy(() -> at.log.truncateTo(0, NOW_MS))
                .isInstanceOf(DiskFullException.class);
        assertThat(at.append(ByteBuffer.allocate(3))).isInstanceOf(Rejected.class);
        assertThat(at.produce(idempotent(7, 0, 0, 1)).getFirst()).isInstanceOf(Rejected.class);
        disk.rejectDirectorySyncs(false);

        assertThat(at.produce(idempotent(7, 0, 1, 1)).getFirst()).isInstanceOf(Rejected.class);
        assertThat(at.produce(idempotent(7, 0, 0, 1)).getFirst()).isInstanceOf(Appended.class);
        assertThat(at.produce(idempotent(7, 0, 1, 1)).getFirst()).isInstanceOf(Appended.class);
    }
}
