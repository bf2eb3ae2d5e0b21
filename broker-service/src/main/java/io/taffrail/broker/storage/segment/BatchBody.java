package io.taffrail.broker.storage.segment;

import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads whole batches into a reused buffer to verify them. */
public final class BatchBody {

    private static final int BYTES_MIN = 64 * 1024;

    private final BatchHeader header = new BatchHeader();
    // Allocated lazily, because most logs need no verification.
    private ByteBuffer bytes = ByteBuffer.allocate(0);

    /** Whether the batch at that file position is complete and matches its CRC. */
    public boolean isIntact(AppendFile file, long position, int sizeBytes) throws IOException {
        if (bytes.capacity() < sizeBytes) {
            bytes = ByteBuffer.allocate(Math.max(BYTES_MIN, sizeBytes));
        }
        bytes.clear().limit(sizeBytes);
        file.read(bytes, position);
        bytes.flip();
        return bytes.limit() == sizeBytes && header.wrap(bytes, 0).isCrcValid();
    }
}
