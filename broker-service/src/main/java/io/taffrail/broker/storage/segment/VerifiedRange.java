package io.taffrail.broker.storage.segment;

import java.util.ArrayList;
import java.util.List;

/**
 * The part of a file or log that is known to be intact, in bytes or offsets. Data written by this
 * run of the broker is trusted; data found on disk is verified before it is first served.
 *
 * <p>Keeps the ranges of the last few readers. Thread-safe.
 */
public final class VerifiedRange {

    private record Range(long from, long to) {}

    private static final int RANGES_MAX = 16;

    private volatile long foundEnd;

    /** They do not touch each other. The one that grew last is last. */
    private volatile List<Range> verified = List.of();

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
        for (Range each : verified) {
            if (each.from <= from && from < each.to) {
                return each.to >= Math.min(end, found) ? end : each.to;
            }
        }
        return from;
    }

    /** Marks a range of whole batches as verified. */
    public synchronized void add(long from, long upTo) {
        // A read from before a truncation may report after it, when its end is no longer a batch
        // boundary.
        long to = Math.min(upTo, foundEnd);
        if (from >= to) {
            return;
        }
        var joined = new Range(from, to);
        var next = new ArrayList<Range>();
        for (Range each : verified) {
            if (from <= each.to && to >= each.from) {
                joined = new Range(Math.min(joined.from, each.from), Math.max(joined.to, each.to));
            } else {
                next.add(each);
            }
        }
        next.add(joined);
        verified = List.copyOf(next.subList(Math.max(0, next.size() - RANGES_MAX), next.size()));
    }

    /** Applies a truncation to a batch boundary. Later data is written by this run and trusted. */
    public synchronized void truncate(long end) {
        foundEnd = Math.min(foundEnd, end);
        verified =
                verified.stream()
                        .filter(each -> each.from < end)
                        .map(each -> new Range(each.from, Math.min(each.to, end)))
                        .toList();
    }
}
