package io.taffrail.gateway.dashboard;

import org.jspecify.annotations.Nullable;

/** Rounds numbers for the dashboard, so that smaller changes are not sent. */
final class Rounding {

    private static final long STEP_BYTES = 1 << 20;
    private static final long STEP_MS = 10_000;

    private Rounding() {}

    static double tenths(double value) {
        return Math.round(value * 10) / 10.0;
    }

    static @Nullable Double tenths(@Nullable Double value) {
        return value == null ? null : Double.valueOf(tenths(value.doubleValue()));
    }

    /** Rounds down to MiB. Negative values mean unknown and are unchanged. */
    static long bytes(long value) {
        return value < 0 ? value : value / STEP_BYTES * STEP_BYTES;
    }

    static @Nullable Long time(long timeMs) {
        return timeMs < 0 ? null : Long.valueOf(timeMs / STEP_MS * STEP_MS);
    }
}
