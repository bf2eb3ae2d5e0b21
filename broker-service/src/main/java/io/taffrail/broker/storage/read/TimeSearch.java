package io.taffrail.broker.storage.read;

import io.taffrail.broker.storage.segment.BatchScanner;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Finds records in a log by timestamp. */
final class TimeSearch {

    private final LogView view;
    private final long logStartOffset;

    TimeSearch(LogView view) {
        this.view = view;
        this.logStartOffset = view.logStartOffset();
    }

    /** The first record with at least that timestamp, or null if all are older. */
    @Nullable TimestampOffset firstNotOlder(long timestamp) throws IOException {
        for (int slot = view.slotOf(logStartOffset); slot < view.segmentCount(); slot++) {
            if (view.segment(slot).maxTimestamp() >= timestamp) {
                TimestampOffset found = lookUpInSegment(slot, timestamp);
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    /** The first record with the largest timestamp, or null if no record has a timestamp. */
    @Nullable TimestampOffset newest() throws IOException {
        int newestSlot = -1;
        long newest = -1;
        for (int slot = view.slotOf(logStartOffset); slot < view.segmentCount(); slot++) {
            long timestamp = view.segment(slot).maxTimestamp();
            if (timestamp > newest) {
                newest = timestamp;
                newestSlot = slot;
            }
        }
        if (newestSlot < 0) {
            return null;
        }
        TimestampOffset found = lookUpInSegment(newestSlot, newest);
        // An empty batch keeps the timestamp of the records that compaction removed from it.
        return found == null ? newestRecord() : found;
    }

    private @Nullable TimestampOffset newestRecord() throws IOException {
        TimestampOffset newest = null;
        for (int slot = view.slotOf(logStartOffset); slot < view.segmentCount(); slot++) {
            BatchScanner scanner = view.segment(slot).scanFrom(logStartOffset, view.sizeOf(slot));
            BatchHeader header = scanner.header();
            while (scanner.next()) {
                boolean isNewer =
                        header.recordCount() > 0
                                && header.lastOffset() >= logStartOffset
                                && (newest == null || header.maxTimestamp() > newest.timestamp());
                if (isNewer) {
                    TimestampOffset found =
                            BatchTimestampSearch.firstNotOlder(
                                    view.segment(slot).file(),
                                    scanner.position(),
                                    header,
                                    header.maxTimestamp(),
                                    logStartOffset);
                    newest = found == null ? newest : found;
                }
            }
            scanner.throwIfFaulty();
        }
        return newest;
    }

    private @Nullable TimestampOffset lookUpInSegment(int slot, long timestamp) throws IOException {
        Segment segment = view.segment(slot);
        long from = Math.max(logStartOffset, segment.timeIndex().offsetToScanFrom(timestamp));
        BatchScanner scanner = segment.scanFrom(from, view.sizeOf(slot));
        BatchHeader header = scanner.header();
        while (scanner.next()) {
            if (header.maxTimestamp() >= timestamp && header.lastOffset() >= from) {
                segment.prepare(scanner.position(), header.sizeInBytes());
                TimestampOffset found =
                        BatchTimestampSearch.firstNotOlder(
                                segment.file(), scanner.position(), header, timestamp, from);
                if (found != null) {
                    return found;
                }
            }
        }
        scanner.throwIfFaulty();
        return null;
    }
}
