package io.taffrail.gateway.stream;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The ascending offsets of a chunk's records. Without gaps they take no memory. Not changed once
 * its chunk exists.
 */
final class RecordOffsets {

    private long first;
    private int count;
    private long @Nullable [] listed;

    void add(long offset) {
        if (count == 0) {
            first = offset;
        }
        if (listed == null && offset != first + count) {
            listed = new long[count];
            Arrays.setAll(listed, index -> first + index);
        }
        if (listed != null) {
            if (count == listed.length) {
                listed = Arrays.copyOf(listed, count + count / 2 + 1);
            }
            listed[count] = offset;
        }
        count++;
    }

    int count() {
        return count;
    }

    long get(int index) {
        return listed == null ? first + index : listed[index];
    }

    /** The index of the first offset at or after this one, or the count if there is none. */
    int indexFrom(long offset) {
        if (listed == null) {
            return offset <= first ? 0 : (int) Math.min(offset - first, count);
        }
        int found = Arrays.binarySearch(listed, 0, count, offset);
        return found >= 0 ? found : -found - 1;
    }

    long memoryBytes() {
        return listed == null ? 0 : 8L * listed.length;
    }
}
