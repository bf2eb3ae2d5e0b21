package io.taffrail.gateway.dashboard.series;

import java.util.EnumMap;
import java.util.Map;

/**
 * A series at all resolutions. A point of a coarser ring is the mean or the maximum of its step,
 * and is added when the step is over.
 */
final class Series {

    private final Map<Resolution, Folded> rings = new EnumMap<>(Resolution.class);
    private final boolean keepsLargest;
    private long activeMs;

    private final class Folded {
        final Resolution resolution;
        final Ring ring;
        long step = Long.MIN_VALUE;
        double sum;
        double largest;
        int count;

        Folded(Resolution resolution) {
            this.resolution = resolution;
            this.ring = new Ring(resolution.points());
        }

        void put(long timeMs, double value) {
            closeBefore(timeMs);
            step = resolution.step(timeMs);
            sum += value;
            largest = count == 0 ? value : Math.max(largest, value);
            count++;
        }

        void truncate(long timeMs) {
            ring.truncate(resolution.step(timeMs));
            if (step > resolution.step(timeMs)) {
                sum = 0;
                count = 0;
            }
        }

        /** Adds a point for the last step if it is over. */
        void closeBefore(long timeMs) {
            if (count > 0 && resolution.step(timeMs) != step) {
                ring.put(step, (float) (keepsLargest ? largest : sum / count));
                sum = 0;
                count = 0;
            }
        }
    }

    /**
     * @param keepsLargest whether coarser points keep the maximum, so that short peaks of a lag
     *     stay visible
     */
    Series(boolean keepsLargest) {
        this.keepsLargest = keepsLargest;
        for (Resolution resolution : Resolution.values()) {
            rings.put(resolution, new Folded(resolution));
        }
    }

    void put(long timeMs, double value, boolean isActive) {
        rings.values().forEach(folded -> folded.put(timeMs, value));
        if (isActive) {
            activeMs = timeMs;
        }
    }

    /** Closes the steps that ended before a time. */
    void closeBefore(long timeMs) {
        rings.values().forEach(folded -> folded.closeBefore(timeMs));
    }

    /** Drops the points of the steps that have not ended at a time. */
    void truncate(long timeMs) {
        rings.values().forEach(folded -> folded.truncate(timeMs));
        activeMs = Math.min(activeMs, timeMs);
    }

    Ring ring(Resolution resolution) {
        Folded folded = rings.get(resolution);
        if (folded == null) {
            throw new IllegalStateException("there is a ring for each resolution");
        }
        return folded.ring;
    }

    /** When the series was last active, in epoch milliseconds. */
    long activeMs() {
        return activeMs;
    }
}
