package io.taffrail.kernel.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GradualDeletionTest {
    private static final int BYTES = 13 << 20;

    @TempDir Path directory;
    private Path file;

    @BeforeEach
    void write() throws IOException {
        file = Files.write(directory.resolve("segment"), new byte[BYTES]);
    }

    @Test
    void itFreesTheSpaceInStepsThatCutNoPage() throws IOException {
        assumeThat(Disk.real().exclusiveBytes(file)).isPositive();
        try (FileChannel open = FileChannel.open(file)) {
            Disk.real().deleteGradually(file);

            assertThat(file).doesNotExist();
            assertThat(open.size()).isEqualTo(4 << 20);
        }
    }

    @Test
    void itSparesTheContentsOfLinks() throws IOException {
        Path hard = Files.createLink(directory.resolve("hard"), file);
        Disk.real().deleteGradually(file);
        Disk.real().deleteGradually(Files.createSymbolicLink(file, hard));

        assertThat(file).doesNotExist();
        assertThat(hard).hasSize(BYTES);
    }
}
