package io.taffrail.broker.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.TierSettings;
import io.taffrail.broker.storage.volume.OpenFiles;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.ForwardingDisk;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a tiered log with a local limit of an hour keeps on disk. All files are written at NOW_MS.
 */
class LocalRetentionTest {
    private static final long HOUR_MS = 3_600_000;
    private static final long YEAR_MS = 365 * 24 * HOUR_MS;

    @TempDir Path directory;
    private LogFixture fixture;
    private long freeBytes = 1L << 40;

    private void open(int segmentBytes) throws IOException {
        fixture = new LogFixture(directory);
        fixture.limits = new VolumeLimits(1 << 20, 0, new OpenFiles(100), Runnable::run);
        fixture.config =
                LogConfig.DEFAULT.toBuilder()
                        .segmentBytes(segmentBytes)
                        .retentionMs(HOUR_MS)
                        .timestampAfterMaxMs(Long.MAX_VALUE)
                        .tier(new TierSettings(false, -1, -1, HOUR_MS, -1))
                        .build();
        fixture.openOn(
                new ForwardingDisk(Disk.real()) {
                    @Override
                    public AppendFile open(Path file) throws IOException {
                        return disk.open(file);
                    }

                    @Override
                    public void createDirectories(Path path) throws IOException {
                        disk.createDirectories(path);
                    }

                    @Override
                    public void delete(Path path) throws IOException {
                        disk.delete(path);
                    }

                    @Override
                    public void rename(Path from, Path to) throws IOException {
                        disk.rename(from, to);
                    }

                    @Override
                    public long lastModifiedMs(Path file) {
                        return LogFixture.NOW_MS;
                    }

                    @Override
                    public long usableBytes(Path path) {
                        return freeBytes;
                    }
                },
                false);
    }

    @AfterEach
    void close() throws IOException {
        fixture.log.close();
    }

    private void maintain(long uploadedOffset, long afterMs) throws IOException {
        for (int i = 0; i < 2; i++) {
            fixture.log.maintain(uploadedOffset, Long.MAX_VALUE, LogFixture.NOW_MS + afterMs);
            fixture.sync();
        }
    }

    private long dueEndOffset(long afterMs) throws IOException {
        return fixture.log.uploadEndOffset(0, LogFixture.NOW_MS + afterMs);
    }

    @ParameterizedTest
    @ValueSource(longs = {-YEAR_MS, -2 * HOUR_MS, 0, YEAR_MS})
    void onlyTheClockClosesUploadsAndRemovesASegment(long aheadMs) throws IOException {
        open(1 << 30);
        fixture.append(LogFixture.batch(1, LogFixture.NOW_MS + aheadMs));
        fixture.append(LogFixture.batch(1));

        maintain(0, HOUR_MS - 1);
        assertThat(fixture.log.view().segmentCount()).isEqualTo(1);

        maintain(0, HOUR_MS + 1);
        assertThat(dueEndOffset(HOUR_MS + 1)).isEqualTo(2);
        assertThat(fixture.log.view().logStartOffset()).isZero();

        maintain(2, HOUR_MS + 1);
        assertThat(fixture.log.view().sizeInBytes()).isZero();
    }

    @Test
    void aSegmentOfDeletedRecordsIsRemovedAlthoughTheClockWasSetBack() throws IOException {
        open(1 << 30);
        fixture.append(LogFixture.batch(2));
        fixture.sync();
        fixture.log.deleteRecordsBefore(2);

        maintain(2, -HOUR_MS);

        assertThat(fixture.log.view().sizeInBytes()).isZero();
    }

    @Test
    void aShortDiskUploadsEverythingAndKeepsOnlyWhatIsNotUploaded() throws IOException {
        freeBytes = 32 << 20;
        open(2 << 20);
        for (int i = 0; i < 8; i++) {
            fixture.append(LogFixture.batch(4_000));
        }

        maintain(0, 0);
        assertThat(dueEndOffset(0)).isEqualTo(16_000);
        assertThat(fixture.log.view().logStartOffset()).isZero();

        maintain(16_000, 0);
        assertThat(fixture.log.view().logStartOffset()).isEqualTo(16_000);
        assertThat(dueEndOffset(0)).isEqualTo(32_000);
    }
}
