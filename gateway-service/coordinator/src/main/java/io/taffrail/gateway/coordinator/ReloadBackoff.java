package io.taffrail.gateway.coordinator;

/**
 * The backoff before a coordinator partition reloads its log after a bug. A bug that recurs at
 * once, for example because the log itself triggers it, is retried less and less often. Owned by
 * the partition's loop.
 */
final class ReloadBackoff {

    private static final long FIRST_MS = 50;

    /** Bugs less than this far apart count as consecutive. */
    private static final long APART_NS = 60_000_000_000L;

    private static final int DOUBLINGS_MAX = 10;

    private int inARow;
    private long lastNs;

    /** The pause after a bug that has just occurred. There is none after the first. */
    long nextMs(long nowNs) {
        boolean isInARow = inARow > 0 && nowNs - lastNs < APART_NS;
        long pauseMs = isInARow ? FIRST_MS << Math.min(inARow, DOUBLINGS_MAX) : 0;
        inARow = isInARow ? inARow + 1 : 1;
        lastNs = nowNs;
        return pauseMs;
    }
}
