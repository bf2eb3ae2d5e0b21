package io.taffrail.broker.storage.journal;

/**
 * Decides when large tails skip the journal. The journal is faster than syncing files that have
 * grown, but writes every byte a second time, which halves the throughput of a disk whose bandwidth
 * is the limit.
 *
 * <p>If syncing the segments leaves the checkpointer no idle time, large tails are synced in place
 * for as long as that stores more bytes per second.
 *
 * <p>Thread-safe.
 */
public final class WriteOnce {
    private static final long WINDOW_NS = 250_000_000;
    private static final double BUSY_SHARE = 0.9;
    private static final double GAIN_MIN = 1.1;

    /** The journal gets another trial, in case that the disk was slow only for a moment. */
    private static final long ONCE_NS_MAX = 30_000_000_000L;

    /** A trial that gains nothing costs throughput, so it is not repeated at once. */
    private static final long RETRY_NS = 5_000_000_000L;

    private boolean isOnce;
    private long changedNs;
    private long pauseNs;
    private double journalBytesPerNs;

    private long windowBeganNs;
    private long windowBytes;
    private long windowBusyNs;

    public WriteOnce(long nowNs) {
        changedNs = nowNs;
        windowBeganNs = nowNs;
    }

    /** Counts a large tail, and returns whether it is to be synced in place. */
    public synchronized boolean onLargeTail(int bytes, long nowNs) {
        if (isOnce && nowNs - windowBeganNs >= WINDOW_NS) {
            boolean isFaster = bytesPerNs(nowNs) > GAIN_MIN * journalBytesPerNs;
            if (!isFaster || nowNs - changedNs >= ONCE_NS_MAX) {
                // Only a trial that has failed at once says something about the disk.
                pauseNs = windowBeganNs == changedNs ? RETRY_NS : 0;
                change(nowNs);
            }
            beginWindow(nowNs);
        }
        windowBytes += bytes;
        return isOnce;
    }

    /** Reports the time that the checkpointer has spent on one piece of a segment. */
    public synchronized void onPieceSynced(long beganNs, long nowNs) {
        windowBusyNs += nowNs - beganNs;
        long windowNs = nowNs - windowBeganNs;
        if (!isOnce && windowNs >= WINDOW_NS) {
            if (windowBusyNs >= BUSY_SHARE * windowNs
                    && windowBytes > 0
                    && nowNs - changedNs >= pauseNs) {
                journalBytesPerNs = bytesPerNs(nowNs);
                change(nowNs);
            }
            beginWindow(nowNs);
        }
    }

    private double bytesPerNs(long nowNs) {
        return (double) windowBytes / (nowNs - windowBeganNs);
    }

    private void change(long nowNs) {
        isOnce = !isOnce;
        changedNs = nowNs;
    }

    private void beginWindow(long nowNs) {
        windowBeganNs = nowNs;
        windowBytes = 0;
        windowBusyNs = 0;
    }
}
