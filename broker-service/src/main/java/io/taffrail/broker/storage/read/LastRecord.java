package io.taffrail.broker.storage.read;

import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.broker.storage.segment.BatchScanner;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.util.List;

/** Finds where the records of a range end. Markers, aborted records and gaps have offsets too. */
public final class LastRecord {
    /** The search runs on the partition's loop. */
    private static final int BATCHES_MAX = 4_096;

    private LastRecord() {}

    /**
     * The offset after the last batch with committed records, or the start if there is none.
     * Offsets that are not local, or too far from the end, count as records.
     */
    public static long endOffset(LogView log, long startOffset, long endOffset) throws IOException {
        long floor = Math.max(startOffset, log.logStartOffset());
        long end = endOffset;
        int batches = 0;
        for (long window = 2; end > floor && batches < BATCHES_MAX; window *= 2) {
            int slot = log.slotOf(end - 1);
            long from = Math.max(Math.max(floor, end - window), log.segment(slot).baseOffset());
            List<AbortedTransaction> aborted = log.indexedBetween(from, end);
            BatchScanner scanner = log.segment(slot).scanFrom(from, log.sizeOf(slot));
            BatchHeader header = scanner.header();
            long found = -1;
            while (scanner.next() && header.baseOffset() < end) {
                batches++;
                if (header.lastOffset() >= from && hasRecords(header, aborted)) {
                    found = header.nextOffset();
                }
            }
            scanner.throwIfFaulty();
            if (found >= 0) {
                return Math.min(found, end);
            }
            end = from;
            batches++;
        }
        return end;
    }

    private static boolean hasRecords(BatchHeader batch, List<AbortedTransaction> aborted) {
        return !batch.isControl()
                && batch.recordCount() > 0
                && aborted.stream()
                        .noneMatch(each ->
                                each.producerId() == batch.producerId()
                                        && each.firstOffset() <= batch.baseOffset()
                                        && batch.baseOffset() < each.lastOffset());
    }
}
