package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.compact.NewSegment;
import io.taffrail.broker.storage.compact.SegmentSwap;
import io.taffrail.broker.storage.segment.RetiredSegments;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Replaces segments with the segment that was rewritten from them.
 *
 * <p>Crash safety: the new segment is completely on disk beforehand. One rename gives its log file
 * a name with the offset range that it covers, and this is the commit point: recovery that finds
 * such a name removes the old files and finishes the replacement. Each step is durable before the
 * next.
 *
 * <p>Confined to the loop that owns the log.
 */
final class SegmentReplacement {

    private final LogState state;
    private final RetiredSegments retired;

    SegmentReplacement(LogState state, RetiredSegments retired) {
        this.state = state;
        this.retired = retired;
    }

    /**
     * @param old consecutive segments of the log
     * @param endOffset the end offset of the last of them
     * @return false if any of the old segments is no longer in the log
     */
    boolean replace(List<Segment> old, long endOffset, NewSegment replacement, long nowMs)
            throws IOException {
        if (begin(old, endOffset, replacement, nowMs) == null) {
            return false;
        }
        try {
            state.finishChange();
        } catch (DiskFullException e) {
            // The new segment is served under its temporary names until there is space.
        }
        return true;
    }

    /** Like {@link #replace}, but leaves the steps after the commit point to the caller. */
    @Nullable SegmentSwap begin(
            List<Segment> old, long endOffset, NewSegment replacement, long nowMs)
            throws IOException {
        state.finishChange();
        int slot = state.segments.indexOf(old.getFirst());
        boolean isThere =
                slot >= 0
                        && slot + old.size() < state.segments.size()
                        && state.segments.subList(slot, slot + old.size()).equals(old);
        if (!isThere) {
            return null;
        }
        long baseOffset = replacement.baseOffset();
        Path directory = state.directory;
        Path covering = directory.resolve(LogFiles.covering(baseOffset, endOffset));
        Segment segment = replacement.adoptAt(covering);
        if (segment == null) {
            return null;
        }
        var swap = new Swap(new ArrayDeque<>(old), segment, nowMs);
        state.segments.subList(slot, slot + old.size()).clear();
        state.segments.add(slot, segment);
        state.markDirectoryDirty();
        state.touch();
        state.finishLater(swap);
        return swap;
    }

    /**
     * Any change of the log's segments takes the remaining steps over, and runs them on the loop.
     */
    private final class Swap implements SegmentSwap, LogState.Remainder {
        private final Queue<Segment> old;
        private final Segment segment;
        private final long nowMs;
        private volatile boolean isInProgress = true;
        private volatile @Nullable IOException failure;

        Swap(Queue<Segment> old, Segment segment, long nowMs) {
            this.old = old;
            this.segment = segment;
            this.nowMs = nowMs;
        }

        @Override
        public boolean isInProgress() {
            return isInProgress;
        }

        @Override
        public void abandon() {
            isInProgress = false;
        }

        /** Synchronized, because only one of two simultaneous syncs would learn of a failure. */
        @Override
        public synchronized void sync() throws IOException {
            IOException earlier = failure;
            if (earlier != null) {
                throw new IOException("cannot sync " + state.directory, earlier);
            }
            try {
                state.disk.syncDirectory(state.directory);
            } catch (IOException e) {
                failure = e instanceof DiskFullException ? null : e;
                throw e;
            }
        }

        @Override
        public void advance() throws IOException {
            if (isInProgress && !old.isEmpty()) {
                retire();
            } else if (isInProgress) {
                rename();
                isInProgress = false;
                state.finishLater(null);
            }
        }

        @Override
        public void run() throws IOException {
            isInProgress = false;
            sync();
            retire();
            sync();
            rename();
        }

        private void retire() throws IOException {
            while (!old.isEmpty()) {
                Segment each = old.remove();
                retired.add(each, state.config().fileDeleteDelayMs(), nowMs);
                if (each.baseOffset() > segment.baseOffset()) {
                    // No segment begins there any more.
                    state.disk.delete(each.pathOf(LogFiles.SNAPSHOT));
                }
            }
        }

        private void rename() throws IOException {
            segment.renameToRegularNames();
            state.markDirectoryDirty();
        }
    }

    /** Completes a replacement that a crash interrupted. Call before listing the segments. */
    static void finish(Disk disk, Path directory) throws IOException {
        for (String name : disk.list(directory)) {
            if (name.endsWith(LogFiles.COVERING)) {
                finish(disk, directory, name);
            }
        }
    }

    private static void finish(Disk disk, Path directory, String covering) throws IOException {
        disk.syncDirectory(directory);
        long from = LogFiles.coveredFrom(covering);
        long to = LogFiles.coveredTo(covering);
        for (String name : disk.list(directory)) {
            for (String kind : LogFiles.OF_SEGMENT) {
                long offset = LogFiles.offsetOf(name, kind);
                if (offset >= from && offset < to) {
                    disk.delete(directory.resolve(name));
                }
            }
        }
        disk.syncDirectory(directory);
        disk.rename(directory.resolve(covering), LogFiles.path(directory, from, LogFiles.LOG));
        disk.syncDirectory(directory);
    }
}
