package io.taffrail.gateway.search;

import org.jspecify.annotations.Nullable;

/** Detects that a range of the log lacks a record that a table listing must return. */
final class ExpectedOffsets {

    private final long from;
    private final long @Nullable [] expected;
    private int found;

    /**
     * @param expected ascending; null to expect every offset, because any may be needed
     */
    ExpectedOffsets(long from, long @Nullable [] expected) {
        this.from = from;
        this.expected = expected;
    }

    /** Called for the records of the range, in order. */
    void onRecord(long offset) {
        if (offset == next()) {
            found++;
        }
    }

    boolean isAnyMissingBefore(long offset) {
        return next() < offset;
    }

    private long next() {
        if (expected == null) {
            return from + found;
        }
        return found < expected.length ? expected[found] : Long.MAX_VALUE;
    }
}
