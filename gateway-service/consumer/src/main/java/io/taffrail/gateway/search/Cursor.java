package io.taffrail.gateway.search;

import io.taffrail.gateway.link.TopicPartition;

/** Where a search stands in one partition. Owned by the thread of the search. */
final class Cursor {

    private final TopicPartition partition;
    private final long end;
    private long position;
    private long fetchOffset;
    private boolean isFailing;

    Cursor(TopicPartition partition, long position, long end) {
        this.partition = partition;
        this.position = position;
        this.fetchOffset = position;
        this.end = end;
    }

    TopicPartition partition() {
        return partition;
    }

    /** Everything before it was searched. */
    long position() {
        return position;
    }

    long end() {
        return end;
    }

    /** Where the next fetch begins. */
    long fetchOffset() {
        return fetchOffset;
    }

    boolean isFetched() {
        return fetchOffset >= end;
    }

    boolean isSearched() {
        return position >= end;
    }

    /** Whether its last fetch was refused. */
    boolean isFailing() {
        return isFailing;
    }

    void answered(boolean isRefusal) {
        isFailing = isRefusal;
    }

    void fetchedUpTo(long offset) {
        fetchOffset = offset;
    }

    /**
     * @return how many offsets were passed
     */
    long searchedUpTo(long offset) {
        long next = Math.min(offset, end);
        long passed = next - position;
        position = next;
        return passed;
    }
}
