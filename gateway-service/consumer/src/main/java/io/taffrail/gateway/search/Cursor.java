package io.taffrail.gateway.search;

import io.taffrail.gateway.clusterclient.TopicPartition;

/** The position of a search in one partition. Owned by the search's thread. */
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

    /** Everything before this offset has been searched. */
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

    /** Whether its last fetch failed. */
    boolean isFailing() {
        return isFailing;
    }

    void setFailing(boolean hasFailed) {
        isFailing = hasFailed;
    }

    void fetchedUpTo(long offset) {
        fetchOffset = offset;
    }

    /**
     * @return how many offsets the position advanced
     */
    long searchedUpTo(long offset) {
        long next = Math.min(offset, end);
        long passed = next - position;
        position = next;
        return passed;
    }
}
