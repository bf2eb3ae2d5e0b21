package io.taffrail.broker.storage.read;

import io.taffrail.kernel.disk.ReadableFile;
import org.jspecify.annotations.Nullable;

/** The result of reading a log. */
public sealed interface ReadResult {

    /**
     * Whole batches that are adjacent in one file. The first may start before the requested offset;
     * clients skip those records.
     *
     * @param file the file that contains them, or null if there are none
     * @param sizeInBytes 0 if there is nothing to read yet
     * @param firstBatchBaseOffset the base offset of the first batch, or the requested offset
     * @param isFirstEmpty whether compaction has removed all records of the first batch
     * @param availableBytes what a read without a byte limit would return; {@link #MORE_SEGMENTS}
     *     if the next segment also has records to read
     */
    record LogSlice(
            @Nullable ReadableFile file,
            long position,
            int sizeInBytes,
            long firstBatchBaseOffset,
            boolean isFirstEmpty,
            long availableBytes)
            implements ReadResult {

        public static final long MORE_SEGMENTS = Long.MAX_VALUE;

        static LogSlice empty(long startOffset) {
            return empty(startOffset, 0);
        }

        public static LogSlice empty(long startOffset, long availableBytes) {
            return new LogSlice(null, 0, 0, startOffset, false, availableBytes);
        }

        public boolean isEmpty() {
            return sizeInBytes == 0;
        }
    }

    /** The offset is before the log's start or beyond its end. */
    record OutOfRange(long startOffset, long logStartOffset, long endOffset)
            implements ReadResult {}
}
