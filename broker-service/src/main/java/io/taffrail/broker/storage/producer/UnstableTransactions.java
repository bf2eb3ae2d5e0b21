package io.taffrail.broker.storage.producer;

import java.util.ArrayDeque;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The first offsets of the transactions that block read_committed consumers: open transactions, and
 * those whose marker is not replicated yet. A new leader may lack such a marker, and a transaction
 * that was exposed must not become open again. Owned by the log's loop.
 */
public final class UnstableTransactions {

    static final long NONE = -1;

    /** The start time of each open transaction, by first offset. */
    private final TreeMap<Long, Long> openSinceMs = new TreeMap<>();

    private final ArrayDeque<Ended> ended = new ArrayDeque<>();
    private final TreeSet<Long> endedFirstOffsets = new TreeSet<>();

    private record Ended(long firstOffset, long markerOffset) {}

    void begin(long firstOffset, long nowMs) {
        openSinceMs.put(firstOffset, nowMs);
    }

    void end(long firstOffset) {
        openSinceMs.remove(firstOffset);
    }

    /** Tracks an ended transaction until its marker is replicated. */
    void awaitReplication(long firstOffset, long markerOffset) {
        ended.addLast(new Ended(firstOffset, markerOffset));
        endedFirstOffsets.add(firstOffset);
    }

    /** Undoes the last marker after its write was rolled back. */
    void undoLastEnd() {
        endedFirstOffsets.remove(ended.removeLast().firstOffset());
    }

    /**
     * Reports that everything before the offset is replicated.
     *
     * @return whether that included a marker
     */
    public boolean replicatedUpTo(long highWatermark) {
        boolean hasEnd = false;
        while (!ended.isEmpty() && ended.getFirst().markerOffset() < highWatermark) {
            endedFirstOffsets.remove(ended.removeFirst().firstOffset());
            hasEnd = true;
        }
        return hasEnd;
    }

    /** Treats all markers as replicated. */
    public void forgetEnds() {
        ended.clear();
        endedFirstOffsets.clear();
    }

    void clear() {
        openSinceMs.clear();
        forgetEnds();
    }

    /** The first offset of the oldest transaction that blocks consumers, or -1. */
    public long firstOffset() {
        long open = firstOpenOffset();
        if (endedFirstOffsets.isEmpty()) {
            return open;
        }
        long unreplicated = endedFirstOffsets.first();
        return open == NONE ? unreplicated : Math.min(open, unreplicated);
    }

    /** The first offset of the oldest open transaction, or -1. */
    long firstOpenOffset() {
        return openSinceMs.isEmpty() ? NONE : openSinceMs.firstKey();
    }

    /** The start time of the oldest open transaction, or -1. */
    public long openSinceMs() {
        return openSinceMs.isEmpty() ? NONE : openSinceMs.firstEntry().getValue();
    }
}
