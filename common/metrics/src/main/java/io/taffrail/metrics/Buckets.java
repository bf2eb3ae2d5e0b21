package io.taffrail.metrics;

import java.time.Duration;
import java.util.stream.LongStream;

/**
 * Histogram bucket boundaries. There are few, because each adds a series per label value, and all
 * nodes use the same ones so that their histograms can be aggregated.
 */
public final class Buckets {

    /** Requests take from under a millisecond up to the clients' timeout of 30 seconds. */
    public static final Duration[] REQUESTS =
            micros(
                    500,
                    1_000,
                    2_000,
                    5_000,
                    10_000,
                    20_000,
                    50_000,
                    100_000,
                    200_000,
                    500_000,
                    1_000_000,
                    2_000_000,
                    5_000_000,
                    10_000_000,
                    30_000_000);

    /** A write to the page cache takes microseconds; the duration of a sync depends on the disk. */
    public static final Duration[] DISK =
            micros(
                    50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000,
                    500_000, 1_000_000, 5_000_000);

    private Buckets() {}

    private static Duration[] micros(long... bounds) {
        return LongStream.of(bounds)
                .mapToObj(micros -> Duration.ofNanos(micros * 1_000))
                .toArray(Duration[]::new);
    }
}
