package io.taffrail.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** How partitions that are streamed at the same time share the memory for their records. */
class FeedLimitsTest {

    private static final int FETCH_BYTES = 1 << 20;
    private static final long MEMORY_BYTES = 16L << 20;

    private final FeedLimits limits = new FeedLimits(FETCH_BYTES, 5_000, 4L << 20, MEMORY_BYTES);

    @Test
    void aFewPartitionsFetchTheMaximum() {
        assertThat(limits.fetchBytesOf(1)).isEqualTo(FETCH_BYTES);
        assertThat(limits.fetchBytesOf(4)).isEqualTo(FETCH_BYTES);
    }

    @Test
    void manyPartitionsFetchAndKeepLessEach() {
        assertThat(limits.fetchBytesOf(100)).isLessThan(FETCH_BYTES / 10);
        assertThat(100 * limits.memoryBytesOf(100)).isLessThanOrEqualTo(MEMORY_BYTES);
    }

    @Test
    void aFetchHasAMinimumSize() {
        assertThat(limits.fetchBytesOf(1_000_000)).isEqualTo(16 * 1024);
    }

    @Test
    void aLaggingSubscriberCanAlwaysRead() {
        assertThat(new FeedLimits(FETCH_BYTES, 5_000, FETCH_BYTES, 1).catchUpReads()).isEqualTo(1);
        assertThat(limits.catchUpReads()).isEqualTo(4);
    }
}
