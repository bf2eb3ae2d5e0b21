package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.BeforeTruncation;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.producer.ProducerStates;
import io.taffrail.broker.storage.read.Compacted;
import io.taffrail.broker.storage.segment.BatchBody;
import io.taffrail.broker.storage.segment.BatchScanner;
import io.taffrail.broker.storage.segment.IndexCheck;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.broker.storage.volume.Volume;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Brings a log's files into a state that can be appended to. After a clean shutdown the files are
 * trusted. Otherwise the data before the recovery point is trusted, because it was synced, and the
 * rest is scanned and truncated at the first invalid batch. Damage before the recovery point is
 * never truncated, because acknowledged records may follow it.
 */
public final class LogRecovery {

    /**
     * The state of a log that is known before it is opened.
     *
     * @param recoveryPoint every record before it was synced
     * @param logStartOffset no record before it is visible
     * @param compacted the compaction progress of earlier runs
     * @param isClean whether the log was closed cleanly, so that nothing needs to be checked
     * @param beforeTruncation notified of the offset before the log is truncated to it
     */
    public record Start(
            Volume disk,
            Path directory,
            LogConfig config,
            long recoveryPoint,
            long logStartOffset,
            Compacted compacted,
            boolean isClean,
            BeforeTruncation beforeTruncation) {}

    /** A smaller segment cannot have taken much space in advance. */
    private static final long BUSY_BYTES_MIN = 8 << 10;

    private final Start start;
    private final Disk disk;
    private final Path directory;
    private final LogState state;
    private final BatchBody body = new BatchBody();

    private long bytesChecked;
    private long bytesTruncated;
    private long truncatedAtOffset = -1;

    /** The base offset of the first segment whose index of aborted transactions must be rebuilt. */
    private long checkedFromOffset = Long.MAX_VALUE;

    private int indexesRebuilt;
    private boolean hasChangedFiles;

    LogRecovery(Start start, SharedPool producerMemory) {
        this.start = start;
        this.directory = start.directory();
        this.state =
                new LogState(
                        start.disk(),
                        directory,
                        start.config(),
                        new ProducerStates(producerMemory),
                        LeaderEpochs.EMPTY);
        this.disk = state.disk;
    }

    LogState state() {
        return state;
    }

    RecoveryReport recover() throws IOException {
        disk.createDirectories(directory);
        var listing = new LogListing(state);
        listing.loadSegments(start.logStartOffset());
        boolean epochsKnown = listing.loadEpochs();
        Segment first = state.segments.get(0);
        long startOffset = Math.max(start.logStartOffset(), first.baseOffset());
        // The epochs record the start too. They lag only after a crash during a log reset,
        // or during a deletion by an earlier version.
        boolean isExplained =
                !start.isClean()
                        && (listing.hadDeleted || first.baseOffset() <= start.logStartOffset());
        boolean lacksStart =
                state.epochs().size() > 0
                        && startOffset > state.epochs().startOffset()
                        && !isExplained;
        // The epoch checkpoint may have a newer log start offset than the start offset checkpoint.
        state.recoverStart(Math.max(startOffset, state.epochs().startOffset()), start.compacted());
        if (start.isClean()) {
            trustSegments();
        } else {
            checkSegments();
        }
        long missing = start.isClean() ? 0 : Math.max(0, start.recoveryPoint() - state.endOffset());

        if (!epochsKnown || !state.epochs().covers(state.logStartOffset(), state.endOffset())) {
            // A crash can undo a record deletion but keep the removal of its epochs.
            rebuildEpochs();
        }
        state.limitEpochsToRecords();
        // A snapshot beyond the recovery point may predate a truncation. The snapshot at the first
        // segment is kept, because it is the only source for the producers of deleted records.
        long firstOffset = first.baseOffset();
        state.deleteSnapshotsOutside(
                firstOffset,
                start.isClean() ? state.endOffset() : Math.max(firstOffset, start.recoveryPoint()));
        var producers = new ProducerRecovery(state);
        long replayedFrom = producers.rebuild(checkedFromOffset);
        // If a snapshot was missing, closing the log writes one.
        if (replayedFrom < state.endOffset()) {
            state.touch();
        }
        long trustedFrom = producers.hasFoundDamage() ? state.endOffset() : checkedFromOffset;
        state.resetAbortedCheck(Math.min(trustedFrom, state.endOffset()));
        makeDurable();
        state.erasures.recover();
        state.active().closeIdleIndexes();
        return new RecoveryReport(
                directory,
                start.isClean(),
                state.endOffset(),
                bytesChecked,
                bytesTruncated,
                truncatedAtOffset,
                indexesRebuilt,
                missing,
                lacksStart);
    }

    private void rebuildEpochs() throws IOException {
        state.clearEpochs();
        for (Segment segment : state.segments) {
            if (segment.isBlank()) {
                continue;
            }
            BatchScanner scanner = segment.scanFrom(state.logStartOffset(), segment.sizeBytes());
            while (scanner.next()) {
                BatchHeader header = scanner.header();
                state.addEpoch(header.partitionLeaderEpoch(), header.baseOffset());
            }
            scanner.throwIfFaulty();
        }
    }

    private void trustSegments() throws IOException {
        for (int i = 0; i < state.segments.size(); i++) {
            boolean isSealed = i + 1 < state.segments.size();
            rebuildMissingIndexes(
                    state.segments.get(i),
                    isSealed ? state.segments.get(i + 1).baseOffset() : Long.MAX_VALUE);
        }
        Segment active = state.active();
        long end = active.baseOffset();
        if (active.sizeBytes() > 0) {
            BatchScanner scanner = active.scanFrom(Long.MAX_VALUE, active.sizeBytes());
            while (scanner.next()) {
                end = scanner.header().nextOffset();
            }
            scanner.throwIfFaulty();
            active.resume(active.timeIndex().lastTimestamp(), active.timeIndex().lastOffset());
        }
        state.recoverEnd(end, end);
    }

    private void rebuildMissingIndexes(Segment segment, long endOffset) throws IOException {
        boolean hadTimeIndex = !segment.timeIndex().file().isAbsent();
        if (IndexCheck.needsRebuild(disk, segment, endOffset, indexedFromBytes())) {
            segment.beginIndexRebuild();
            rescan(segment, 0, segment.baseOffset(), Long.MAX_VALUE, false);
            segment.finishIndexRebuild();
            state.unsyncedSealed.add(segment);
            indexesRebuilt++;
        }
        // Whatever removed one index may have removed the others.
        boolean wasRemoved = !hadTimeIndex && segment.timeIndex().entryCount() > 0;
        if (wasRemoved || !IndexCheck.isAbortedWellFormed(segment, endOffset)) {
            checkedFromOffset = Math.min(checkedFromOffset, segment.baseOffset());
            indexesRebuilt += wasRemoved ? 0 : 1;
        }
        // Load it now: retention needs it for every segment, and runs on the loop.
        var unused = segment.maxTimestamp();
        segment.closeIdleIndexes();
    }

    /**
     * A segment shorter than this may have no index entry, because a batch can have the maximum
     * size.
     */
    private long indexedFromBytes() {
        return (long) start.config().indexIntervalBytes() + 2L * start.config().maxMessageBytes();
    }

    private void checkSegments() throws IOException {
        long end = state.segments.get(0).baseOffset();
        for (int i = 0; i < state.segments.size(); i++) {
            Segment segment = state.segments.get(i);
            boolean isSealed = i + 1 < state.segments.size();
            long nextBase = isSealed ? state.segments.get(i + 1).baseOffset() : Long.MAX_VALUE;
            // Only the sync after the roll makes a sealed segment's end and indexes durable, so the
            // recovery point must have gone beyond the roll, not just reached it.
            if (nextBase < start.recoveryPoint() || isTruncated(segment, nextBase)) {
                end = nextBase;
                rebuildMissingIndexes(segment, end);
                continue;
            }
            checkedFromOffset = Math.min(checkedFromOffset, segment.baseOffset());
            end = checkTail(segment, nextBase);
            if (segment.sizeBytes() >= BUSY_BYTES_MIN) {
                disk.releasePreallocated(segment.file().path());
            }
            boolean isHole = isSealed && end < nextBase;
            if (isHole && end < start.recoveryPoint()) {
                throw new DamagedLogException(
                        segment.file().path(),
                        segment.sizeBytes(),
                        end,
                        "the next segment begins at a later offset");
            }
            if (isHole || truncatedAtOffset >= 0) {
                // The tail of this segment never reached the disk, although later segments did.
                truncatedAtOffset = end;
                deleteAfter(i);
            }
            if (i + 1 < state.segments.size()) {
                segment.seal();
                hasChangedFiles = true;
            }
            state.unsyncedSealed.add(segment);
        }
        state.recoverEnd(end, Math.min(start.recoveryPoint(), end));
    }

    /** Whether all records of a closed segment were durable, and some are missing now. */
    private boolean isTruncated(Segment segment, long nextBase) throws IOException {
        if (nextBase != start.recoveryPoint()) {
            return false;
        }
        segment.offsetIndex().file().dropZeroTail();
        return segment.readableEndOffset() < nextBase;
    }

    /** Checks a segment from the recovery point on, and returns its end offset. */
    private long checkTail(Segment segment, long nextBase) throws IOException {
        if (segment.isBlank()) {
            return segment.baseOffset();
        }
        segment.offsetIndex().file().dropZeroTail();
        segment.timeIndex().file().dropZeroTail();
        boolean isIndexed =
                segment.offsetIndex().findFault(segment.sizeBytes()) == null
                        && segment.timeIndex().findFault(Long.MAX_VALUE) == null;
        long position = 0;
        long offset = segment.baseOffset();
        if (isIndexed && start.recoveryPoint() > segment.baseOffset()) {
            BatchScanner scanner = segment.scanFrom(start.recoveryPoint(), segment.sizeBytes());
            if (scanner.next()) {
                position = scanner.position();
                offset = scanner.header().baseOffset();
            }
        } else if (!isIndexed) {
            indexesRebuilt++;
        }
        return rescan(segment, position, offset, nextBase, true);
    }

    /**
     * Scans a segment from a batch on, and rebuilds the indexes from there.
     *
     * @param nextBase the base offset of the next segment. Data beyond it in this segment was
     *     rolled back on a full disk before the log rolled, and has reappeared only because of the
     *     crash
     * @return the segment's end offset
     */
    private long rescan(
            Segment segment, long position, long offset, long nextBase, boolean mayTruncate)
            throws IOException {
        long sizeBytes = segment.sizeBytes();
        segment.startOver(position, offset);
        if (mayTruncate) {
            state.truncateEpochsTo(offset);
        }
        var scanner = new BatchScanner(segment.file(), position, sizeBytes, segment.baseOffset());
        BatchHeader header = scanner.header();
        String fault = null;
        long end = offset;
        while (fault == null && scanner.next()) {
            if (header.nextOffset() > nextBase) {
                bytesTruncated += sizeBytes - scanner.position();
                segment.file().truncate(scanner.position());
                return end;
            }
            // A damaged batch that was durable is not a torn write; the first read triggers its
            // repair.
            boolean mayBeTorn = mayTruncate && header.nextOffset() > start.recoveryPoint();
            fault = mayBeTorn ? findFault(segment, scanner) : null;
            if (fault == null) {
                end = header.nextOffset();
                state.noteCompaction(header);
                if (mayTruncate) {
                    state.addEpoch(header.partitionLeaderEpoch(), header.baseOffset());
                }
                segment.added(
                        header.baseOffset(),
                        header.sizeInBytes(),
                        header.maxTimestamp(),
                        header.lastOffset(),
                        start.config().indexIntervalBytes());
            }
        }
        if (fault == null) {
            fault = scanner.fault();
        }
        if (!mayTruncate && scanner.isTruncated() && segment != state.active()) {
            // The first read triggers its repair. The later segments may exist nowhere else.
            segment.keepPartialBatch(sizeBytes);
        } else if (fault != null) {
            if (!mayTruncate || end < start.recoveryPoint()) {
                throw new DamagedLogException(
                        segment.file().path(), segment.sizeBytes(), end, fault);
            }
            truncate(segment, sizeBytes, end);
        }
        return end;
    }

    private @Nullable String findFault(Segment segment, BatchScanner scanner) throws IOException {
        int sizeBytes = scanner.header().sizeInBytes();
        bytesChecked += sizeBytes;
        return body.isIntact(segment.file(), scanner.position(), sizeBytes)
                ? null
                : "the batch's checksum does not match";
    }

    private void truncate(Segment segment, long oldSizeBytes, long offset) throws IOException {
        bytesTruncated += oldSizeBytes - segment.sizeBytes();
        truncatedAtOffset = offset;
        segment.file().truncate(segment.sizeBytes());
    }

    /** Deletes the segments after a truncation point, which are no longer reachable. */
    private void deleteAfter(int slot) throws IOException {
        while (state.segments.size() > slot + 1) {
            Segment segment = state.segments.remove(slot + 1);
            hasChangedFiles = true;
            bytesTruncated += segment.sizeBytes();
            segment.renameAsDeleted();
            segment.deleteRenamed();
            segment.close();
        }
    }

    /** The recovered data may exist only in the page cache, for example after a kill. */
    private void makeDurable() throws IOException {
        boolean isDurable =
                state.syncedOffset() == state.endOffset()
                        && bytesTruncated == 0
                        && indexesRebuilt == 0
                        && !hasChangedFiles;
        if (!isDurable) {
            var sync = new LogSync(state);
            state.markDirectoryDirty();
            state.touch();
            SyncTask task = sync.begin();
            if (task != null) {
                task.run();
                sync.complete(task);
            }
        }
        state.unsyncedSealed.clear();
    }
}
