package io.taffrail.broker.storage.segment;

import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Verifies the checksums of batches through a small, reused buffer. */
public final class BatchBody {

    private static final int CHUNK_BYTES = 64 * 1024;

    private final BatchHeader header = new BatchHeader();
    private final CRC32C crc = new CRC32C();

    // Allocated lazily, because most logs need no verification.
    private ByteBuffer chunk = ByteBuffer.allocate(0);

    /** Whether the batch at that file position is complete and matches its CRC. */
    public boolean isIntact(ReadableFile file, long position, int sizeBytes) throws IOException {
        if (chunk.capacity() == 0) {
            chunk = ByteBuffer.allocate(CHUNK_BYTES);
        }
        crc.reset();
        int expected = 0;
        for (int done = 0; done < sizeBytes; done += chunk.limit()) {
            chunk.clear().limit(Math.min(CHUNK_BYTES, sizeBytes - done));
            file.read(chunk, position + done);
            if (chunk.hasRemaining()) {
                return false;
            }
            chunk.flip();
            if (done == 0) {
                expected = header.wrap(chunk, 0).crc();
                chunk.position(BatchHeader.CHECKSUMMED_FROM);
            }
            crc.update(chunk);
        }
        return (int) crc.getValue() == expected;
    }
}
