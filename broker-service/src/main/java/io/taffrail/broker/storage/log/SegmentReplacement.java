package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.compact.NewSegment;
import io.taffrail.broker.storage.segment.RetiredSegments;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Puts a segment that was written anew in the place of those that it was made from.
 *
 * <p>Crash story: the new one is on the disk as a whole before this begins. One rename gives its
 * log file a name that says which offsets it covers, and from then on it counts: a start that finds
 * such a name removes the old files and finishes the work. Names reach the disk in their order.
 *
 * <p>Lives on the loop that owns the log.
 */
final class SegmentReplacement {

    private final LogState state;
    private final RetiredSegments retired;

    SegmentReplacement(LogState state, RetiredSegments retired) {
        this.state = state;
        this.retired = retired;
    }

    /**
     * @param old that follow each other in the log
     * @param endOffset where the last of them ends
     * @return false when the old ones are not all in the log any more
     */
    boolean replace(List<Segment> old, long endOffset, NewSegment with, long nowMs)
            throws IOException {
        int slot = state.segments.indexOf(old.getFirst());
        boolean isThere =
                slot >= 0
                        && slot + old.size() < state.segments.size()
                        && state.segments.subList(slot, slot + old.size()).equals(old);
        if (!isThere) {
            return false;
        }
        long baseOffset = with.baseOffset();
        Path directory = state.directory;
        Path covering = directory.resolve(LogFiles.covering(baseOffset, endOffset));
        state.disk.rename(with.pathOf(LogFiles.LOG), covering);
        try {
            takePlaces(slot, old, covering, with, nowMs);
        } catch (DiskFullException e) {
            // Not to be tried again like a write that found no space: the change is half done.
            throw new IOException(
                    "the segments of " + directory + " are only partially replaced", e);
        }
        return true;
    }

    private void takePlaces(int slot, List<Segment> old, Path covering, NewSegment with, long nowMs)
            throws IOException {
        long baseOffset = with.baseOffset();
        Path directory = state.directory;
        for (Segment each : old) {
            retired.add(each, state.config.fileDeleteDelayMs(), nowMs);
            if (each.baseOffset() > baseOffset) {
                // No segment begins there any more.
                state.disk.delete(each.pathOf(LogFiles.SNAPSHOT));
            }
        }
        state.disk.rename(covering, LogFiles.path(directory, baseOffset, LogFiles.LOG));
        var segment =
                new Segment(
                        state.disk,
                        directory,
                        baseOffset,
                        with.sizeBytes(),
                        adoptIndex(with, LogFiles.OFFSET_INDEX),
                        adoptIndex(with, LogFiles.TIME_INDEX));
        segment.proven().add(0, with.sizeBytes());
        List<Segment> place = state.segments.subList(slot, slot + old.size());
        place.clear();
        place.add(segment);
        state.isDirectoryDirty = true;
        state.isTouched = true;
    }

    private boolean adoptIndex(NewSegment with, String kind) throws IOException {
        Path written = with.pathOf(kind);
        boolean exists = state.disk.exists(written);
        if (exists) {
            state.disk.rename(written, LogFiles.path(state.directory, with.baseOffset(), kind));
        }
        return exists;
    }

    /** Finishes what a crash has interrupted, before the segments are listed. */
    static void finish(Disk disk, Path directory) throws IOException {
        for (String name : disk.list(directory)) {
            if (name.endsWith(LogFiles.COVERING)) {
                finish(disk, directory, name);
            }
        }
    }

    private static void finish(Disk disk, Path directory, String covering) throws IOException {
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
        disk.rename(directory.resolve(covering), LogFiles.path(directory, from, LogFiles.LOG));
        disk.syncDirectory(directory);
    }
}
