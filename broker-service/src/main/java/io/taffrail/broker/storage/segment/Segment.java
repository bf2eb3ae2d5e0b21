package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.scheduler.DiskScheduler;
import io.taffrail.broker.storage.volume.LogDisk;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.protocol.records.BatchHeader;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A file of batches with its indexes. The log's owner appends; any thread reads up to the size in
 * its {@code LogView}. Files are opened on first use, because most segments are never read.
 */
public final class Segment {

    private final LogDisk disk;
    private final Path directory;
    private final long baseOffset;

    private final OffsetIndex offsetIndex;
    private final TimeIndex timeIndex;
    private final VerifiedRange verified;

    private final SegmentFile file;
    private final BufferedFile records;

    /** Null if no marker in the segment has aborted a transaction. */
    private volatile @Nullable AbortedIndex aborted;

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
    private long writtenBytes = -1;
    private long writtenMs;
    private long bytesSinceIndexEntry;

    /**
     * @param sizeBytes the size of the log file; 0 for a new segment
     * @param hasOffsetIndex whether the offset index file exists
     * @param hasTimeIndex whether the time index file exists
     */
    public Segment(
            LogDisk disk,
            Path directory,
            long baseOffset,
            long sizeBytes,
            boolean hasOffsetIndex,
            boolean hasTimeIndex) {
        this.file = new SegmentFile(disk, directory, baseOffset, LogFiles.LOG, sizeBytes > 0);
        this.records = new BufferedFile(file, disk);
        this.disk = disk;
        this.directory = directory;
        this.baseOffset = baseOffset;
        this.sizeBytes = sizeBytes;
        this.verified = new VerifiedRange(sizeBytes);
        this.maxTimestampOffset = baseOffset;
        this.isMaxTimestampKnown = sizeBytes == 0;
        this.offsetIndex =
                new OffsetIndex(
                        new SegmentFile(
                                disk, directory, baseOffset, LogFiles.OFFSET_INDEX, hasOffsetIndex),
                        baseOffset);
        this.timeIndex =
                new TimeIndex(
                        new SegmentFile(
                                disk, directory, baseOffset, LogFiles.TIME_INDEX, hasTimeIndex),
                        baseOffset);
    }

    /** Creates a segment whose file names have that additional suffix. */
    public static Segment temporary(LogDisk disk, Path directory, long baseOffset, String suffix)
            throws IOException {
        for (String kind : LogFiles.OF_SEGMENT) {
            disk.delete(LogFiles.path(directory, baseOffset, kind + suffix));
        }
        var segment = new Segment(disk, directory, baseOffset, 0, false, false);
        segment.files().forEach(each -> each.locateAt(each.pathWith(suffix)));
        return segment;
    }

    /** Adds an index of aborted transactions to a {@link #temporary} segment. */
    public AbortedIndex temporaryAborted(String suffix) {
        AbortedIndex index = abortedOrNew(false);
        SegmentFile indexFile = index.file().segmentFile();
        indexFile.locateAt(indexFile.pathWith(suffix));
        return index;
    }

    /** Reopens this closed segment for reading after its log file was renamed. */
    public Segment reopenAt(Path logFile) {
        var reopened =
                new Segment(
                        disk,
                        directory,
                        baseOffset,
                        sizeBytes,
                        !offsetIndex.file().isAbsent(),
                        !timeIndex.file().isAbsent());
        reopened.file.locateAt(logFile);
        reopened.offsetIndex.file().segmentFile().locateAt(offsetIndex.file().segmentFile().path());
        reopened.timeIndex.file().segmentFile().locateAt(timeIndex.file().segmentFile().path());
        if (aborted instanceof AbortedIndex index && !index.file().isAbsent()) {
            reopened.abortedOrNew(true)
                    .file()
                    .segmentFile()
                    .locateAt(index.file().segmentFile().path());
        }
        reopened.verified.add(0, sizeBytes);
        return reopened;
    }

    /** Renames the files to their regular names. Repeat it after a {@link DiskFullException}. */
    public void renameToRegularNames() throws IOException {
        for (SegmentFile each : files()) {
            each.rename("");
        }
    }

    private List<IndexFile> indexes() {
        AbortedIndex transactions = aborted;
        return transactions == null
                ? List.of(offsetIndex.file(), timeIndex.file())
                : List.of(offsetIndex.file(), timeIndex.file(), transactions.file());
    }

    /** Most indexes are read only once, so they need not take descriptors from sockets. */
    public void closeIdleIndexes() {
        indexes().forEach(index -> index.segmentFile().evict());
    }

    /** All files, starting with the log file. */
    private List<SegmentFile> files() {
        var files = new ArrayList<>(List.of(file));
        indexes().forEach(index -> files.add(index.segmentFile()));
        return files;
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

    /** The transactions that this segment's markers aborted; null if there are none. */
    public @Nullable AbortedIndex aborted() {
        return aborted;
    }

    /**
     * @param exists whether the index file exists
     */
    public AbortedIndex abortedOrNew(boolean exists) {
        AbortedIndex known = aborted;
        if (known == null) {
            known =
                    new AbortedIndex(
                            new SegmentFile(
                                    disk, directory, baseOffset, LogFiles.ABORTED_INDEX, exists));
            aborted = known;
        }
        return known;
    }

    /** The byte range that has been verified and may be served without a check. */
    public VerifiedRange verified() {
        return verified;
    }

    public AppendFile file() {
        return records;
    }

    /** Creates the log file now instead of at its first use. */
    public void create() throws IOException {
        file.create();
    }

    /**
     * The file, for a reader that may still use it after the read has returned.
     *
     * @param lagBytes how far the reader is from the end of the log
     */
    public AppendFile serve(long lagBytes) {
        disk.onRead(lagBytes);
        wasServed = true;
        return file();
    }

    boolean wasServed() {
        return wasServed;
    }

    /**
     * Keeps the files until {@link #unpin}, even if the segment is removed from the log. Call on
     * the log's loop.
     */
    public void pin() {
        pins.incrementAndGet();
    }

    public void unpin() {
        pins.decrementAndGet();
    }

    public boolean isPinned() {
        return pins.get() > 0;
    }

    /** Writes whole batches; the caller then reports each with {@link #added}. */
    public void write(ByteBuffer[] buffers, int count) throws IOException {
        file().append(buffers, count);
    }

    /** Like {@link #write}, but to memory; false if that is not possible now. */
    public boolean tryBuffer(ByteBuffer[] buffers, int count, long bytes) {
        return records.tryBuffer(sizeBytes, buffers, count, bytes);
    }

    /** Lets the next pieces of that size stay in memory until they are synced. Thread-safe. */
    public void expectPieces(int pieceBytes) throws IOException {
        records.expectPieces(sizeBytes, pieceBytes);
    }

    /** Lets small appends be written together, after that growth between two syncs. Thread-safe. */
    public void expectAppends(int grownBytes, int appends) throws IOException {
        records.expectAppends(sizeBytes, grownBytes, appends);
    }

    public DiskScheduler scheduler() {
        return disk.volume().scheduler();
    }

    /** Call before serving these bytes; see {@link CachedRanges#prepare}. */
    public void prepare(long position, long bytes) throws IOException {
        records.prepare(position, bytes);
    }

    /** About the number of bytes that a sync would write now. Thread-safe. */
    public long unwrittenBytes() {
        return records.unwrittenBytes();
    }

    /** Whether a sync would now write clearly more than one step. Thread-safe. */
    public boolean needsSteps() {
        return unwrittenBytes() > scheduler().stepBytes() / 4 * 5;
    }

    /**
     * Writes in turns until a sync would be a single step. The caller must hold no lock.
     * Thread-safe.
     */
    public void writeOut() throws IOException {
        // The limit ends it even if appends are faster than the disk.
        for (long left = 2 * unwrittenBytes(); left > 0 && needsSteps() && !file.isObsolete(); ) {
            int step = scheduler().stepBytes();

            scheduler().run(step, () -> records.writeOut(step));
            left -= step;
        }
    }

    /** Makes the records survive the end of the process. */
    public void drain() throws IOException {
        records.drain();
    }

    /** Accounts for a written batch, and indexes it if the index interval has been exceeded. */
    public void added(
            long batchBaseOffset,
            int batchBytes,
            long batchMaxTimestamp,
            long batchMaxTimestampOffset,
            int indexIntervalBytes)
            throws IOException {
        if (bytesSinceIndexEntry > indexIntervalBytes) {
            index(batchBaseOffset);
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

    private void index(long batchBaseOffset) throws IOException {
        try {
            // Recovery trusts that the time index covers everything before an offset entry.
            timeIndex.append(maxTimestamp, maxTimestampOffset);
            offsetIndex.append(batchBaseOffset, sizeBytes);
        } catch (DiskFullException e) {
            // No file descriptor is available to read the last entry. These indexes may omit any
            // batch.
        }
    }

    /** The newest timestamp of the segment, or -1 when it has none. */
    public long maxTimestamp() throws IOException {
        if (!isMaxTimestampKnown) {
            maxTimestamp = timeIndex.lastTimestamp();
            closeIdleIndexes();
            isMaxTimestampKnown = true;
        }
        return maxTimestamp;
    }

    /** The largest timestamp or, if no record has one, the file's modification time. */
    public long newestMs() throws IOException {
        long newest = maxTimestamp();
        return newest >= 0 ? newest : lastModifiedMs();
    }

    /** The modification time of the log file, which must exist. */
    public long lastModifiedMs() throws IOException {
        return file.lastModifiedMs();
    }

    /** Like {@link #lastModifiedMs}, but it asks the disk only if the size has changed. */
    public long writtenMs() throws IOException {
        if (writtenBytes != sizeBytes) {
            writtenMs = lastModifiedMs();
            writtenBytes = sizeBytes;
        }
        return writtenMs;
    }

    /** The time passed to the first call. Called at each check whether to roll. */
    public long usedSinceMs(long nowMs) {
        usedSinceMs = usedSinceMs < 0 ? nowMs : usedSinceMs;
        return usedSinceMs;
    }

    /**
     * The timestamp of the first batch, for rolling by age; -1 if it has none or the segment is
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

    /** Restores the state that appends maintain, so that an existing segment can be appended to. */
    public void resume(long knownMaxTimestamp, long knownMaxTimestampOffset) {
        maxTimestamp = knownMaxTimestamp;
        maxTimestampOffset = knownMaxTimestampOffset;
        isMaxTimestampKnown = true;
    }

    /**
     * Gives the time index a temporary name. A partial index looks valid and would make retention
     * delete the segment early, whereas a missing one triggers another rebuild.
     */
    public void beginIndexRebuild() throws IOException {
        SegmentFile times = timeIndex.file().segmentFile();
        times.rename(LogFiles.TEMPORARY);
        if (times.exists()) {
            disk.syncDirectory(directory);
        }
    }

    public void finishIndexRebuild() throws IOException {
        seal();
        for (AppendFile each : filesToSync()) {
            each.sync();
        }
        renameToRegularNames();
    }

    /** Rewinds to the batch from which the indexes are to be rebuilt. */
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

    /** Whether an index has no room for another entry within the size limit. */
    public boolean isIndexFull(int indexBytes) throws IOException {
        return (offsetIndex.entryCount() + 1L) * OffsetIndex.ENTRY_BYTES > indexBytes
                || (timeIndex.entryCount() + 2L) * TimeIndex.ENTRY_BYTES > indexBytes;
    }

    /**
     * Completes the indexes when appending stops. The last time index entry is mandatory, because
     * it holds a sealed segment's largest timestamp.
     */
    public void seal() throws IOException {
        file.finishTruncation();
        records.onSealed();
        timeIndex.append(maxTimestamp(), maxTimestampOffset);
        for (IndexFile index : indexes()) {
            index.complete();
        }
    }

    /**
     * Returns, in the background, any space that an earlier run left beyond the end of the file.
     */
    public void trimLater() {
        records.trimLater();
    }

    /** Includes files that were only read: an earlier process may have left them unsynced. */
    public List<AppendFile> filesToSync() {
        return files().stream()
                .filter(SegmentFile::exists)
                .map(each -> each == file ? records : (AppendFile) each)
                .toList();
    }

    /** A scanner that starts at or before the batch that contains the offset. */
    public BatchScanner scanFrom(long offset, long endPosition) throws IOException {
        return scanFrom(offset, endPosition, BatchScanner.newChunk());
    }

    /** The same with a buffer that the caller reuses. */
    public BatchScanner scanFrom(long offset, long endPosition, ByteBuffer chunk)
            throws IOException {
        try {
            return scanAt(offsetIndex.positionAtOrBefore(offset), offset, endPosition, chunk);
        } catch (EOFException lostIndex) {
            return scanAt(0, offset, endPosition, chunk);
        }
    }

    /** The end offset of the readable batches. */
    public long readableEndOffset() throws IOException {
        BatchScanner scanner = scanFrom(Long.MAX_VALUE, sizeBytes);
        long end = baseOffset;
        while (scanner.next()) {
            end = scanner.header().nextOffset();
        }
        return end;
    }

    /** Restores the file's size after {@link #startOver}, although it ends inside a batch. */
    public void keepPartialBatch(long fileBytes) {
        sizeBytes = fileBytes;
    }

    /** An offset after all batches before that byte, or -1 if the index has none. */
    public long offsetAfter(long position) throws IOException {
        return offsetIndex.offsetAtOrAfterByte(position);
    }

    /** A scanner that starts at or before the batch that contains the byte. */
    public BatchScanner scanFromByte(long bytePosition, long endPosition) throws IOException {
        ByteBuffer chunk = BatchScanner.newChunk();
        try {
            return scanAt(
                    offsetIndex.positionAtOrBeforeByte(bytePosition),
                    Long.MAX_VALUE,
                    endPosition,
                    chunk);
        } catch (EOFException lostIndex) {
            return scanAt(0, Long.MAX_VALUE, endPosition, chunk);
        }
    }

    /** Falls back to the start of the segment if a damaged index points to the wrong position. */
    private BatchScanner scanAt(long start, long offset, long endPosition, ByteBuffer chunk)
            throws IOException {
        if (start > 0 && start < endPosition) {
            var scanner = new BatchScanner(file(), start, endPosition, baseOffset, chunk);
            if (scanner.next() && scanner.header().baseOffset() <= offset) {
                scanner.rewindTo(start, baseOffset);
                return scanner;
            }
        }
        return new BatchScanner(file(), 0, endPosition, baseOffset, chunk);
    }

    /** Truncates the log file to the position, and the indexes to the corresponding offset. */
    public void truncate(long position, long offset) throws IOException {
        file().truncate(position);
        sizeBytes = position;
        verified.truncate(position);
        offsetIndex.truncateTo(offset);
        timeIndex.truncateTo(offset);
        AbortedIndex transactions = aborted;
        if (transactions != null) {
            transactions.truncateTo(offset);
        }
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
        writtenBytes = -1;
    }

    /** Whether the segment was never written to, so that there is nothing to check. */
    public boolean isBlank() {
        return sizeBytes == 0 && offsetIndex.file().isAbsent() && timeIndex.file().isAbsent();
    }

    /** Recomputes the largest timestamp, scanning from the last index entry. */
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

    /** Removes the bytes of a partial write. */
    public void undoWrite() throws IOException {
        records.truncate(sizeBytes);
    }

    /** Marks the files as deleted. Readers with an older view can continue to read them. */
    public void renameAsDeleted() throws IOException {
        records.writeThrough();
        String suffix = LogFiles.DELETED;
        for (int i = 1; disk.exists(file.pathWith(suffix)); i++) {
            // Compactions can retire several segments with the same base offset.
            suffix = "." + i + LogFiles.DELETED;
        }
        for (SegmentFile each : files()) {
            try {
                each.rename(suffix);
            } catch (DiskFullException e) {
                // A longer name may need another directory block.
                each.delete();
            }
        }
    }

    /** Deletes the files. An open log file stays readable until {@link #close}. */
    public void deleteRenamed() throws IOException {
        // Delete the log file last, because it marks the suffix as taken.
        for (SegmentFile each : files().reversed()) {
            each.delete();
        }
    }

    /** It closes first, because a late reader would take a file that shrinks for a damaged one. */
    void closeAndDelete() throws IOException {
        try {
            close();
        } finally {
            for (SegmentFile each : files().reversed()) {
                each.deleteGradually();
            }
        }
    }

    /**
     * Syncs the records that only the journal has made durable. Does nothing if they are obsolete,
     * or if the segment was synced when it was closed.
     */
    public void syncJournaled() throws IOException {
        records.syncJournaled();
    }

    public void close() throws IOException {
        records.close();
        for (SegmentFile each : files()) {
            each.close();
        }
    }
}
