package io.taffrail.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.taffrail.kernel.memory.SharedPool;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileRegionChunksTest {

    @Test
    void chunksAreSmallWhileOtherReadersHoldThePool(@TempDir Path directory) throws IOException {
        var memory = new SharedPool(1 << 20);
        try (var file =
                FileChannel.open(Files.write(directory.resolve("segment"), new byte[200_000]))) {
            var pieces =
                    new FileRegionChunks(
                            SharedFileRegion.of(new RegionRecords(file, 0, 200_000)), memory);
            assertThat(nextBytes(pieces)).isEqualTo(64 * 1024);

            memory.add(memory.bytesMax());
            assertThat(nextBytes(pieces)).isEqualTo(16 * 1024);
            memory.release(memory.bytesMax());
            assertThat(memory.takenBytes()).isEqualTo(16 * 1024);

            pieces.close();
            assertThat(memory.takenBytes()).isZero();
        }
    }

    private static int nextBytes(FileRegionChunks pieces) throws IOException {
        ByteBuf piece = pieces.readChunk(UnpooledByteBufAllocator.DEFAULT);
        int bytes = piece.readableBytes();
        piece.release();
        return bytes;
    }
}
