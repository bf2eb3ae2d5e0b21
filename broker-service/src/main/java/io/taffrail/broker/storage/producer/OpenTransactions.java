package io.taffrail.broker.storage.producer;

import java.util.ArrayDeque;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Where the transactions of a log begin that readers of committed records still wait for: the open
 * ones, and those whose end is not replicated yet. A new leader may lack such an end, and what was
 * shown must not become open again. Owned by the log's loop.
 */
public final class OpenTransactions {

    static final long NONE = -1;

    /** When each was begun, by the offset of its first record. */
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

    /** One has ended, and counts until its marker is replicated. */
    void awaitReplication(long firstOffset, long markerOffset) {
        ended.addLast(new Ended(firstOffset, markerOffset));
        endedFirstOffsets.add(firstOffset);
    }

    /** The last marker was not written after all. */
    void takeBackLastEnd() {
        endedFirstOffsets.remove(ended.removeLast().firstOffset());
    }

    /**
     * Everything before the offset is replicated.
     *
     * @return whether an end was among it
     */
    public boolean replicatedUpTo(long highWatermark) {
        boolean hasEnd = false;
        while (!ended.isEmpty() && ended.getFirst().markerOffset() < highWatermark) {
            endedFirstOffsets.remove(ended.removeFirst().firstOffset());
            hasEnd = true;
        }
        return hasEnd;
    }

    /** Takes all ends for replicated. */
    public void forgetEnds() {
        ended.clear();
        endedFirstOffsets.clear();
    }

    void clear() {
        openSinceMs.clear();
        forgetEnds();
    }

    /** Where the oldest begins that readers wait for, or -1. */
    public long firstOffset() {
        long open = firstOpenOffset();
        if (endedFirstOffsets.isEmpty()) {
            return open;
        }
        long unreplicated = endedFirstOffsets.first();
        return open == NONE ? unreplicated : Math.min(open, unreplicated);
    }

    /** Where the oldest begins that has not ended, or -1. */
    long firstOpenOffset() {
        return openSinceMs.isEmpty() ? NONE : openSinceMs.firstKey();
    }

    /** When that one was begun, or -1. */
    public long openSinceMs() {
        return openSinceMs.isEmpty() ? NONE : openSinceMs.firstEntry().getValue();
    }
}
