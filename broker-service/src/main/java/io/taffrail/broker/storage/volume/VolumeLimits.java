package io.taffrail.broker.storage.volume;

import io.taffrail.broker.storage.scheduler.Scheduling;
import java.util.concurrent.Executor;

/**
 * The resources of a broker's log directories.
 *
 * @param freeBytesMin the free space below which producers are rejected, or {@link #BY_SIZE}
 * @param reserveBytes the size of each directory's reserve, or {@link #BY_SIZE}
 * @param deletions removes files, so that event loops do not wait for that
 * @param tails the memory for the newest bytes of busy logs
 */
public record VolumeLimits(
        long freeBytesMin,
        long reserveBytes,
        OpenFiles openFiles,
        Executor deletions,
        TailPool tails,
        Scheduling scheduling) {
    /** Derives the value from the size of the disk. */
    public static final long BY_SIZE = -1;

    /** Without threads for cold reads. */
    public VolumeLimits(
            long freeBytesMin,
            long reserveBytes,
            OpenFiles openFiles,
            Executor deletions,
            TailPool tails) {
        this(freeBytesMin, reserveBytes, openFiles, deletions, tails, Scheduling.ON_CALLER);
    }

    /** Without memory for tails. */
    public VolumeLimits(
            long freeBytesMin, long reserveBytes, OpenFiles openFiles, Executor deletions) {
        this(freeBytesMin, reserveBytes, openFiles, deletions, TailPool.none());
    }

    /** No limits, no reserve and no background work. */
    public static VolumeLimits none() {
        return new VolumeLimits(0, 0, new OpenFiles(Integer.MAX_VALUE), Runnable::run);
    }
}
