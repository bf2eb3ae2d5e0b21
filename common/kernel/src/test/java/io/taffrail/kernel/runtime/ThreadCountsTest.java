package io.taffrail.kernel.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadCountsTest {

    @ParameterizedTest
    @CsvSource({
        "1, 256, 1, 1",
        "2, 256, 1, 2",
        "4, 256, 2, 4",
        "32, 256, 4, 4",
        "32, 4096, 8, 8",
        "32, 8192, 16, 16",
        "128, 65536, 16, 16",
        "2, 8192, 1, 2"
    })
    void threadsFollowTheCoresAsFarAsTheHeapAllows(int cores, long heapMb, int loops, int network) {
        var counts = new ThreadCounts(cores, heapMb << 20);

        assertThat(counts.partitionLoops()).isEqualTo(loops);
        assertThat(counts.networkThreads()).isEqualTo(network);
        assertThat(counts.isLimitedByHeap()).isEqualTo(cores == 32 && heapMb < 8192);
        assertThat(
                        new ThreadCounts(cores, (long) counts.wantedHeapGigabytes() << 30)
                                .isLimitedByHeap())
                .isFalse();
    }
}
