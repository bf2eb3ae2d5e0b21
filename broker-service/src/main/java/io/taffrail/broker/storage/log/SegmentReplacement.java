package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.compact.NewSegment;
import io.taffrail.broker.storage.segment.RetiredSegments;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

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
        state.finishChange();
        int slot = state.segments.indexOf(old.getFirst());
        boolean isThere =
                slot >= 0
                        && slot + old.size() < state.segments.size()
                        && state.segments.subList(slot, slot + old.size()).equals(old);
        if (!isThere) {
            return false;
        }
        long baseOffset = replacement.baseOffset();
        Path directory = state.directory;
        Path covering = directory.resolve(LogFiles.covering(baseOffset, endOffset));
        state.disk.rename(replacement.pathOf(LogFiles.LOG), covering);
        Segment segment = replacement.adoptAt(covering);
        var left = new ArrayDeque<>(old);
        state.segments.subList(slot, slot + old.size()).clear();
        state.segments.add(slot, segment);
        state.markDirectoryDirty();
        state.touch();
        try {
            state.finishWith(() -> finishSwap(left, segment, nowMs));
        } catch (DiskFullException e) {
            // The new segment is served under its temporary names until there is space.
        }
        return true;
    }

    private void finishSwap(Queue<Segment> old, Segment segment, long nowMs) throws IOException {
        state.disk.syncDirectory(state.directory);
        while (!old.isEmpty()) {
            Segment each = old.remove();
            retired.add(each, state.config().fileDeleteDelayMs(), nowMs);
            if (each.baseOffset() > segment.baseOffset()) {
                // No segment begins there any more.
                state.disk.delete(each.pathOf(LogFiles.SNAPSHOT));
            }
        }
        state.disk.syncDirectory(state.directory);
        segment.renameToRegularNames();
        state.markDirectoryDirty();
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
