package io.taffrail.broker.storage.segment;

/**
 * Which part of a file or log is known to be correct, in bytes or in offsets. What this run of the
 * broker has written is; what it found on the disk is checked before it is first served.
 *
 * <p>Keeps one range, which grows as readers go on. A reader far from it has its part checked
 * again. Any thread.
 */
public final class VerifiedRange {

    private record Range(long from, long to) {}

    private static final Range NOTHING = new Range(0, 0);

    private volatile long foundEnd;
    private volatile Range proven = NOTHING;

    /**
     * @param foundEnd where it ended when it was opened; what is behind is our own
     */
    public VerifiedRange(long foundEnd) {
        this.foundEnd = foundEnd;
    }

    /** Where a check must begin for a reader up to the end; the end for nowhere. */
    public long unprovenFrom(long from, long end) {
        long found = foundEnd;
        if (from >= found) {
            return end;
        }
        Range now = proven;
        boolean isWithin = now.from <= from && from < now.to;
        if (!isWithin) {
            return from;
        }
        return now.to >= Math.min(end, found) ? end : now.to;
    }

    /** This part, from the beginning of a batch to the end of one, is correct. */
    public synchronized void add(long from, long upTo) {
        // Who read before a cut may say so after it, and a batch need not end there any more.
        long to = Math.min(upTo, foundEnd);
        if (from >= to) {
            return;
        }
        Range now = proven;
        if (now.to == now.from) {
            proven = new Range(from, to);
        } else if (from <= now.to && to >= now.from) {
            proven = new Range(Math.min(from, now.from), Math.max(to, now.to));
        }
    }

    /** It was truncated to the end of a batch: what comes behind that is our own. */
    public synchronized void cut(long end) {
        foundEnd = Math.min(foundEnd, end);
        Range now = proven;
        proven = now.from >= end ? NOTHING : new Range(now.from, Math.min(now.to, end));
    }
}
