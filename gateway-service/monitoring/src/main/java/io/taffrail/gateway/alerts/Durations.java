package io.taffrail.gateway.alerts;

/** Formats durations for display, in a single unit. */
public final class Durations {

    private Durations() {}

    public static String ofSeconds(long seconds) {
        if (seconds < 120) {
            return seconds + " s";
        }
        return seconds < 7_200 ? seconds / 60 + " min" : seconds / 3_600 + " h";
    }

    public static String ofMs(long ms) {
        return ofSeconds(ms / 1_000);
    }
}
