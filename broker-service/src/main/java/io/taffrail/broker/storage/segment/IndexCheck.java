package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;

/**
 * Finds indexes of a durable segment that are missing, truncated or damaged. It reads the indexes
 * and a few batch headers, and leaves no file open.
 */
public final class IndexCheck {

    /** How many bytes of batches are sampled at each of two positions. */
    private static final int SAMPLE_BYTES = 32 * 1024;

    private IndexCheck() {}

    /**
     * @param endOffset where the next segment begins, or {@link Long#MAX_VALUE}
     * @param unindexedBytesMax how long a segment can be without an entry in its offset index
     */
    public static boolean needsRebuild(
            Disk disk, Segment segment, long endOffset, long unindexedBytesMax) throws IOException {
        if (segment.sizeBytes() == 0) {
            return false;
        }
        OffsetIndex offsets = segment.offsetIndex();
        TimeIndex times = segment.timeIndex();
        if (times.file().isMalformed()
                || offsets.file().isMalformed()
                || times.entryCount() == 0
                || offsets.entryCount() == 0 && segment.sizeBytes() > unindexedBytesMax) {
            return true;
        }
        boolean disagrees =
                offsets.findFault(segment.sizeBytes()) != null
                        || times.findFault(endOffset) != null
                        || !hasNewestTimestamp(disk, segment);
        // If the batches are the damaged part, keep the indexes, which let readers skip past the
        // damage.
        return disagrees && isIntact(segment);
    }

    /** Whether its index of aborted transactions is usable; a missing one may be correct. */
    public static boolean isAbortedWellFormed(Segment segment, long endOffset) throws IOException {
        AbortedIndex aborted = segment.aborted();
        return aborted == null || aborted.isWellFormed(segment.baseOffset(), endOffset);
    }

    /** Retention uses the last entry, so a truncated time index would delete records early. */
    private static boolean hasNewestTimestamp(Disk disk, Segment segment) throws IOException {
        long newestMs = segment.timeIndex().lastTimestamp();
        long newestOffset = segment.timeIndex().lastOffset();
        try (AppendFile file = disk.open(segment.pathOf(LogFiles.LOG))) {
            for (long offset : new long[] {newestOffset, Long.MAX_VALUE}) {
                long start = segment.offsetIndex().positionAtOrBefore(offset);
                var scanner =
                        new BatchScanner(file, start, segment.sizeBytes(), segment.baseOffset());
                BatchHeader header = scanner.header();
                while (scanner.nextPosition() < start + SAMPLE_BYTES && scanner.next()) {
                    boolean hasEntry =
                            header.baseOffset() <= newestOffset
                                    && newestOffset <= header.lastOffset();
                    if (hasEntry
                            ? header.maxTimestamp() != newestMs
                            : header.maxTimestamp() > newestMs) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    private static boolean isIntact(Segment segment) throws IOException {
        var verifier = new BatchVerifier(segment, 0, segment.baseOffset(), segment.sizeBytes());
        while (verifier.next()) {
            // Stops before the first damaged batch.
        }
        return verifier.isAtEnd();
    }
}
