package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One file of batches with its indexes. The owner of the log appends; any thread reads up to the
 * size that a {@code LogView} gave it. Files are opened at their first use, since most segments of
 * most logs are never read.
 */
public final class Segment {

    private final Disk disk;
    private final Path directory;
    private final long baseOffset;
    private final SegmentIndexes indexes;
    private final OffsetIndex offsetIndex;
    private final TimeIndex timeIndex;
    private final VerifiedRange proven;

    private final SegmentFile file;
    private volatile long sizeBytes;
    private volatile long maxTimestamp = -1;
    private volatile boolean isMaxTimestampKnown;
    private final AtomicInteger pins = new AtomicInteger();
    private volatile boolean wasServed;

    // Owned by the log's loop.
    private long maxTimestampOffset;
    private long firstTimestamp = -1;
    private boolean isFirstTimestampKnown;
    private long usedSinceMs = -1;
    private long bytesSinceIndexEntry;

    /**
     * @param sizeBytes what the directory says; 0 for a new segment
     * @param hasOffsetIndex whether the directory lists the index
     * @param hasTimeIndex whether the directory lists the index
     */
    public Segment(
            Disk disk,
            Path directory,
            long baseOffset,
            long sizeBytes,
            boolean hasOffsetIndex,
            boolean hasTimeIndex) {
        this(disk, directory, baseOffset, sizeBytes, hasOffsetIndex, hasTimeIndex, "");
    }

    private Segment(
            Disk disk,
            Path directory,
            long baseOffset,
            long sizeBytes,
            boolean hasOffsetIndex,
            boolean hasTimeIndex,
            String renamedTo) {
        this.file = new SegmentFile(disk, directory, baseOffset, renamedTo);
        this.disk = disk;
        this.directory = directory;
        this.baseOffset = baseOffset;
        this.sizeBytes = sizeBytes;
        this.proven = new VerifiedRange(sizeBytes);
        this.maxTimestampOffset = baseOffset;
        this.isMaxTimestampKnown = sizeBytes == 0;
        this.indexes =
                new SegmentIndexes(
                        disk, directory, baseOffset, hasOffsetIndex, hasTimeIndex, renamedTo);
        this.offsetIndex = indexes.offsets();
        this.timeIndex = indexes.times();
    }

    /** A new one whose files have that suffix behind their usual names. */
    public static Segment beside(Disk disk, Path directory, long baseOffset, String suffix)
            throws IOException {
        for (String kind : LogFiles.OF_SEGMENT) {
            disk.delete(LogFiles.path(directory, baseOffset, kind + suffix));
        }
        return new Segment(disk, directory, baseOffset, 0, false, false, suffix);
    }

    public Path pathOf(String suffix) {
        return LogFiles.path(directory, baseOffset, suffix);
    }

    public long baseOffset() {
        return baseOffset;
    }

    public long sizeBytes() {
        return sizeBytes;
    }

    public OffsetIndex offsetIndex() {
        return offsetIndex;
    }

    public TimeIndex timeIndex() {
        return timeIndex;
    }

    /** The transactions that markers in it have aborted; null where there are none. */
    public @Nullable AbortedIndex aborted() {
        return indexes.aborted();
    }

    /** See {@link SegmentIndexes#abortedOrNew}. */
    public AbortedIndex abortedOrNew(boolean exists) {
        return indexes.abortedOrNew(exists);
    }

    /** What of it may be served as it is. */
    public VerifiedRange proven() {
        return proven;
    }

    public AppendFile file() throws IOException {
        return file.open();
    }

    /** The file, for a reader that may still use it after the read has returned. */
    public AppendFile serve() throws IOException {
        wasServed = true;
        return file();
    }

    boolean wasServed() {
        return wasServed;
    }

    /** Keeps its files until {@link #unpin}, even if it leaves the log. On the log's loop. */
    public void pin() {
        pins.incrementAndGet();
    }

    public void unpin() {
        pins.decrementAndGet();
    }

    public boolean isPinned() {
        return pins.get() > 0;
    }

    /** Writes whole batches; the caller then tells of each by {@link #added}. */
    public void write(ByteBuffer[] buffers, int count) throws IOException {
        file().append(buffers, count);
    }

    /** Counts a batch that was written, and indexes it when the last entry is far enough back. */
    public void added(
            long batchBaseOffset,
            int batchBytes,
            long batchMaxTimestamp,
            long batchMaxTimestampOffset,
            int indexIntervalBytes)
            throws IOException {
        if (bytesSinceIndexEntry > indexIntervalBytes) {
            // Recovery starts from an offset entry and trusts that the time index covers all
            // before it, so on a full disk there is neither.
            if (maxTimestamp < 0 || timeIndex.append(maxTimestamp, maxTimestampOffset)) {
                offsetIndex.append(batchBaseOffset, sizeBytes);
            }
            bytesSinceIndexEntry = 0;
        }
        bytesSinceIndexEntry += batchBytes;
        if (sizeBytes == 0) {
            firstTimestamp = batchMaxTimestamp;
            isFirstTimestampKnown = true;
        }
        if (batchMaxTimestamp > maxTimestamp) {
            maxTimestamp = batchMaxTimestamp;
            maxTimestampOffset = batchMaxTimestampOffset;
        }
        sizeBytes = sizeBytes + batchBytes;
    }

    /** The newest timestamp of the segment, or -1 when it has none. */
    public long maxTimestamp() throws IOException {
        if (!isMaxTimestampKnown) {
            maxTimestamp = timeIndex.lastTimestamp();
            isMaxTimestampKnown = true;
        }
        return maxTimestamp;
    }

    /** The newest timestamp or, where no record has one, when the file was last written. */
    public long newestMs() throws IOException {
        long newest = maxTimestamp();
        return newest >= 0 ? newest : lastModifiedMs();
    }

    /** When the log file was last written; it must be there. */
    public long lastModifiedMs() throws IOException {
        return disk.lastModifiedMs(pathOf(LogFiles.LOG));
    }

    /** Told at each look whether to roll, so that the first one counts. */
    public long usedSinceMs(long nowMs) {
        usedSinceMs = usedSinceMs < 0 ? nowMs : usedSinceMs;
        return usedSinceMs;
    }

    /**
     * The time of the first batch, for rolling by age; -1 when it has none, or the segment is
     * empty.
     */
    public long firstTimestamp() throws IOException {
        if (!isFirstTimestampKnown && sizeBytes > 0) {
            var scanner = new BatchScanner(file(), 0, sizeBytes, baseOffset);
            firstTimestamp = scanner.next() ? scanner.header().maxTimestamp() : -1;
            isFirstTimestampKnown = true;
        }
        return firstTimestamp;
    }

    /** Prepares an existing segment to be appended to: the state that appends keep up. */
    public void resume(long knownMaxTimestamp, long knownMaxTimestampOffset) {
        maxTimestamp = knownMaxTimestamp;
        maxTimestampOffset = knownMaxTimestampOffset;
        isMaxTimestampKnown = true;
    }

    /** Goes back to a batch from which on the indexes are to be written again. */
    public void startOver(long position, long offset) throws IOException {
        offsetIndex.truncateTo(offset);
        timeIndex.truncateTo(offset);
        if (position == 0) {
            offsetIndex.clear();
            timeIndex.clear();
            forgetFirst();
        }
        sizeBytes = position;
        bytesSinceIndexEntry = 0;
        // The two indexes may have survived a crash to different lengths.
        recomputeMaxTimestamp();
    }

    /** Whether an index has no space for another entry within the bound. */
    public boolean isIndexFull(int indexBytes) throws IOException {
        return (offsetIndex.entryCount() + 1L) * OffsetIndex.ENTRY_BYTES > indexBytes
                || (timeIndex.entryCount() + 2L) * TimeIndex.ENTRY_BYTES > indexBytes;
    }

    /**
     * Completes the indexes, when nothing more will be appended for now. The last entry of the time
     * index is not one that may be left out: it tells how new a sealed segment is.
     */
    public void seal() throws IOException {
        if (maxTimestamp() >= 0 && !timeIndex.append(maxTimestamp, maxTimestampOffset)) {
            throw new DiskFullException("no space left to complete " + timeIndex.file().path());
        }
        indexes.trim();
    }

    /** The files that hold this segment; those that were never opened have nothing to sync. */
    public List<AppendFile> filesToSync() throws IOException {
        var files = new ArrayList<AppendFile>(4);
        AppendFile log = file.ifOpen();
        if (log != null) {
            files.add(log);
        }
        indexes.addFilesToSync(files);
        return files;
    }

    /** A walk that starts at or before the batch which holds the offset. */
    public BatchScanner scanFrom(long offset, long endPosition) throws IOException {
        return scanAt(offsetIndex.positionAtOrBefore(offset), offset, endPosition);
    }

    /** Where the readable batches end. */
    public long readableEndOffset() throws IOException {
        BatchScanner scanner = scanFrom(Long.MAX_VALUE, sizeBytes);
        long end = baseOffset;
        while (scanner.next()) {
            end = scanner.header().nextOffset();
        }
        return end;
    }

    /** After {@link #startOver}: the file has that size, although it ends inside a batch. */
    public void keepPartialBatch(long fileBytes) {
        sizeBytes = fileBytes;
    }

    /** An offset behind all batches before that byte, or -1 when only the end is known to be. */
    public long offsetBehind(long position) throws IOException {
        return offsetIndex.offsetAtOrBehindByte(position);
    }

    /** A walk that starts at or before the batch which holds the byte. */
    public BatchScanner scanFromByte(long byteBound, long endPosition) throws IOException {
        return scanAt(offsetIndex.positionAtOrBeforeByte(byteBound), Long.MAX_VALUE, endPosition);
    }

    /** A damaged index must not mislead a reader: then the search starts at the front. */
    private BatchScanner scanAt(long start, long offset, long endPosition) throws IOException {
        if (start > 0 && start < endPosition) {
            var scanner = new BatchScanner(file(), start, endPosition, baseOffset);
            if (scanner.next() && scanner.header().baseOffset() <= offset) {
                scanner.rewindTo(start, baseOffset);
                return scanner;
            }
        }
        return new BatchScanner(file(), 0, endPosition, baseOffset);
    }

    /**
     * Cuts the log and its indexes to the bytes before the position, where that offset would be.
     */
    public void truncate(long position, long offset) throws IOException {
        file().truncate(position);
        sizeBytes = position;
        proven.cut(position);
        indexes.truncateTo(offset);
        recomputeMaxTimestamp();
        bytesSinceIndexEntry = 0;
        if (position == 0) {
            forgetFirst();
        }
    }

    private void forgetFirst() {
        firstTimestamp = -1;
        isFirstTimestampKnown = false;
        usedSinceMs = -1;
    }

    /** Nothing was ever written to it, so that there is nothing to check. */
    public boolean isBlank() {
        return sizeBytes == 0 && offsetIndex.file().isAbsent() && timeIndex.file().isAbsent();
    }

    /** Finds the newest record again, from the last index entry on. */
    public void recomputeMaxTimestamp() throws IOException {
        long newest = timeIndex.lastTimestamp();
        long newestOffset = timeIndex.lastOffset();
        var scanner = scanFrom(newestOffset, sizeBytes);
        while (scanner.next()) {
            BatchHeader header = scanner.header();
            if (header.maxTimestamp() > newest) {
                newest = header.maxTimestamp();
                newestOffset = header.lastOffset();
            }
        }
        resume(newest, newestOffset);
    }

    /** Takes back the bytes of a write that failed half-way, which began at that offset. */
    public void undoWrite(long offset) throws IOException {
        // On a full disk, the file may not have been created.
        AppendFile opened = file.ifOpen();
        if (opened != null) {
            opened.truncate(sizeBytes);
        }
        indexes.truncateAborted(offset);
    }

    /** Takes the segment out of the log; readers with a view of it read on. */
    public synchronized void renameAsDeleted() throws IOException {
        indexes.rename(file.renameAsDeleted());
    }

    /** Deletes the files. An open log file stays readable until {@link #close}. */
    public synchronized void deleteRenamed() throws IOException {
        if (file.delete()) {
            indexes.delete();
        }
    }

    /**
     * Makes the records durable that the journal has kept so far; nothing when they are not needed
     * any more, or when the segment was made durable as it closed.
     */
    public void settle() throws IOException {
        file.settle();
    }

    public synchronized void close() throws IOException {
        file.close();
        indexes.close();
    }
}
