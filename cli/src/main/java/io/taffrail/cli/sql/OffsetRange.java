package io.taffrail.cli.sql;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** A contiguous range of offsets in a partition. */
record OffsetRange(TopicPartition partition, long startOffset, long endOffset) {

    long records() {
        return endOffset - startOffset;
    }

    static long records(List<OffsetRange> ranges) {
        return ranges.stream().mapToLong(OffsetRange::records).sum();
    }

    /**
     * The newest records of all ranges. Each range keeps the same fraction.
     *
     * @param recordsMax the total number of records to keep
     */
    static List<OffsetRange> newest(List<OffsetRange> ranges, long recordsMax) {
        double share = (double) recordsMax / Math.max(1, records(ranges));
        if (share >= 1) {
            return ranges;
        }
        List<OffsetRange> newest = new ArrayList<>();
        long seen = 0;
        for (OffsetRange range : ranges) {
            // Rounded cumulatively, so that the sum is exact.
            long keptBefore = Math.round(share * seen);
            seen += range.records();
            long kept = Math.round(share * seen) - keptBefore;
            newest.add(new OffsetRange(range.partition, range.endOffset - kept, range.endOffset));
        }
        return newest;
    }

    /** Splits the range into pieces that threads can read in parallel. */
    List<OffsetRange> pieces(long recordsMax) {
        List<OffsetRange> pieces = new ArrayList<>();
        for (long start = startOffset; start < endOffset; start += recordsMax) {
            pieces.add(new OffsetRange(partition, start, Math.min(endOffset, start + recordsMax)));
        }
        return pieces;
    }
}
