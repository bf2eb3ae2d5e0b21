package io.taffrail.broker.storage.segment;

/**
 * The part of a file or log that is known to be intact, in bytes or offsets. Data written by this
 * run of the broker is trusted; data found on disk is verified before it is first served.
 *
 * <p>Keeps one range, which grows as readers advance. Reads far from it are verified each time.
 * Thread-safe.
 */
public final class VerifiedRange {

    private record Range(long from, long to) {}

    private static final Range NOTHING = new Range(0, 0);

    private volatile long foundEnd;
    private volatile Range verified = NOTHING;

    /**
     * @param foundEnd the end at the time of opening; later data was written by this run
     */
    public VerifiedRange(long foundEnd) {
        this.foundEnd = foundEnd;
    }

    /** Where verification must start for a read up to the end; the end itself if none is needed. */
    public long unverifiedFrom(long from, long end) {
        long found = foundEnd;
        if (from >= found) {
            return end;
        }
        Range now = verified;
        boolean isWithin = now.from <= from && from < now.to;
        if (!isWithin) {
            return from;
        }
        return now.to >= Math.min(end, found) ? end : now.to;
    }

    /** Marks a range of whole batches as verified. */
    public synchronized void add(long from, long upTo) {
        // A read from before a truncation may report after it, when its end is no longer a batch
        // boundary.
        long to = Math.min(upTo, foundEnd);
        if (from >= to) {
            return;
        }
        Range now = verified;
        if (now.to == now.from) {
            verified = new Range(from, to);
        } else if (from <= now.to && to >= now.from) {
            verified = new Range(Math.min(from, now.from), Math.max(to, now.to));
        }
    }

    /** Applies a truncation to a batch boundary. Later data is written by this run and trusted. */
    public synchronized void truncate(long end) {
        foundEnd = Math.min(foundEnd, end);
        Range now = verified;
        verified = now.from >= end ? NOTHING : new Range(now.from, Math.min(now.to, end));
    }
}
