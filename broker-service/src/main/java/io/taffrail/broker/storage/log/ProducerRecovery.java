package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.producer.ProducerEntry;
import io.taffrail.broker.storage.producer.ProducerSnapshot;
import io.taffrail.broker.storage.segment.AbortedIndex;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.broker.storage.segment.BatchScanner;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * Finds out again which producers a log knows, after a start or a cut: from the newest snapshot
 * that is whole, and the batches that follow it. After a crash these tell also which transactions
 * were aborted.
 */
final class ProducerRecovery {

    private final LogState state;

    ProducerRecovery(LogState state) {
        this.state = state;
    }

    /** Reads the last good snapshot, and the batches after it. */
    void rebuild() throws IOException {
        rebuild(Long.MAX_VALUE);
    }

    /**
     * The same, and computes again which transactions the segments from that offset on have
     * aborted: their indexes may lack some.
     *
     * @return the offset from which batches were read
     */
    long rebuild(long unsureFromOffset) throws IOException {
        long snapshotOffsetMax = state.endOffset;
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
        long from = restore(snapshotOffsetMax);
        replay(from, unsureFromOffset);
        return from;
    }

    /** Takes the newest whole snapshot up to that offset; gives the one from which to read on. */
    private long restore(long offsetMax) throws IOException {
        // Not the log start offset: it may lie inside a transaction, or inside one of its batches.
        long from = state.segments.get(0).baseOffset();
        var snapshots = new TreeSet<Long>();
        for (String name : state.disk.list(state.directory)) {
            long offset = LogFiles.offsetOf(name, LogFiles.SNAPSHOT);
            // What lies between an older one and the log cannot be read any more.
            boolean isWithin = state.segments.get(0).baseOffset() <= offset && offset <= offsetMax;
            if (isWithin) {
                snapshots.add(offset);
            }
        }
        state.producers.clear();
        for (long offset : snapshots.descendingSet()) {
            Path path = LogFiles.path(state.directory, offset, LogFiles.SNAPSHOT);
            if (ProducerSnapshot.read(state.disk, path, state.producers)) {
                from = offset;
                endWhatWasCompacted(offset);
                break;
            }
            state.disk.delete(path);
        }
        return from;
    }

    /**
     * A snapshot is from before compactions, which may have removed a transaction, and behind the
     * snapshot its marker. Where a record of it is left, its marker is, too.
     */
    private void endWhatWasCompacted(long snapshotOffset) throws IOException {
        if (!state.mayBeCompacted()) {
            return;
        }
        Map<Long, ProducerEntry> open = new HashMap<>();
        long from = snapshotOffset;
        for (ProducerEntry entry : state.producers.entries()) {
            if (entry.txnFirstOffset() >= 0) {
                open.put(entry.producerId(), entry);
                from = Math.min(from, Math.max(entry.txnFirstOffset(), state.logStartOffset));
            }
        }
        for (Segment segment : state.segments) {
            if (open.isEmpty() || segment.baseOffset() >= snapshotOffset) {
                break;
            }
            keepWithRecords(segment, from, snapshotOffset, open);
        }
        open.values().forEach(entry -> state.producers.put(entry.ended()));
    }

    private static void keepWithRecords(
            Segment segment, long from, long to, Map<Long, ProducerEntry> open) throws IOException {
        BatchScanner scanner = segment.scanFrom(from, segment.sizeBytes());
        BatchHeader header = scanner.header();
        while (!open.isEmpty() && scanner.next() && header.baseOffset() < to) {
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
        scanner.throwIfFaulty();
    }

    private void replay(long from, long unsureFromOffset) throws IOException {
        for (int i = 0; i < state.segments.size(); i++) {
            boolean isLast = i + 1 == state.segments.size();
            Segment segment = state.segments.get(i);
            long end = isLast ? state.endOffset : state.segments.get(i + 1).baseOffset();
            if (end <= from) {
                continue;
            }
            replay(segment, from, segment.baseOffset() >= unsureFromOffset);
            AbortedIndex aborted = segment.aborted();
            if (aborted != null && segment.baseOffset() >= unsureFromOffset) {
                aborted.file().trim();
            }
        }
    }

    private void replay(Segment segment, long from, boolean isUnsure) throws IOException {
        // No batch of the file was appended later.
        long appendMs = segment.lastModifiedMs();
        BatchScanner scanner = segment.scanFrom(from, segment.sizeBytes());
        BatchHeader header = scanner.header();
        while (scanner.next()) {
            if (header.baseOffset() < from || !header.hasProducerId()) {
                continue;
            }
            if (!header.isControl() && header.baseOffset() < state.compacted.cleanOffset()) {
                // Only what has ended is compacted, and its marker need not be there any more.
                state.producers.updateEnded(header, appendMs);
            } else {
                AbortedTransaction aborted =
                        state.producers.update(header, scanner.marker(), appendMs);
                if (aborted != null && isUnsure) {
                    add(segment, aborted);
                }
            }
            state.producers.commit();
            // How far the log is replicated is for others to tell, and bounds what is shown.
            state.producers.transactions().forgetEnds();
        }
        scanner.throwIfFaulty();
    }

    private void add(Segment segment, AbortedTransaction aborted) throws IOException {
        AbortedIndex index = segment.abortedOrNew(false);
        if (!index.reserve()) {
            throw new DiskFullException("no space left for " + index.file().path());
        }
        index.append(aborted);
        state.hasAborted = true;
    }
}
