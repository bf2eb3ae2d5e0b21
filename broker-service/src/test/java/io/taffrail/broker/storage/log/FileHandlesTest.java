package io.taffrail.broker.storage.log;

import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static io.taffrail.broker.storage.log.LogFixture.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.WatchedDisk;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.volume.OpenFiles;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.SharedChannel;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A broker has thousands of logs and a limit on file handles, so closed logs and deleted segments
 * must release theirs.
 */
class FileHandlesTest {

    private static final int BATCHES = 20;
    private static final String FIRST = "00000000000000000000";

    @TempDir Path directory;

    private final WatchedDisk disk = new WatchedDisk();
    private LogFixture at;

    @BeforeEach
    void openLog() throws IOException {
        at = new LogFixture(directory.resolve("orders-0"));
        at.config = LogConfig.DEFAULT.withSegmentBytes(1000).withIndexIntervalBytes(100);
        at.openOn(disk, false);
    }

    @Test
    void aLogThatIsClosedHoldsNoHandle() throws IOException {
        fill();
        assertThat(disk.openFiles()).as("while it is open").contains(FIRST + ".index");
        at.log.close();
        assertThat(disk.openFiles()).isEmpty();
    }

    @Test
    void aLogThatIsClosedUncleanlyHoldsNoHandle() throws IOException {
        fill();
        at.log.closeFiles();
        assertThat(disk.openFiles()).isEmpty();
    }

    @Test
    void aSegmentThatRetentionDeletesReleasesItsHandlesWithItsFiles() throws IOException {
        fill();
        at.log.configure(at.config.withRetention(-1, 1500));
        at.log.maintain(BATCHES, Long.MAX_VALUE, NOW_MS);
        at.sync();
        assertThat(disk.openFiles())
                .as("readers may still be on them")
                .contains(FIRST + ".index", FIRST + ".timeindex", FIRST + ".log");

        at.log.maintain(BATCHES, Long.MAX_VALUE, NOW_MS + at.config.fileDeleteDelayMs());

        assertThat(at.file(FIRST + ".index.deleted")).doesNotExist();
        assertThat(disk.openFiles())
                .isNotEmpty()
                .allSatisfy(name -> assertThat(at.file(name)).exists());
    }

    @Test
    void closingALogAlsoClosesSegmentsThatAwaitDeletion() throws IOException {
        fill();
        at.log.configure(at.config.withRetention(-1, 1500));
        at.log.maintain(BATCHES, Long.MAX_VALUE, NOW_MS);
        at.sync();
        at.log.close();
        assertThat(disk.openFiles()).isEmpty();
    }

    @Test
    void aFullyTruncatedLogEventuallyReleasesItsOldHandles() throws IOException {
        fill();
        at.log.truncateFullyAndStartAt(1000, NOW_MS);
        at.sync();
        at.log.maintain(1000, Long.MAX_VALUE, NOW_MS + at.config.fileDeleteDelayMs());
        assertThat(disk.openFiles()).noneMatch(name -> name.startsWith(FIRST));
    }

    @Test
    void openingALogKeepsNoIndexOpen() throws IOException {
        fill();
        at.log.close();
        at.openOn(disk, true);
        assertThat(disk.openFiles())
                .isNotEmpty()
                .allSatisfy(name -> assertThat(name).endsWith(".log"));
    }

    @Test
    void aLogWithMoreSegmentsThanTheLimitIsWrittenAndRead() throws IOException {
        at.log.close();
        at.limits = new VolumeLimits(0, 0, new OpenFiles(2), Runnable::run);
        at.openOn(disk, true);
        fill();
        assertThat(at.readAll()).hasSize(BATCHES);
        assertThat(at.log.view().lookupByTimestamp(NOW_MS)).isNotNull();
        assertThat(disk.openFiles()).hasSize(2);
    }

    @Test
    void aFileThatAResponseHasPinnedStaysOpen() throws IOException {
        at.log.close();
        at.limits = new VolumeLimits(0, 0, new OpenFiles(2), Runnable::run);
        at.openOn(disk, true);
        fill();
        SharedChannel file =
                ((LogSlice) at.log.view().read(0, 1000, BATCHES, true)).file().channelOrNull();
        FileChannel pinned = file.tryPin(0, 1);
        assertThat(file.tryPin(0, 1)).as("beyond half of the limit").isNull();
        at.readAll();
        assertThat(pinned.isOpen()).isTrue();

        file.transferTo(0, 1, Channels.newChannel(OutputStream.nullOutputStream()));
        file.unpin();
        at.readAll();
        assertThat(pinned.isOpen()).isFalse();
    }

    private void fill() throws IOException {
        for (int i = 0; i < BATCHES; i++) {
            at.append(batch(1));
        }
        at.sync();
        assertThat(at.log.view().segmentCount()).isGreaterThan(2);
        assertThat(Files.exists(at.file(FIRST + ".index"))).isTrue();
    }
}
