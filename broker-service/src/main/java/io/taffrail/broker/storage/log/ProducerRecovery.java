package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.producer.ProducerEntry;
import io.taffrail.broker.storage.producer.ProducerSnapshot;
import io.taffrail.broker.storage.segment.AbortedIndex;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.broker.storage.segment.BatchScanner;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.GapBatch;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds a log's producer state after a start or a truncation, from the newest intact snapshot
 * and the batches after it. After a crash, these also determine which transactions were aborted.
 */
final class ProducerRecovery {

    private final LogState state;

    /** The producers reflect all batches before this offset. */
    private long replayedUpTo;

    private boolean hasFoundDamage;

    ProducerRecovery(LogState state) {
        this.state = state;
    }

    /** Reads the last good snapshot, and the batches after it. */
    void rebuild() throws IOException {
        rebuild(Long.MAX_VALUE);
    }

    /**
     * Rebuilds the state, and recomputes the aborted transactions of the segments from that offset
     * on, whose indexes may be incomplete.
     *
     * @return the offset from which batches were read
     */
    long rebuild(long unsureFromOffset) throws IOException {
        state.setProducersKnown(false);
        long snapshotOffsetMax = state.endOffset();
        for (Segment segment : state.segments) {
            if (segment.baseOffset() >= unsureFromOffset) {
                snapshotOffsetMax = Math.min(snapshotOffsetMax, segment.baseOffset());
                AbortedIndex aborted = segment.aborted();
                if (aborted != null) {
                    aborted.clear();
                }
                if (!state.unsyncedSealed.contains(segment)) {
                    state.unsyncedSealed.add(segment);
                }
            }
        }
        NavigableSet<Long> snapshots = snapshots();
        // Not the log start offset: it may lie inside a transaction, or inside one of its batches.
        replayedUpTo = state.segments.getFirst().baseOffset();
        restore(snapshots.subSet(replayedUpTo, true, snapshotOffsetMax, true).descendingSet());
        long from = replayedUpTo;
        while (true) {
            try {
                replay(unsureFromOffset);
                state.setProducersKnown(true);
                return from;
            } catch (DamagedLogException damage) {
                hasFoundDamage = true;
                if (!restore(snapshots.subSet(replayedUpTo, false, state.endOffset(), true))) {
                    throw damage;
                }
            }
        }
    }

    /** Whether batches were skipped or unreadable, so that the rebuilt indexes may be wrong. */
    boolean hasFoundDamage() {
        return hasFoundDamage;
    }

    /** The offset from which a rebuild would read batches if the log ended there. */
    long replayStart(long endOffset) throws IOException {
        long first = state.segments.getFirst().baseOffset();
        for (long offset : snapshots().subSet(first, true, endOffset, true).descendingSet()) {
            Path path = LogFiles.path(state.directory, offset, LogFiles.SNAPSHOT);
            if (ProducerSnapshot.isIntact(Checkpoint.readAll(state.disk, path))) {
                return offset;
            }
        }
        return first;
    }

    private NavigableSet<Long> snapshots() throws IOException {
        var snapshots = new TreeSet<Long>();
        for (String name : state.disk.list(state.directory)) {
            snapshots.add(LogFiles.offsetOf(name, LogFiles.SNAPSHOT));
        }
        return snapshots;
    }

    /** Loads the first intact snapshot; false if there is none. */
    private boolean restore(Iterable<Long> snapshots) throws IOException {
        state.producers.clear();
        for (long offset : snapshots) {
            Path path = LogFiles.path(state.directory, offset, LogFiles.SNAPSHOT);
            if (ProducerSnapshot.read(state.disk, path, state.producers)) {
                replayedUpTo = offset;
                endCompactedTransactions(offset);
                return true;
            }
            state.disk.delete(path);
        }
        return false;
    }

    /**
     * Ends the snapshot's open transactions that compaction has since removed, together with their
     * markers after the snapshot. If any record of a transaction remains, so does its marker.
     */
    private void endCompactedTransactions(long snapshotOffset) throws IOException {
        if (!state.mayBeCompacted()) {
            return;
        }
        Map<Long, ProducerEntry> open = new HashMap<>();
        long from = snapshotOffset;
        long start = durableStartOffset();
        for (ProducerEntry entry : state.producers.entries()) {
            if (entry.txnFirstOffset() >= 0) {
                open.put(entry.producerId(), entry);
                from = Math.min(from, Math.max(entry.txnFirstOffset(), start));
            }
        }
        for (int i = 0; i < state.segments.size() && !open.isEmpty(); i++) {
            long to = Math.min(endOffsetOf(i), snapshotOffset);
            if (from < to && state.segments.get(i).baseOffset() < to) {
                keepWithRecords(state.segments.get(i), from, to, open);
            }
        }
        open.values().forEach(entry -> state.producers.put(entry.ended()));
    }

    /** A crash can undo a newer start, and a snapshot would keep a transaction ended. */
    private long durableStartOffset() {
        return Math.min(state.logStartOffset(), state.syncedStartOffset());
    }

    private static void keepWithRecords(
            Segment segment, long from, long to, Map<Long, ProducerEntry> open) throws IOException {
        BatchScanner scanner = segment.scanFrom(from, segment.sizeBytes());
        BatchHeader header = scanner.header();
        long next = segment.baseOffset();
        while (!open.isEmpty() && next < to && scanner.next()) {
            next = header.nextOffset();
            ProducerEntry entry = open.get(header.producerId());
            boolean isOfOpen =
                    entry != null
                            && header.isTransactional()
                            && !header.isControl()
                            && header.recordCount() > 0
                            && header.lastOffset() >= entry.txnFirstOffset();
            if (isOfOpen) {
                open.remove(header.producerId());
            }
        }
        if (next < to) {
            // The rest is damaged, and a repair may restore records of these transactions.
            open.values().removeIf(entry -> entry.txnFirstOffset() < to);
        }
    }

    private long endOffsetOf(int slot) {
        return slot + 1 == state.segments.size()
                ? state.endOffset()
                : state.segments.get(slot + 1).baseOffset();
    }

    private void replay(long unsureFromOffset) throws IOException {
        for (int i = 0; i < state.segments.size(); i++) {
            Segment segment = state.segments.get(i);
            if (endOffsetOf(i) <= replayedUpTo) {
                continue;
            }
            replay(segment, endOffsetOf(i), segment.baseOffset() >= unsureFromOffset);
            if (replayedUpTo < endOffsetOf(i)) {
                throw new DamagedLogException(
                        segment.file().path(),
                        segment.sizeBytes(),
                        replayedUpTo,
                        "the segment is truncated");
            }
            AbortedIndex aborted = segment.aborted();
            if (aborted != null
                    && segment.baseOffset() >= unsureFromOffset
                    && segment != state.active()) {
                aborted.file().complete();
            }
        }
    }

    private void replay(Segment segment, long endOffset, boolean isUnsure) throws IOException {
        long from = replayedUpTo;
        // An upper limit for the append time of every batch in the file.
        long appendMs = segment.lastModifiedMs();
        BatchScanner scanner = segment.scanFrom(from, segment.sizeBytes());
        BatchHeader header = scanner.header();
        while (scanner.next()) {
            if (GapBatch.isGap(header) && replayedUpTo < durableStartOffset()) {
                state.producers.updateDeletedGap();
            }
            replayedUpTo = Math.clamp(header.nextOffset(), from, endOffset);
            if (header.baseOffset() < from || !header.hasProducerId()) {
                continue;
            }
            if (!header.isControl()
                    && header.baseOffset() < state.compacted().endedBeforeOffset()) {
                // Only completed transactions are compacted, and the marker may have been removed.
                state.producers.updateEnded(header, appendMs);
            } else {
                AbortedTransaction aborted =
                        state.producers.update(header, markerOf(scanner), appendMs);
                if (aborted != null && isUnsure) {
                    add(segment, aborted);
                }
            }
            state.producers.commit();
            // The high watermark is reported separately, and limits what is visible.
            state.producers.transactions().forgetEnds();
        }
        scanner.throwIfFaulty();
    }

    /** A damaged marker still ends its transaction; readers learn the outcome after the repair. */
    private @Nullable TransactionMarker markerOf(BatchScanner scanner) throws IOException {
        try {
            return scanner.marker();
        } catch (DamagedLogException e) {
            hasFoundDamage = true;
            ProducerEntry entry = state.producers.entryOf(scanner.header().producerId());
            return entry == null ? null : new TransactionMarker(false, entry.coordinatorEpoch());
        }
    }

    private void add(Segment segment, AbortedTransaction aborted) throws IOException {
        segment.abortedOrNew(false).append(aborted);
        state.markAborted();
    }
}
