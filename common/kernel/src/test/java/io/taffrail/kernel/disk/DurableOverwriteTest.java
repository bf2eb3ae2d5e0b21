package io.taffrail.kernel.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DurableOverwriteTest {
    private static final int BLOCK = AppendFile.BLOCK_BYTES;

    /** A direct write rejects these sizes, as some file systems reject all. */
    @Test
    void aRejectedDirectWriteGoesThroughThePageCache(@TempDir Path directory) throws IOException {
        var expected = new byte[4 * BLOCK];
        new Random(1).nextBytes(expected);
        Path path = directory.resolve("file");
        try (AppendFile file = Disk.real().open(path)) {
            file.append(ByteBuffer.allocate(100));

            file.overwriteDurably(ByteBuffer.wrap(expected, 0, 100), 0);
            ByteBuffer[] rest = {
                ByteBuffer.wrap(expected, 100, BLOCK),
                ByteBuffer.wrap(expected, 100 + BLOCK, 3 * BLOCK - 100)
            };
            file.appendUncached(rest, rest.length);
        }
        assertThat(Files.readAllBytes(path)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void readersSeeTheNewBlocksAlthoughTheOldOnesWereCached(
            boolean isAligned, @TempDir Path directory) throws IOException {
        var expected = new byte[4 * BLOCK];
        new Random(1).nextBytes(expected);
        ByteBuffer blocks =
                isAligned
                        ? ByteBuffer.allocateDirect(3 * BLOCK)
                                .alignedSlice(BLOCK)
                                .slice(0, 2 * BLOCK)
                        : ByteBuffer.allocate(2 * BLOCK);
        Path path = directory.resolve("file");
        try (AppendFile file = Disk.real().open(path)) {
            file.append(ByteBuffer.wrap(expected));
            file.sync();

            file.overwriteDurably(blocks.putInt(0, 7), BLOCK);

            blocks.get(0, expected, BLOCK, 2 * BLOCK);
            var read = ByteBuffer.allocate(expected.length);
            file.read(read, 0);
            assertThat(read.array()).isEqualTo(expected);
        }
        assertThat(Files.readAllBytes(path)).isEqualTo(expected);
    }
}
