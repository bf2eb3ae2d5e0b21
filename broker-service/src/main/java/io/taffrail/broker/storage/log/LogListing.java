package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.segment.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Loads a log's segments and epochs from its directory without reading any batch, and removes the
 * leftovers of operations that a crash interrupted.
 */
final class LogListing {

    private final LogState state;

    /** Whether segments had just been deleted when the broker stopped. */
    boolean hadDeleted;

    LogListing(LogState state) {
        this.state = state;
    }

    /** Loads the segments. A log without any gets an empty one at the offset. */
    void loadSegments(long logStartOffset) throws IOException {
        SegmentReplacement.finish(state.disk, state.directory);
        List<String> names = state.disk.list(state.directory);
        var baseOffsets = new TreeSet<Long>();
        for (String name : names) {
            hadDeleted |= name.endsWith(LogFiles.DELETED);
            if (name.endsWith(LogFiles.DELETED) || name.endsWith(LogFiles.TEMPORARY)) {
                state.disk.delete(state.directory.resolve(name));
            }
            long baseOffset = LogFiles.offsetOf(name, LogFiles.LOG);
            if (baseOffset >= 0) {
                baseOffsets.add(baseOffset);
            }
        }
        deleteOrphanIndexes(names, baseOffsets);
        for (long baseOffset : baseOffsets) {
            long size = state.disk.size(LogFiles.path(state.directory, baseOffset, LogFiles.LOG));
            var segment =
                    new Segment(
                            state.disk,
                            state.directory,
                            baseOffset,
                            size,
                            hasIndex(names, baseOffset, LogFiles.OFFSET_INDEX),
                            hasIndex(names, baseOffset, LogFiles.TIME_INDEX));
            if (hasIndex(names, baseOffset, LogFiles.ABORTED_INDEX)) {
                segment.abortedOrNew(true);
                state.markAborted();
            }
            state.segments.add(segment);
        }
        if (state.segments.isEmpty()) {
            state.segments.add(
                    new Segment(state.disk, state.directory, logStartOffset, 0, false, false));
            state.markDirectoryDirty();
        }
    }

    /** A crash between the renames of a deletion leaves an index without its log. */
    private void deleteOrphanIndexes(List<String> names, Set<Long> baseOffsets) throws IOException {
        for (String name : names) {
            for (String kind : LogFiles.OF_SEGMENT) {
                long offset = LogFiles.offsetOf(name, kind);
                if (offset >= 0 && !baseOffsets.contains(offset)) {
                    state.disk.delete(state.directory.resolve(name));
                }
            }
        }
    }

    private boolean hasIndex(List<String> names, long baseOffset, String suffix) {
        Path fileName = LogFiles.path(state.directory, baseOffset, suffix).getFileName();
        return Collections.binarySearch(names, String.valueOf(fileName)) >= 0;
    }

    /**
     * Returns false if the checkpoint is missing or unreadable, so that the epochs must be rebuilt
     * from the batches.
     */
    boolean loadEpochs() throws IOException {
        Path path = state.directory.resolve(LogFiles.LEADER_EPOCHS);
        if (!state.disk.exists(path)) {
            return false;
        }
        try {
            state.recoverEpochs(LeaderEpochs.fromLines(Checkpoint.read(state.disk, path)));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
