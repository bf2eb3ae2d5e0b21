package io.taffrail.broker.api;

import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.read.ReadableLog;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.GapBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The transaction marker that a consumer receives in place of an empty batch at the end of a
 * response. Mirrored and restored logs have such batches where the original has markers. KafkaJS
 * would fetch one forever, and librdkafka would never commit past it.
 */
final class ClosingMarker {

    private ClosingMarker() {}

    /**
     * @param upToOffset the limit of the read that returned the slice
     * @return null unless the slice's last batch is empty
     */
    static @Nullable ByteBuffer of(ReadableLog log, LogSlice slice, long upToOffset)
            throws IOException {
        ReadableFile file = slice.file();
        if (file == null) {
            return null;
        }
        long position = slice.position() + slice.sizeInBytes() - BatchHeader.SIZE_BYTES;
        ByteBuffer bytes = ByteBuffer.allocate(BatchHeader.SIZE_BYTES);
        file.read(bytes, position);
        var last = new BatchHeader();
        boolean looksEmpty =
                last.wrapIfComplete(bytes.flip(), 0)
                        && last.recordCount() == 0
                        && last.baseOffset() >= slice.firstBatchBaseOffset()
                        && last.isCrcValid();
        // A record's value can end with the same bytes.
        return looksEmpty
                        && log.read(last.lastOffset(), 1, upToOffset, true) instanceof LogSlice at
                        && at.isFirstEmpty()
                        && at.position() == position
                        && at.firstBatchBaseOffset() == last.baseOffset()
                ? GapBatch.asMarker(last)
                : null;
    }
}
