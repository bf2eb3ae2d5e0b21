package io.taffrail.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The copies that readers get of a cached block. */
class CachedBlockTest {

    private static final int BATCH_BYTES = 100;

    @Test
    void aReaderSharesTheBytesThatAResponseStillHolds() throws IOException {
        byte[] bytes = new byte[(int) Block.sizeBytes(BATCH_BYTES, 0)];
        Block.finish(ByteBuffer.wrap(bytes), BATCH_BYTES, List.of());
        var name = new ObjectName(ObjectName.Kind.RECORDS, 9, 3, 0xab);
        int crc = Extent.crcOf(bytes, 0, bytes.length);
        var extent = new Extent(5, 9, BATCH_BYTES, -1, 0, name, 0, bytes.length, crc);
        var cached = new CachedBlock(extent, List.of(bytes), new Chunks(16));
        ByteBuffer response = cached.open().bytes(0, BATCH_BYTES);

        var block = new WeakReference<>(cached.open());
        await().until(() -> {
            System.gc();
            return block.refersTo(null);
        });

        assertThat(cached.open().bytes(0, BATCH_BYTES).array()).isSameAs(response.array());
    }
}
