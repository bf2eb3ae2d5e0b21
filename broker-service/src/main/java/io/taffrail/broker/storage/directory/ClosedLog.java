package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.log.Retention;
import io.taffrail.broker.storage.log.Retention.SegmentAge;
import io.taffrail.broker.storage.segment.TimeIndex;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What the files of a log tell that is not open: whether retention has anything to do there. A look
 * leaves no file open, so that a node can have more idle partitions than it may have files.
 */
final class ClosedLog {

    private static final long BEFORE_ALL = -1;

    private ClosedLog() {}

    /** Whether the oldest segment, which goes first, is one that is not kept. */
    static boolean hasTooMuch(Disk disk, Path directory, LogConfig config, long nowMs)
            throws IOException {
        List<String> names = disk.list(directory);
        var segments = new ArrayList<SegmentAge>();
        for (String name : names) {
            long baseOffset = LogFiles.offsetOf(name, LogFiles.LOG);
            if (baseOffset >= 0) {
                long sizeBytes = disk.size(directory.resolve(name));
                long newestMs =
                        segments.isEmpty() ? newestMs(disk, directory, baseOffset, names) : nowMs;
                segments.add(new SegmentAge(0, sizeBytes, newestMs));
            }
        }
        return Retention.segmentsToDelete(segments, BEFORE_ALL, Long.MAX_VALUE, config, nowMs) > 0;
    }

    /** Whether it has a segment that takes no more appends and has been through no compaction. */
    static boolean hasDirty(Disk disk, Path directory, long cleanOffset) throws IOException {
        long activeBaseOffset = 0;
        for (String name : disk.list(directory)) {
            activeBaseOffset = Math.max(activeBaseOffset, LogFiles.offsetOf(name, LogFiles.LOG));
        }
        return activeBaseOffset > cleanOffset;
    }

    /** The last entry of the time index, which a log has that was closed in order. */
    private static long newestMs(Disk disk, Path directory, long baseOffset, List<String> names)
            throws IOException {
        Path index = LogFiles.path(directory, baseOffset, LogFiles.TIME_INDEX);
        if (names.contains(String.valueOf(index.getFileName()))) {
            long lastAt = disk.size(index) - TimeIndex.ENTRY_BYTES;
            if (lastAt >= 0) {
                var timestamp = ByteBuffer.allocate(Long.BYTES);
                try (var file = disk.open(index)) {
                    file.read(timestamp, lastAt);
                }
                return timestamp.getLong(0);
            }
        }
        return disk.lastModifiedMs(LogFiles.path(directory, baseOffset, LogFiles.LOG));
    }
}
