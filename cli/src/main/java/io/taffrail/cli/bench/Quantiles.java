package io.taffrail.cli.bench;

import java.util.Arrays;

/** Keeps all samples, so that quantiles are exact. */
final class Quantiles {

    private static final int MAX = 1_000_000;

    private long[] timesNs = new long[1_024];
    private int size;

    void add(long ns) {
        if (size == timesNs.length) {
            timesNs = Arrays.copyOf(timesNs, Math.min(MAX, 2 * size));
        }
        timesNs[size++] = ns;
    }

    boolean isFull() {
        return size == MAX;
    }

    int size() {
        return size;
    }

    /**
     * @param q the quantile, such as 0.99
     * @return the smallest sample that this fraction of all samples does not exceed, in
     *     milliseconds; 0 if there are none
     */
    double ms(double q) {
        if (size == 0) {
            return 0;
        }
        long[] sorted = Arrays.copyOf(timesNs, size);
        Arrays.sort(sorted);
        int rank = (int) Math.ceil(q * size);
        return sorted[Math.clamp(rank - 1, 0, size - 1)] / 1e6;
    }
}
