package io.taffrail.gateway.dashboard.series;

import java.util.Arrays;

/**
 * The latest points of a series at one resolution, in an array that grows as needed, at four bytes
 * per point. Points are addressed by their step number since the epoch.
 */
final class Ring {

    private static final int POINTS_MIN = 64;
    private static final long NONE = Long.MIN_VALUE;

    private final int pointsMax;
    private float[] points;
    private long firstStep = NONE;
    private long lastStep = NONE;

    Ring(int pointsMax) {
        this.pointsMax = pointsMax;
        this.points = new float[Math.min(POINTS_MIN, pointsMax)];
    }

    /**
     * Adds the point of a step. Skipped steps have no value, except that a single skipped step,
     * which a late timer causes, gets the same value. A step that is not after the last one is
     * ignored.
     */
    void put(long step, float value) {
        if (firstStep == NONE) {
            firstStep = step;
        } else if (step > lastStep) {
            makeRoomFor(step);
            boolean isJump = step == lastStep + 2;
            for (long missing = Math.max(lastStep + 1, firstStep); missing < step; missing++) {
                points[at(missing)] = isJump ? value : Float.NaN;
            }
        } else {
            return;
        }
        lastStep = step;
        points[at(step)] = value;
    }

    /** Drops the points from a step on. */
    void truncate(long endStep) {
        lastStep = Math.min(lastStep, endStep - 1);
        if (lastStep < firstStep) {
            firstStep = NONE;
        }
    }

    /** Grows the array up to its limit; then drops the oldest points. */
    private void makeRoomFor(long step) {
        long needed = step - firstStep + 1;
        if (needed > points.length && points.length < pointsMax) {
            int size = (int) Math.min(pointsMax, Math.max(needed, points.length * 2L));
            float[] larger = new float[size];
            Arrays.fill(larger, Float.NaN);
            for (long kept = Math.max(firstStep, step - size + 1); kept <= lastStep; kept++) {
                larger[(int) Math.floorMod(kept, (long) size)] = points[at(kept)];
            }
            points = larger;
        }
        firstStep = Math.max(firstStep, step - points.length + 1);
    }

    private int at(long step) {
        return (int) Math.floorMod(step, (long) points.length);
    }

    /** NaN for a step without a value. */
    float get(long step) {
        boolean isPresent = firstStep != NONE && step >= firstStep && step <= lastStep;
        return isPresent ? points[at(step)] : Float.NaN;
    }

    /** The oldest step that may have a value; {@link Long#MAX_VALUE} before the first. */
    long firstStep() {
        return firstStep == NONE ? Long.MAX_VALUE : firstStep;
    }
}
