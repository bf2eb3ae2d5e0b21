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
 * What the files of a log tell that is not open: its size, and whether retention has work there. A
 * look leaves no file open, so that a node can have more idle partitions than it may have files.
 */
final class ClosedLog {

    private ClosedLog() {}

    /** Whether retention would delete the oldest segment, or a deleted one still takes space. */
    static boolean hasTooMuch(
            Disk disk, Path directory, long startOffset, LogConfig config, long nowMs)
            throws IOException {
        List<String> names = disk.list(directory);
        if (names.stream().anyMatch(name -> name.endsWith(LogFiles.DELETED))) {
            return true;
        }
        long[] bases = baseOffsets(names);
        var segments = new ArrayList<SegmentAge>();
        for (int i = 0; i < bases.length; i++) {
            segments.add(
                    new SegmentAge(
                            i + 1 < bases.length ? bases[i + 1] : Long.MAX_VALUE,
                            disk.size(LogFiles.path(directory, bases[i], LogFiles.LOG)),
                            i == 0 ? newestMs(disk, directory, bases[i], names) : nowMs));
        }
        return Retention.segmentsToDelete(segments, startOffset, Long.MAX_VALUE, config, nowMs) > 0;
    }

    /** The bytes of all segments, as an open log counts them. */
    static long sizeBytes(Disk disk, Path directory) throws IOException {
        long total = 0;
        for (long baseOffset : baseOffsets(disk.list(directory))) {
            total += disk.size(LogFiles.path(directory, baseOffset, LogFiles.LOG));
        }
        return total;
    }

    static boolean hasActiveRecords(Disk disk, Path directory) throws IOException {
        long[] bases = baseOffsets(disk.list(directory));
        return bases.length > 0
                && disk.size(LogFiles.path(directory, bases[bases.length - 1], LogFiles.LOG)) > 0;
    }

    private static long[] baseOffsets(List<String> names) {
        return names.stream()
                .mapToLong(name -> LogFiles.offsetOf(name, LogFiles.LOG))
                .filter(offset -> offset >= 0)
                .sorted()
                .toArray();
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
