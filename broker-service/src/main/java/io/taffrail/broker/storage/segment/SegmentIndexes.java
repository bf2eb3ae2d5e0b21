package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The indexes of one segment, which share its name and its fate. */
final class SegmentIndexes {

    private final Disk disk;
    private final Path directory;
    private final long baseOffset;
    private final OffsetIndex offsets;
    private final TimeIndex times;

    /** Null where no marker in the segment has aborted a transaction. */
    private volatile @Nullable AbortedIndex aborted;

    private String renamedTo;

    /**
     * @param hasOffsets whether the directory lists the offset index
     * @param hasTimes whether the directory lists the time index
     * @param renamedTo behind the usual names
     */
    SegmentIndexes(
            Disk disk,
            Path directory,
            long baseOffset,
            boolean hasOffsets,
            boolean hasTimes,
            String renamedTo) {
        this.disk = disk;
        this.directory = directory;
        this.baseOffset = baseOffset;
        this.renamedTo = renamedTo;
        this.offsets = new OffsetIndex(disk, pathOf(LogFiles.OFFSET_INDEX), baseOffset, hasOffsets);
        this.times = new TimeIndex(disk, pathOf(LogFiles.TIME_INDEX), baseOffset, hasTimes);
    }

    private Path pathOf(String kind) {
        return LogFiles.path(directory, baseOffset, kind + renamedTo);
    }

    OffsetIndex offsets() {
        return offsets;
    }

    TimeIndex times() {
        return times;
    }

    @Nullable AbortedIndex aborted() {
        return aborted;
    }

    /**
     * The same, made where there is none yet.
     *
     * @param exists whether the directory lists the index
     */
    synchronized AbortedIndex abortedOrNew(boolean exists) {
        AbortedIndex known = aborted;
        if (known == null) {
            known = new AbortedIndex(disk, pathOf(LogFiles.ABORTED_INDEX), exists);
            aborted = known;
        }
        return known;
    }

    /** Forgets what lies at or behind the offset. */
    void truncateTo(long offset) throws IOException {
        offsets.truncateTo(offset);
        times.truncateTo(offset);
        truncateAborted(offset);
    }

    void truncateAborted(long offset) throws IOException {
        AbortedIndex transactions = aborted;
        if (transactions != null) {
            transactions.truncateTo(offset);
        }
    }

    /** Cuts off the space that no entry takes. */
    void trim() throws IOException {
        for (IndexFile file : files()) {
            file.trim();
        }
    }

    void addFilesToSync(List<AppendFile> to) throws IOException {
        for (IndexFile file : files()) {
            AppendFile unsynced = file.fileToSync();
            if (unsynced != null) {
                to.add(unsynced);
            }
        }
    }

    synchronized void rename(String newName) throws IOException {
        renamedTo = newName;
        offsets.file().rename(pathOf(LogFiles.OFFSET_INDEX));
        times.file().rename(pathOf(LogFiles.TIME_INDEX));
        AbortedIndex transactions = aborted;
        if (transactions != null) {
            transactions.file().rename(pathOf(LogFiles.ABORTED_INDEX));
        }
    }

    void delete() throws IOException {
        for (IndexFile file : files()) {
            file.delete();
        }
    }

    void close() throws IOException {
        for (IndexFile file : files()) {
            file.close();
        }
    }

    private List<IndexFile> files() {
        AbortedIndex transactions = aborted;
        return transactions == null
                ? List.of(offsets.file(), times.file())
                : List.of(offsets.file(), times.file(), transactions.file());
    }
}
