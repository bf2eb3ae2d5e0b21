package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.volume.Buffering;

/** Decides at each tick what a busy file gives back. Not thread-safe. */
final class IdleWatch {
    /** A file that no sync has renewed for this many periods is idle. */
    private static final int IDLE_PERIODS = 10;

    /** The journal syncs such files far less often than those with pieces. */
    private static final int TICKS_PER_PERIOD_OF_APPENDS = 10;

    enum Release {
        NOTHING,
        MEMORY,
        MEMORY_AND_SPACE
    }

    private final int ticksPerPeriod;
    private int ticksSinceRenewal;
    private long lastEndPosition;

    IdleWatch(Buffering buffering) {
        ticksPerPeriod = buffering == Buffering.APPENDS ? TICKS_PER_PERIOD_OF_APPENDS : 1;
    }

    void renew() {
        ticksSinceRenewal = 0;
    }

    /**
     * @param endPosition the end of the bytes in memory
     */
    Release onTick(long endPosition) {
        boolean hasGrown = endPosition != lastEndPosition;
        lastEndPosition = endPosition;
        ticksSinceRenewal++;
        if (ticksSinceRenewal > IDLE_PERIODS * ticksPerPeriod) {
            return Release.MEMORY_AND_SPACE;
        }
        boolean isSyncLate =
                ticksSinceRenewal > ticksPerPeriod && ticksSinceRenewal % ticksPerPeriod == 0;
        return isSyncLate || !hasGrown ? Release.MEMORY : Release.NOTHING;
    }
}
