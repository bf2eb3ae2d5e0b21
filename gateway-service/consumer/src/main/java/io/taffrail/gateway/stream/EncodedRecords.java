package io.taffrail.gateway.stream;

import java.util.Arrays;

/**
 * The records of one chunk in one encoding, as one array, in which record 0 starts at {@code begin}
 * and record i ends at {@code ends[i]}, so that any run of records is one range. Where records
 * cannot be cut out of a batch, the whole batch belongs to its last record and the others have no
 * bytes. Shared by all subscribers.
 */
public record EncodedRecords(byte[] bytes, int begin, int[] ends, int count) {

    /** The memory of both arrays, with their headers. */
    public long memoryBytes() {
        return 128L + bytes.length + 4L * ends.length;
    }

    /** A copy of the first records, which keeps no memory for the others. */
    public EncodedRecords first(int records) {
        return new EncodedRecords(
                Arrays.copyOf(bytes, start(records)), begin, Arrays.copyOf(ends, records), records);
    }

    public int start(int record) {
        return record == 0 ? begin : ends[record - 1];
    }

    /** The bytes of the records from {@code from} up to but without {@code to}. */
    public int length(int from, int to) {
        return start(to) - start(from);
    }

    /**
     * Where a run that begins at {@code from} can end: the last such place up to {@code to}, or the
     * first one behind it, so that even a batch above all bounds is sent.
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
     * Where a run that begins at {@code from} ends when it should have no more than that many
     * bytes. It has one record at least.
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

    /** The record that begins at that position of the bytes, or the next one behind it. */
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
