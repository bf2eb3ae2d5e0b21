package io.taffrail.gateway.canary;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The times at which records were read back, and the gaps between them. */
final class Arrivals {

    private static final double NS_PER_MS = TimeUnit.MILLISECONDS.toNanos(1);

    private final List<Long> atNs = new ArrayList<>();

    void add(long nowNs) {
        atNs.add(nowNs);
    }

    int count() {
        return atNs.size();
    }

    boolean hasAnySince(long sinceNs) {
        return !atNs.isEmpty() && atNs.getLast() - sinceNs >= 0;
    }

    /** The longest gap that ended before a moment; 0 with fewer than two records. */
    long longestBeforeNs(long momentNs) {
        long longest = 0;
        for (int i = 1; i < atNs.size() && atNs.get(i) - momentNs <= 0; i++) {
            longest = Math.max(longest, atNs.get(i) - atNs.get(i - 1));
        }
        return longest;
    }

    /** The longest gap that ended after a moment. */
    long longestAfterNs(long momentNs) {
        long longest = 0;
        for (int i = atNs.size() - 1; i > 0 && atNs.get(i) - momentNs > 0; i--) {
            longest = Math.max(longest, atNs.get(i) - atNs.get(i - 1));
        }
        return longest;
    }

    /** All times in ms relative to a moment, rounded to tenths; negative before it. */
    List<Double> fromMs(long momentNs) {
        return atNs.stream().map(at -> toMs(at - momentNs)).toList();
    }

    static double toMs(long ns) {
        return Math.round(ns / NS_PER_MS * 10) / 10.0;
    }
}
