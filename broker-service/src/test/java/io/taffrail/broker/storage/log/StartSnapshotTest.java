package io.taffrail.broker.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.TierSettings;
import io.taffrail.broker.storage.validation.AppendResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tiered log recognizes the retry of a batch that it has removed. */
class StartSnapshotTest {
    @TempDir Path directory;
    private LogFixture fixture;

    @BeforeEach
    void writeTwoSegments() throws IOException {
        fixture = new LogFixture(directory);
        fixture.config =
                LogConfig.DEFAULT.toBuilder()
                        .segmentBytes(1_000)
                        .tier(new TierSettings(false, -1, -1, 0, 0))
                        .build();
        fixture.open();
        fixture.append(LogFixture.idempotent(7, 0, 0, 30));
        fixture.append(LogFixture.batch(1));
        fixture.append(LogFixture.batch(1));
        fixture.sync();
        assertThat(snapshot()).exists();
    }

    @AfterEach
    void close() throws IOException {
        fixture.log.close();
    }

    private Path snapshot() {
        return LogFiles.path(directory, 30, LogFiles.SNAPSHOT);
    }

    private void removeFirstSegment() throws IOException {
        fixture.log.deleteRecordsBefore(31);
        fixture.sync();
        fixture.log.maintain(31, Long.MAX_VALUE, LogFixture.NOW_MS);
        fixture.sync();
        assertThat(fixture.log.view().segmentCount()).isEqualTo(1);
    }

    private void assertRetryIsRecognized() {
        assertThat(fixture.append(LogFixture.idempotent(7, 0, 0, 30)))
                .isInstanceOfSatisfying(
                        AppendResult.Appended.class,
                        result -> assertThat(result.firstOffset()).isZero());
    }

    @Test
    void aTornSnapshotIsRebuiltBeforeItsBatchesAreRemoved() throws IOException {
        Files.write(snapshot(), new byte[3]);
        removeFirstSegment();

        fixture.log.truncateTo(31, LogFixture.NOW_MS);

        assertRetryIsRecognized();
    }

    @Test
    void aCleanStopKeepsTheSnapshotBeforeTheLocalStart() throws IOException {
        removeFirstSegment();
        fixture.log.close();
        fixture.open(true);

        fixture.log.truncateTo(31, LogFixture.NOW_MS);

        assertRetryIsRecognized();
    }
}
