package io.taffrail.broker.storage.scheduler;

/**
 * How many bytes of background work may be in flight: what the disk transfers in the time that a
 * commit can afford to wait. It measures the speed from all transfers.
 */
final class DiskWindow {
    private static final int STEPS_MAX = 32;
    private static final long WAIT_NS_MIN = 3_000_000;

    /** A disk with a high latency needs more in flight to reach its bandwidth. */
    private static final int WAIT_COMMITS = 3;

    private static final long IDLE_AFTER_NS = 5_000_000_000L;
    private static final int IDLE_FACTOR = 8;
    private static final long SAMPLE_NS = 200_000_000;

    /** Steps grow with the unwritten segments, until they keep up with the commits. */
    private static final int BACKLOG_DIVISOR = 32;

    private final int bytesMin;
    private int bytes;
    private int commitBytes;
    private long fastestCommitNs = Long.MAX_VALUE;
    private long committedNs;
    private int inFlight;

    private long changedNs;

    // The current sample.
    private long busyNs;
    private long movedBytes;
    private long backlogBytes;

    DiskWindow(int bytesMin, long nowNs) {
        this.bytesMin = bytesMin;
        this.bytes = bytesMin;
        this.commitBytes = bytesMin;
        this.committedNs = nowNs;
    }

    /** A multiple of the minimum. */
    int bytes() {
        return bytes;
    }

    /** The same limit for a commit, which the next one waits for too. It ignores the backlog. */
    int commitBytes() {
        return commitBytes;
    }

    void onBegan(long nowNs) {
        advance(nowNs);
        inFlight++;
    }

    void onEnded(long transferredBytes, long nowNs) {
        advance(nowNs);
        inFlight--;
        movedBytes += transferredBytes;
        if (busyNs >= SAMPLE_NS) {
            // A cache or a burst credit makes a disk look fast for a moment.
            long affordable =
                    Math.min(2L * bytes, (long) ((double) movedBytes / busyNs * waitNs(nowNs)));
            bytes =
                    bytesMin
                            * Math.clamp(
                                    Math.max(affordable, backlogBytes / BACKLOG_DIVISOR) / bytesMin,
                                    1,
                                    STEPS_MAX);
            commitBytes = Math.clamp(affordable, bytesMin, STEPS_MAX * bytesMin);
            busyNs = 0;
            movedBytes = 0;
            backlogBytes = 0;
        }
    }

    void onCommitted(long tookNs, long nowNs) {
        if (isIdle(nowNs)) {
            bytes = bytesMin * Math.max(1, bytes / bytesMin / IDLE_FACTOR);
            commitBytes = bytes;
        }
        fastestCommitNs = Math.min(fastestCommitNs, tookNs);
        committedNs = nowNs;
    }

    void onBacklog(long unwrittenBytes) {
        backlogBytes = Math.max(backlogBytes, unwrittenBytes);
    }

    private void advance(long nowNs) {
        busyNs += inFlight > 0 ? nowNs - changedNs : 0;
        changedNs = nowNs;
    }

    private long waitNs(long nowNs) {
        long waitNs =
                fastestCommitNs == Long.MAX_VALUE
                        ? WAIT_NS_MIN
                        : Math.max(WAIT_NS_MIN, WAIT_COMMITS * fastestCommitNs);
        return isIdle(nowNs) ? IDLE_FACTOR * waitNs : waitNs;
    }

    private boolean isIdle(long nowNs) {
        return nowNs - committedNs > IDLE_AFTER_NS;
    }
}
