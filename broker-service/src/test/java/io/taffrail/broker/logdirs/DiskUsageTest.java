package io.taffrail.broker.logdirs;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.volume.OpenFiles;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskUsageTest {

    @TempDir private Path directory;

    @Test
    void aDiskIsReportedAsAlmostFullBeforeARaisedLimitRejectsProducers() throws IOException {
        long totalBytes = directory.toFile().getTotalSpace();
        long limit = directory.toFile().getUsableSpace() - totalBytes / 100;
        var dirs =
                LogDirs.open(
                        Disk.real(),
                        List.of(directory),
                        1,
                        "c",
                        UUID::randomUUID,
                        _ -> {},
                        Journal.Size.DEFAULT,
                        new VolumeLimits(limit, 0, new OpenFiles(8), Runnable::run));
        try {
            var usage = new DiskUsage(dirs);

            assertThat(usage.disks().getFirst().usableBytes()).isLessThan(totalBytes / 10);
            assertThat(usage.directories().join().getFirst().usableBytes())
                    .isLessThan(totalBytes / 10);
        } finally {
            dirs.close(_ -> -1);
        }
    }
}
