package io.taffrail.kernel.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class PageCacheTest {
    private static final int MB = 1 << 20;

    @TempDir Path directory;

    private final Disk disk = Disk.real();

    @Test
    void aLoadCachesOnlyItsRange() throws Exception {
        assumeTrue(disk.canPreallocate(directory), "needs ext4 or XFS");
        Path file = Files.write(directory.resolve("log"), new byte[8 * MB]);
        assertThat(disk.writeOut(file, 0, 8 * MB)).isTrue();
        // It evicts only pages that have been written out.
        assertThat(
                        new ProcessBuilder("dd", "if=" + file, "iflag=nocache", "count=0")
                                .start()
                                .waitFor())
                .isZero();
        assertThat(disk.cachedBytes(file, MB + 5, MB)).isZero();

        assertThat(disk.load(file, MB + 5, 2 * MB - 5)).isTrue();

        assertThat(disk.cachedBytes(file, MB + 7, 4 * MB)).isEqualTo(2 * MB - 7);
        assertThat(disk.cachedBytes(file, MB + 7, 9)).isEqualTo(9);
    }

    @Test
    void aWrittenRangeIsCachedWithoutALoad() throws Exception {
        assumeTrue(disk.canPreallocate(directory), "needs ext4 or XFS");
        Path file = Files.write(directory.resolve("log"), new byte[MB]);

        disk.prepareCachedBytes();

        assertThat(disk.cachedBytes(file, 0, MB)).isEqualTo(MB);
    }

    @Test
    void aMissingFileIsNotCreated() {
        Path file = directory.resolve("missing");
        assertThat(disk.load(file, 0, 1)).isFalse();
        assertThat(disk.writeOut(file, 0, 1)).isFalse();
        assertThat(disk.cachedBytes(file, 0, 1)).isZero();
        assertThat(directory).isEmptyDirectory();
    }
}
