package io.taffrail.broker.storage.journal;

import io.taffrail.broker.storage.segment.Segment;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Predicate;

/**
 * The segments whose durability depends on the {@link Journal}, and when to sync them. A commit
 * waits behind whatever the disk is writing, so syncs are small and spread out: a segment is due
 * when it has a <em>piece</em> of unsynced bytes, or when the journal has advanced far beyond its
 * first tail.
 *
 * <p>A <em>position</em> counts bytes from the start of the journal, across all cycles.
 *
 * <p>Thread-safe. It has its own lock, because the journal's is held during a commit.
 */
final class UnsyncedSegments {
    /** Below this fraction of a piece, writing behind is not worth allocating space. */
    private static final int QUIET_DIVISOR = 128;

    /** The tails of a segment since its last sync began. */
    static final class Backlog {
        private final String log;
        private final Segment segment;
        private final long sequence;
        private final long position;
        private long bytes;
        private int tails;

        private Backlog(String log, Segment segment, long sequence, long position) {
            this.log = log;
            this.segment = segment;
            this.sequence = sequence;
            this.position = position;
        }

        Segment segment() {
            return segment;
        }

        /** Prepares the segment for as much again. Call after its sync. */
        void expectMore(int pieceBytes) throws IOException {
            if (bytes >= pieceBytes) {
                segment.expectPieces(pieceBytes);
            } else if (bytes >= pieceBytes / QUIET_DIVISOR) {
                segment.expectAppends((int) bytes, tails);
            }
        }
    }

    private final int pieceBytes;

    // Ages are distances in the journal.
    private final long dueAfterBytes;
    private final long lateAfterBytes;
    private final long urgentAfterBytes;

    /** The distance over which one sync of every segment is spread. */
    private final long roundBytes;

    /** Oldest first. A backlog stays here until its sync has succeeded. */
    private final LinkedHashSet<Backlog> all = new LinkedHashSet<>();

    private final Map<Segment, Backlog> growing = new HashMap<>();
    private final Queue<Backlog> pieces = new ArrayDeque<>();
    private long position;
    private long nextTurnPosition;

    UnsyncedSegments(Journal.Size size) {
        pieceBytes = size.pieceBytes();
        // At this age, a commit would have to wait for the sync.
        long limitBytes = (size.regionCount() - 2L) * size.regionBytes();
        dueAfterBytes = limitBytes / 4;
        roundBytes = limitBytes * 3 / 4;
        lateAfterBytes = limitBytes * 13 / 16;
        urgentAfterBytes = limitBytes * 15 / 16;
    }

    /** Records the tails of the frame that has that sequence and position. */
    synchronized void add(List<LogTail> tails, long sequence, long framePosition) {
        position = framePosition;
        for (LogTail tail : tails) {
            Backlog backlog = growing.get(tail.segment());
            if (backlog == null) {
                backlog = new Backlog(tail.log(), tail.segment(), sequence, framePosition);
                growing.put(tail.segment(), backlog);
                all.add(backlog);
            }
            if (backlog.bytes < pieceBytes && backlog.bytes + tail.bytes() >= pieceBytes) {
                pieces.add(backlog);
            }
            backlog.bytes += tail.bytes();
            backlog.tails++;
        }
    }

    /** The oldest frame that recovery requires, if it is older than that one. */
    synchronized long oldestSequence(long otherwise) {
        return all.isEmpty() ? otherwise : all.getFirst().sequence;
    }

    /** The bytes that have arrived for segments since their syncs became due. */
    synchronized long overdueBytes() {
        long bytes = all.isEmpty() ? 0 : Math.max(0, position - turnOfOldest());
        for (Backlog each : pieces) {
            bytes += each.bytes - pieceBytes;
        }
        return bytes;
    }

    synchronized boolean hasDue() {
        return !pieces.isEmpty() || !all.isEmpty() && turnOfOldest() <= position;
    }

    private long turnOfOldest() {
        long since = all.getFirst().position;
        return Math.clamp(nextTurnPosition, since + dueAfterBytes, since + lateAfterBytes);
    }

    /** A segment with a piece, or nothing. */
    synchronized List<Backlog> takePiece() {
        for (Backlog next = pieces.poll(); next != null; next = pieces.poll()) {
            if (all.contains(next)) {
                return take(List.of(next));
            }
        }
        return List.of();
    }

    /**
     * The oldest segments, if it is their turn. Syncs that run together share a commit of the file
     * system.
     */
    synchronized List<Backlog> takeOld(int stepBytes) {
        if (all.isEmpty() || turnOfOldest() > position) {
            return List.of();
        }
        var step = new ArrayList<Backlog>();
        long bytes = 0;
        for (Backlog each : all) {
            if (bytes >= stepBytes || step.size() == SegmentSyncs.THREADS || !isDue(each)) {
                break;
            }
            step.add(each);
            bytes += each.bytes;
        }
        nextTurnPosition = turnOfOldest() + roundBytes * step.size() / all.size();
        return take(step);
    }

    /** Many old segments if commits are about to wait for them; otherwise none. */
    synchronized List<Backlog> takeUrgent() {
        return all.isEmpty() || position - all.getFirst().position <= urgentAfterBytes
                ? List.of()
                : takeWhile(this::isDue, SegmentSyncs.STEP_SEGMENTS);
    }

    private boolean isDue(Backlog backlog) {
        return backlog.position + dueAfterBytes <= position;
    }

    /** The next segments that depend on a frame before that one. */
    synchronized List<Backlog> takeBefore(long sequence, int countMax) {
        return takeWhile(each -> each.sequence < sequence, countMax);
    }

    private List<Backlog> takeWhile(Predicate<Backlog> isWanted, int countMax) {
        var step = new ArrayList<Backlog>();
        for (Backlog each : all) {
            if (step.size() == countMax || !isWanted.test(each)) {
                break;
            }
            step.add(each);
        }
        return take(step);
    }

    synchronized List<Backlog> takeOf(String log) {
        return take(all.stream().filter(each -> each.log.equals(log)).toList());
    }

    /** The sync may miss later tails, so they begin a new backlog. */
    private List<Backlog> take(List<Backlog> backlogs) {
        backlogs.forEach(each -> growing.remove(each.segment, each));
        return backlogs;
    }

    synchronized void onSynced(List<Backlog> backlogs) {
        backlogs.forEach(all::remove);
    }
}
