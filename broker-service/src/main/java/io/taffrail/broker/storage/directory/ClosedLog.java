package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.log.Retention;
import io.taffrail.broker.storage.log.Retention.SegmentAge;
import io.taffrail.broker.storage.segment.TimeIndex;
import io.taffrail.broker.storage.volume.Volume;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Inspects the files of a closed log for its size and for pending retention work. It leaves no file
 * open, so that a node can have more idle partitions than file descriptors.
 */
final class ClosedLog {

    private ClosedLog() {}

    /** Whether retention would delete the oldest segment, or a deleted one still uses space. */
    static boolean exceedsRetention(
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

    /** Whether the cleaner would rewrite the first segment without its purged records. */
    static boolean hasPurged(
            Disk disk, Path directory, long startOffset, LogConfig config, long nowMs)
            throws IOException {
        long[] bases = startOffset == 0 ? new long[0] : baseOffsets(disk.list(directory));
        return bases.length > 0
                && bases[0] < startOffset
                && config.rewritesPurged(
                        disk.lastModifiedMs(LogFiles.path(directory, bases[0], LogFiles.LOG)),
                        nowMs);
    }

    /** The total size of all segments, computed as for an open log. */
    static long sizeBytes(Disk disk, Path directory) throws IOException {
        long total = 0;
        for (long baseOffset : baseOffsets(disk.list(directory))) {
            total += disk.size(LogFiles.path(directory, baseOffset, LogFiles.LOG));
        }
        return total;
    }

    static boolean hasSpareSpace(Volume disk, Path directory) throws IOException {
        return Arrays.stream(baseOffsets(disk.list(directory)))
                .mapToObj(baseOffset -> LogFiles.path(directory, baseOffset, LogFiles.LOG))
                .anyMatch(disk.busyFiles()::hasSpareSpace);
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

    /** Whether the log has an inactive segment that has not been compacted. */
    static boolean hasDirty(Disk disk, Path directory, long cleanOffset) throws IOException {
        long activeBaseOffset = 0;
        for (String name : disk.list(directory)) {
            activeBaseOffset = Math.max(activeBaseOffset, LogFiles.offsetOf(name, LogFiles.LOG));
        }
        return activeBaseOffset > cleanOffset;
    }

    /** Uses the last entry of the time index, which exists if the log was closed cleanly. */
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
