package io.taffrail.gateway.stream;

import java.util.Arrays;

/**
 * The records of one chunk in one encoding, in a single array. Record 0 starts at {@code begin} and
 * record i ends at {@code ends[i]}, so any run of records is one byte range. If records cannot be
 * extracted from a batch, the whole batch belongs to its last record and the others have no bytes.
 * Shared by all subscribers.
 */
public record EncodedRecords(byte[] bytes, int begin, int[] ends, int count) {

    /** The memory of both arrays, with their headers. */
    public long memoryBytes() {
        return 128L + bytes.length + 4L * ends.length;
    }

    /** A copy of the first records, which retains no memory for the others. */
    public EncodedRecords first(int records) {
        return new EncodedRecords(
                Arrays.copyOf(bytes, start(records)), begin, Arrays.copyOf(ends, records), records);
    }

    public int start(int record) {
        return record == 0 ? begin : ends[record - 1];
    }

    /** The size of the records from {@code from} to {@code to}, exclusive. */
    public int length(int from, int to) {
        return start(to) - start(from);
    }

    /**
     * A valid end for a run that starts at {@code from}: the last one up to {@code to}, or else the
     * first one after it, so that even a batch that exceeds all limits is sent.
     */
    public int wholeUpTo(int from, int to) {
        int end = to;
        while (end > from && length(end - 1, end) == 0) {
            end--;
        }
        if (end > from) {
            return end;
        }
        end = to;
        while (end < count && length(from, end) == 0) {
            end++;
        }
        return end;
    }

    /**
     * The end of the longest run that starts at {@code from} and fits the byte limit. The run has
     * at least one record.
     */
    public int within(int from, int to, int bytesMax) {
        int low = from + 1;
        int high = to;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (length(from, middle) <= bytesMax) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** The first record that starts at or after that byte position. */
    public int recordFrom(int position) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (start(middle) < position) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
