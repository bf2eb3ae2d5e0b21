package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.BeforeTruncation;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.segment.BatchScanner;
import io.taffrail.broker.storage.segment.RetiredSegments;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Truncates a log, as a follower does when its log has diverged from the leader's. This is separate
 * from appending because it is the only operation that removes durable records from the end. Each
 * step is durable before the next, so that a crash leaves the log either before or after the
 * truncation.
 *
 * <p>Confined to the loop that owns the log.
 */
final class LogTruncation {

    private final LogState state;
    private final LogSync sync;
    private final BeforeTruncation beforeTruncation;
    private final RetiredSegments retired;

    LogTruncation(
            LogState state,
            LogSync sync,
            BeforeTruncation beforeTruncation,
            RetiredSegments retired) {
        this.state = state;
        this.sync = sync;
        this.beforeTruncation = beforeTruncation;
        this.retired = retired;
    }

    /** Implements {@link PartitionLog#truncateTo}. */
    void truncateTo(long offset, long nowMs) throws IOException {
        if (offset >= state.endOffset()) {
            // Drop epochs in which this replica led without writing a record. The leader does not
            // know them, so the logs would never be found to match.
            state.truncateEpochsTo(state.endOffset());
            return;
        }
        state.touch();
        long target = Math.max(offset, state.logStartOffset());
        Segment last = segmentBefore(target);
        Boundary boundary = boundaryBefore(last, target);
        if (boundary.offset() < state.logStartOffset()) {
            // The log starts inside that batch, and its start never moves back.
            truncateFullyAndStartAt(state.logStartOffset(), nowMs);
            return;
        }
        sync.beforeTruncation();
        // No lower: after a crash, damage beyond the recovery point is treated as a torn write.
        beforeTruncation.lowerRecoveryPoint(Math.min(state.syncedOffset(), boundary.offset()));
        state.limitCompactedTo(boundary.offset());
        while (state.active() != last) {
            retireLast(nowMs);
        }
        state.unsyncedSealed.remove(last);
        endAt(boundary.offset());
        try {
            state.finishWith(() -> {
                last.truncate(boundary.position(), boundary.offset());
                try {
                    afterTruncation();
                } catch (DamagedLogException damage) {
                    dropDamaged(damage.segmentBaseOffset(), offset, nowMs);
                }
            });
        } catch (DiskFullException full) {
            reopenTransactions(full);
            throw full;
        }
    }

    /** The log stays readable while its files wait for space, and it may have lost a marker. */
    private void reopenTransactions(DiskFullException full) throws IOException {
        try {
            new ProducerRecovery(state).rebuild();
        } catch (DamagedLogException damage) {
            // The remaining steps drop the damaged segment.
            full.addSuppressed(damage);
        }
    }

    /**
     * Producer state cannot be rebuilt across damage in an earlier segment, so that segment is
     * removed too.
     */
    private void dropDamaged(long baseOffset, long offset, long nowMs) throws IOException {
        if (baseOffset > state.logStartOffset() && baseOffset < offset) {
            truncateTo(Math.min(baseOffset, state.endOffset() - 1), nowMs);
        } else {
            truncateFullyAndStartAt(state.logStartOffset(), nowMs);
        }
    }

    private void endAt(long offset) {
        state.truncateTo(offset);
        sync.onTruncated(offset);
    }

    /**
     * @param isDamage whether the segment is damaged or ends there, before the requested offset
     */
    private record Boundary(long position, long offset, boolean isDamage) {}

    private static Boundary boundaryBefore(Segment segment, long offset) throws IOException {
        BatchScanner scanner = segment.scanFrom(segment.baseOffset(), segment.sizeBytes());
        long position = 0;
        long end = segment.baseOffset();
        while (end < offset && scanner.next()) {
            if (scanner.header().lastOffset() >= offset) {
                return new Boundary(position, end, false);
            }
            position = scanner.nextPosition();
            end = scanner.header().nextOffset();
        }
        return new Boundary(position, end, end < offset);
    }

    /**
     * Whether a truncation would reach damage first, and drop the records from there on. It also
     * reads the earlier segments that it needs for the producer state.
     */
    boolean isDamagedBefore(long offset) throws IOException {
        if (offset >= state.endOffset()) {
            return false;
        }
        Segment segment = segmentBefore(offset);
        Boundary boundary = boundaryBefore(segment, offset);
        long replayStart = new ProducerRecovery(state).replayStart(boundary.offset());
        while (!boundary.isDamage() && segment.baseOffset() > replayStart) {
            long end = segment.baseOffset();
            segment = segmentBefore(end);
            boundary = boundaryBefore(segment, end);
        }
        return boundary.isDamage();
    }

    private Segment segmentBefore(long offset) {
        Segment segment = state.segments.get(0);
        for (Segment each : state.segments) {
            segment = each.baseOffset() < offset ? each : segment;
        }
        return segment;
    }

    /** Drops every record; the next one gets the offset. */
    void truncateFullyAndStartAt(long offset, long nowMs) throws IOException {
        restart(offset, Long.MAX_VALUE, nowMs);
    }

    /** Also gives the empty log the producers of the snapshot. */
    void truncateFullyAndStartAt(long offset, byte[] producers, long nowMs) throws IOException {
        // First, so that no crash leaves the new log without it. Recovery removes it if the old log
        // stays.
        Path snapshot = LogFiles.path(state.directory, offset, LogFiles.SNAPSHOT);
        state.disk.delete(snapshot);
        try (var file = state.disk.open(snapshot)) {
            file.append(ByteBuffer.wrap(producers));
            file.sync();
        }
        state.disk.syncDirectory(state.directory);
        restart(offset, offset, nowMs);
    }

    /**
     * @param snapshotOffset the only producer snapshot that is kept
     */
    private void restart(long offset, long snapshotOffset, long nowMs) throws IOException {
        sync.beforeTruncation();
        beforeTruncation.lowerRecoveryPoint(0);
        var fresh = new Segment(state.disk, state.directory, offset, 0, false, false);
        // Any other name may be taken, or would split an old segment after a crash.
        if (offset > state.endOffset()) {
            fresh.create();
        }
        state.limitCompactedTo(0);
        while (!state.segments.isEmpty()) {
            retireLast(nowMs);
        }
        state.restartWith(fresh);
        endAt(offset);
        state.finishWith(() -> {
            // Snapshots before the new start would describe the producers of the old log.
            state.deleteSnapshotsOutside(snapshotOffset, snapshotOffset);
            afterTruncation();
        });
    }

    /** Stores the whole batch, as the leader has it, and hides its records before the start. */
    AppendResult appendAcrossStart(
            Appender appender, long firstOffset, ByteBuffer batches, long nowMs)
            throws IOException {
        long startOffset = state.logStartOffset();
        truncateFullyAndStartAt(firstOffset, nowMs);
        AppendResult result = appender.appendAsFollower(batches, nowMs);
        if (state.endOffset() < startOffset) {
            truncateFullyAndStartAt(startOffset, nowMs);
        }
        state.startAt(startOffset);
        return result;
    }

    private void retireLast(long nowMs) throws IOException {
        Segment last = state.segments.remove(state.segments.size() - 1);
        // Its file may be gone before the next sync, which would take that for a failed disk.
        state.unsyncedSealed.remove(last);
        retired.add(last, state.config().fileDeleteDelayMs(), nowMs);
    }

    /**
     * Syncs the cut at once: were it to come undone after new records, a crash could leave new
     * segments before old ones.
     */
    private void afterTruncation() throws IOException {
        state.active().file().sync();
        state.disk.syncDirectory(state.directory);
        state.deleteSnapshotsOutside(0, state.endOffset());
        new ProducerRecovery(state).rebuild();
        state.markDirectoryDirty();
    }
}
