package io.taffrail.broker.storage.directory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Selects the waiting tails for each commit. Small tails go first, and while topics compete, a
 * commit is kept short, so that a quiet topic passes a busy one. Not thread-safe.
 */
final class CommitQueue<T> {
    /** A tail lets smaller ones pass, until this many times its size has been committed. */
    private static final long PASSED_FACTOR = 32;

    /** Topics compete for this long after a tail has followed one of another topic. */
    private static final long COMPETING_NS = 1_000_000_000;

    /**
     * @param rank the lowest goes first if not all fit into one commit
     */
    private record Waiting<T>(T sync, int bytes, long rank) {}

    private final int frameBytes;
    private final List<Waiting<T>> waiting = new ArrayList<>();
    private long takenBytes;

    /** The start of the names of the last topic's logs, with the hyphen. */
    private String topicPrefix = "";

    private boolean hasTopicChanged;
    private long competingUntilNs;

    CommitQueue(int frameBytes, long nowNs) {
        this.frameBytes = frameBytes;
        this.competingUntilNs = nowNs;
    }

    /**
     * @param log the name of its directory
     */
    void add(T sync, String log, int bytes) {
        waiting.add(new Waiting<>(sync, bytes, takenBytes + PASSED_FACTOR * bytes));
        int prefixLength = log.lastIndexOf('-') + 1;
        if (prefixLength != topicPrefix.length() || !log.startsWith(topicPrefix)) {
            hasTopicChanged |= !topicPrefix.isEmpty();
            topicPrefix = log.substring(0, prefixLength);
        }
    }

    int size() {
        return waiting.size();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /**
     * @param fairBytes the limit while topics compete; a lone topic may also fill a frame
     */
    List<T> take(long fairBytes, long nowNs) {
        if (hasTopicChanged) {
            competingUntilNs = nowNs + COMPETING_NS;
            hasTopicChanged = false;
        }
        long bytesLeft = nowNs - competingUntilNs < 0 ? fairBytes : Math.max(fairBytes, frameBytes);
        waiting.sort(Comparator.comparingLong(Waiting::rank));
        var taken = new ArrayList<T>();
        while (taken.size() < waiting.size() && bytesLeft > 0) {
            Waiting<T> next = waiting.get(taken.size());
            taken.add(next.sync);
            bytesLeft -= next.bytes;
            takenBytes += next.bytes;
        }
        waiting.subList(0, taken.size()).clear();
        return taken;
    }
}
