package io.taffrail.broker.storage.journal;

import io.taffrail.broker.storage.journal.UnsyncedSegments.Backlog;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.volume.FreeSpace;
import io.taffrail.broker.storage.volume.Volume;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.disk.HugePages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Makes the tails of many logs durable with one sync of one file. Syncing each log would cost a
 * write and a file system journal commit per log. The bytes are also written to the segments, by a
 * busy log only later; after a crash, {@link JournalReplay} restores what the segments lack.
 *
 * <p>The journal cycles through a few files. A file is reused once the segments whose tails it
 * holds have been synced, which a separate thread does ahead of time; see {@link UnsyncedSegments}.
 * Before a log drops data that may be in the journal, {@link #forget} ensures that it is not
 * replayed. The bytes stay in the files until they are overwritten, or {@link #erase} removes them.
 *
 * <p>Thread-safe.
 */
public final class Journal {

    public static final String DIRECTORY = "journal";

    /**
     * @param regionCount the number of files, at least three
     * @param regionBytes the maximum size of each file
     * @param frameBytes the maximum size of one commit, at most a region
     * @param pieceBytes the bytes of a busy segment that are synced at a time
     */
    public record Size(int regionCount, int regionBytes, int frameBytes, int pieceBytes) {
        public static final Size DEFAULT = new Size(8, 32 << 20, 1 << 20);

        private static final int SMALL_REGION_COUNT = 4;

        /** With pieces of the size of a frame. */
        public Size(int regionCount, int regionBytes, int frameBytes) {
            this(regionCount, regionBytes, frameBytes, frameBytes);
        }

        public Size withPieces(int bytes) {
            return new Size(regionCount, regionBytes, frameBytes, bytes);
        }

        /** Shrinks the files if they would take more than a sixteenth of the disk. */
        public Size within(long diskBytes) {
            long frames = diskBytes / 16 / frameBytes;
            int count = (int) Math.min(regionCount, Math.max(SMALL_REGION_COUNT, frames));
            long fitting = frames / count * frameBytes;
            return diskBytes == 0
                    ? this
                    : new Size(
                            count,
                            Math.clamp(fitting, frameBytes, regionBytes),
                            frameBytes,
                            pieceBytes);
        }
    }

    private final Volume disk;
    private final Path path;
    private final UUID id;
    private final Size size;
    private final UnsyncedSegments unsynced;
    private final LastFrame lastFrame;

    /** The logs that may be in a frame. Read without the lock. */
    private final Set<String> logs = ConcurrentHashMap.newKeySet();

    /** Empty until the first commit. */
    private volatile List<JournalRegion> regions = List.of();

    /** The position at which the last frame ends, across all cycles. */
    private volatile long position;

    private volatile Executor syncThreads = Runnable::run;
    private volatile boolean isHugePageTried;
    private @Nullable JournalFrame frame;
    private long rotations;
    private volatile int current;
    private volatile long nextSequence = 1;

    /** Frames before this one may hold deleted records. */
    private final AtomicLong requestedErasureEnd = new AtomicLong();

    private volatile long erasedEnd;

    // Owned by the thread that calls erase(): the first frame that its current pass keeps, or 0.
    private long runningErasureEnd;
    private boolean areErasedFramesObsolete;

    private volatile @Nullable IOException failure;

    /**
     * @param directory the log directory; nothing is written to it before the first commit
     * @param id unpredictable for producers, so that no record can be mistaken for a frame
     */
    public Journal(Volume disk, Path directory, UUID id, Size size) {
        this.disk = disk;
        this.path = directory.resolve(DIRECTORY);
        this.id = id;
        this.size = size;
        this.unsynced = new UnsyncedSegments(size);
        this.lastFrame = new LastFrame(disk, path);
    }

    /** The journal ID in a file name, or null if it is not the name of a journal file. */
    static @Nullable UUID idOf(String fileName) {
        try {
            return UUID.fromString(fileName.substring(0, Math.max(0, fileName.lastIndexOf('.'))));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** The bytes of tails that fit into one frame. */
    public int roomBytes() {
        return size.frameBytes() - JournalFrame.HEADER_BYTES;
    }

    /**
     * Makes the tails of these tasks durable with one write.
     *
     * @return the number of bytes written, or 0 if each task must be run separately because there
     *     is no space, the tails are too large, or a log is about to be truncated
     */
    public synchronized int commit(List<SyncTask> tasks) throws IOException {
        throwIfFailed();
        var tails = new ArrayList<LogTail>(tasks.size());
        int entryBytes = 0;
        for (SyncTask task : tasks) {
            // Add before reading the tail: a truncation drops the tail first, and then checks this
            // set.
            logs.add(task.log());
            LogTail tail = task.tail();
            if (tail == null) {
                return 0;
            }
            tails.add(tail);
            entryBytes += JournalFrame.sizeOf(tail);
        }
        int frameBytes = JournalFrame.sizeWith(entryBytes);
        if (frameBytes > size.frameBytes()) {
            return 0;
        }
        try {
            JournalFrame next = begin(frameBytes);
            // The journal is only a shortcut, so it must not take the space that producers leave.
            int growthBytes = regions.get(current).growthBytes(frameBytes);
            if (growthBytes > 0) {
                disk.space().admit(FreeSpace.Writer.PRODUCER, growthBytes);
            }
            // Otherwise the segments have these tails, and a kill cannot take them.
            boolean mayBeOnlyCopy = !disk.busyFiles().isEmpty();
            if (mayBeOnlyCopy) {
                lastFrame.open();
            }
            var names = new ArrayList<String>(tails.size());
            for (LogTail tail : tails) {
                next.add(tail);
                names.add(tail.log());
            }
            write(next, names);
            unsynced.add(tails, nextSequence - 1, position - frameBytes);
            disk.scheduler().onBacklog(unsynced.overdueBytes());
            if (mayBeOnlyCopy) {
                lastFrame.write(nextSequence - 1);
            }
        } catch (DiskFullException e) {
            return 0;
        } catch (IOException e) {
            throw failed(e);
        }
        return frameBytes;
    }

    /**
     * Syncs the log's segments, and then ensures that none of its current journal entries is ever
     * replayed. Call on the log's loop before the log drops data.
     */
    public void forget(String log) throws IOException {
        // Checked without the lock, so that opening a log does not wait for a journal commit.
        if (!logs.contains(log)) {
            return;
        }
        // Without the lock first, so that commits do not wait for a large sync.
        syncInTurns(unsynced.takeOf(log));
        while (true) {
            try {
                forgetUnderLock(log);
                return;
            } catch (DiskFullException e) {
                if (e.isOutOfDescriptors() || !disk.releaseReserve()) {
                    throw e;
                }
            }
        }
    }

    /**
     * Called after records are deleted, so that the next {@link #erase} removes them from the
     * files. It does not wait for a commit.
     *
     * @return the argument for {@link #isErasedBefore}
     */
    public long requestErasure() {
        return requestedErasureEnd.accumulateAndGet(
                regions.isEmpty() ? 0 : nextSequence, Math::max);
    }

    public boolean isErasedBefore(long sequence) {
        return erasedEnd >= sequence;
    }

    /**
     * Does one step of removing the frames from before {@link #requestErasure}. Called by one
     * thread; commits may run concurrently.
     *
     * @return whether more steps may remain
     */
    public boolean erase() throws IOException {
        try {
            if (runningErasureEnd == 0) {
                runningErasureEnd = leaveErasedRegion();
                areErasedFramesObsolete = false;
            }
            if (runningErasureEnd > 0 && !eraseBefore(runningErasureEnd)) {
                erasedEnd = runningErasureEnd;
                runningErasureEnd = 0;
            }
            return runningErasureEnd > 0;
        } catch (DiskFullException e) {
            // The next call retries.
            return false;
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private synchronized long leaveErasedRegion() throws IOException {
        throwIfFailed();
        long requested = requestedErasureEnd.get();
        if (regions.isEmpty() || isErasedBefore(requested)) {
            return 0;
        }
        if (regions.get(current).firstSequence() < requested) {
            rotate();
        }
        // A file with older frames may also have later ones, which are erased with it.
        return regions.stream()
                .mapToLong(JournalRegion::firstSequence)
                .filter(first -> first >= requested)
                .min()
                .orElseThrow();
    }

    /** False if nothing was left to do. */
    private boolean eraseBefore(long sequence) throws IOException {
        throwIfFailed();
        if (syncInTurns(unsynced.takeBefore(sequence, 1))) {
            return true;
        }
        if (!areErasedFramesObsolete) {
            // Recovery requires the older frames until a new frame marks them as obsolete.
            writeEmptyFrame();
            areErasedFramesObsolete = true;
        }
        for (JournalRegion region : regions) {
            int bytes = region.erasableBytes(sequence);
            if (bytes > 0 && disk.scheduler().call(bytes, () -> region.eraseSome(sequence))) {
                return true;
            }
        }
        return false;
    }

    private synchronized void writeEmptyFrame() throws IOException {
        if (!regions.isEmpty()) {
            write(begin(JournalFrame.ALIGNMENT), List.of());
        }
    }

    private synchronized void forgetUnderLock(String log) throws IOException {
        if (regions.stream().noneMatch(each -> each.mentions(log))) {
            logs.remove(log);
            return;
        }
        throwIfFailed();
        try {
            sync(unsynced.takeOf(log));
            // Twice, so that one damaged frame cannot hide it from recovery.
            writeForget(log);
            writeForget(log);
        } catch (IOException e) {
            throw failed(e);
        }
        regions.forEach(each -> each.forget(log));
        logs.remove(log);
    }

    private void writeForget(String log) throws IOException {
        try {
            writeForgetFrame(log);
        } catch (DiskFullException e) {
            if (regions.get(current).endPosition() == 0) {
                throw e;
            }
            // The next file's first block is already allocated, and the entry lets the log free
            // space.
            rotate();
            writeForgetFrame(log);
        }
    }

    private void writeForgetFrame(String log) throws IOException {
        JournalFrame next = begin(JournalFrame.ALIGNMENT);
        next.forget(log);
        write(next, List.of(log));
    }

    /** Starts a frame, rotating to the next file if it does not fit into the current one. */
    private JournalFrame begin(int frameBytes) throws IOException {
        JournalFrame next = frame;
        if (next == null) {
            open();
            next = new JournalFrame(size.frameBytes());
            frame = next;
        }
        if (!regions.get(current).hasRoom(frameBytes)) {
            rotate();
        }
        next.begin(id, nextSequence, unsynced.oldestSequence(nextSequence));
        return next;
    }

    private void write(JournalFrame next, List<String> names) throws IOException {
        regions.get(current).write(next.finished(), names);
        nextSequence++;
        position = rotations * size.regionBytes() + regions.get(current).endPosition();
    }

    /**
     * Preallocates each file's first block, so that the entry that forgets a log can be written
     * even on a full disk.
     */
    private void open() throws IOException {
        disk.createDirectories(path);
        var opened = new ArrayList<JournalRegion>();
        try {
            for (int i = 0; i < size.regionCount(); i++) {
                var file = disk.openForRecords(path.resolve(id + "." + i));
                opened.add(new JournalRegion(file, size.regionBytes()));
                if (file.size() < JournalFrame.ALIGNMENT) {
                    file.truncate(0);
                    file.append(ByteBuffer.allocate(JournalFrame.ALIGNMENT));
                }
            }
            disk.syncDirectory(path);
            disk.syncDirectory(path.resolveSibling(""));
        } catch (IOException e) {
            for (JournalRegion region : opened) {
                region.close();
            }
            throw e;
        }
        regions = List.copyOf(opened);
        regions.get(0).beginAt(nextSequence);
    }

    /**
     * Switches to the next file. The file after it must be checkpointed too: when that one is
     * reused, the preceding frame, which a crash may leave as the last one, must not depend on it.
     */
    private void rotate() throws IOException {
        int next = (current + 1) % regions.size();
        long firstKept = regions.get((next + 2) % regions.size()).firstSequence();
        while (sync(unsynced.takeBefore(firstKept, SegmentSyncs.STEP_SEGMENTS))) {
            // Each step records its progress.
        }
        regions.get(next).beginAt(nextSequence);
        current = next;
        rotations++;
    }

    /**
     * Builds later frames in memory that the disk reads faster. Only a busy journal is worth the
     * time and memory.
     */
    void useHugePageIfBusy() {
        if (!isHugePageTried && position > size.regionBytes() / 4) {
            isHugePageTried = true;
            HugePages.allocate(size.frameBytes()).ifPresent(this::buildFramesIn);
        }
    }

    private synchronized void buildFramesIn(ByteBuffer buffer) {
        frame = frame == null ? null : new JournalFrame(buffer);
    }

    /** Lets segments be synced in parallel. By default they are synced on the calling thread. */
    void syncSegmentsOn(Executor threads) {
        syncThreads = threads;
    }

    /** Whether {@link #syncPiece}, {@link #syncOld} or {@link #grow} has work to do. */
    public boolean needsCheckpoint() {
        return failure == null && (unsynced.hasDue() || nextToGrow() != null);
    }

    /** Syncs one busy segment; false if none is due. Commits may run concurrently. */
    public boolean syncPiece() throws IOException {
        List<Backlog> piece = unsynced.takePiece();
        if (!syncInTurns(piece)) {
            return false;
        }
        piece.getFirst().expectMore(size.pieceBytes());
        return true;
    }

    /** Syncs segments that have waited long; false if none is due. Commits may run concurrently. */
    public boolean syncOld() throws IOException {
        List<Backlog> step = unsynced.takeUrgent();
        if (step.isEmpty()) {
            step = unsynced.takeOld(disk.scheduler().stepBytes());
            syncInTurns(step);
        } else {
            syncAtOnce(step);
        }
        for (Backlog each : step) {
            each.expectMore(size.pieceBytes());
        }
        return !step.isEmpty();
    }

    private void syncAtOnce(List<Backlog> step) throws IOException {
        // The journal is nearly full, so commits are about to wait for these.
        long bytes = step.stream().mapToLong(each -> each.segment().unwrittenBytes()).sum();
        disk.scheduler().call(DiskActivity.COMMIT, bytes, () -> sync(step));
    }

    /** Never call it with the lock, because commits would wait for its turns. */
    private boolean syncInTurns(List<Backlog> step) throws IOException {
        if (step.isEmpty()) {
            return false;
        }
        throwIfFailed();
        long bytes = 0;
        try {
            for (Backlog each : step) {
                each.segment().writeOut();
                bytes += each.segment().unwrittenBytes();
            }
        } catch (IOException e) {
            throw failed(e);
        }
        return disk.scheduler().call(bytes, () -> sync(step));
    }

    private boolean sync(List<Backlog> step) throws IOException {
        if (step.isEmpty()) {
            return false;
        }
        throwIfFailed();
        try {
            SegmentSyncs.sync(step.stream().map(Backlog::segment).toList(), syncThreads);
        } catch (IOException e) {
            throw failed(e);
        }
        unsynced.onSynced(step);
        return true;
    }

    /** Extends the files by one step; false if they are large enough for now. */
    public boolean grow() throws IOException {
        JournalRegion region = nextToGrow();
        if (region == null) {
            return false;
        }
        throwIfFailed();
        try {
            disk.space().admit(FreeSpace.Writer.PRODUCER, region.stepBytes());
            disk.scheduler().run(region.stepBytes(), region::grow);
        } catch (IOException e) {
            throw failed(e);
        }
        return true;
    }

    /** Keeps as much space ready as the frames have taken so far. */
    private @Nullable JournalRegion nextToGrow() {
        List<JournalRegion> all = regions;
        long endPosition = position % size.regionBytes();
        long missingBytes = endPosition + Math.min(position, size.regionBytes());
        for (int i = 0; i < all.size() && missingBytes > 0 && !disk.space().isLow(); i++) {
            JournalRegion region = all.get((current + i) % all.size());
            if (region.preparedBytes() < Math.min(missingBytes, size.regionBytes())) {
                return region;
            }
            missingBytes -= size.regionBytes();
        }
        return null;
    }

    private void throwIfFailed() throws IOException {
        if (failure != null) {
            throw new IOException(path + " failed earlier: " + failure.getMessage(), failure);
        }
    }

    /** Records a permanent failure. The disk's contents are then unknown, so nothing is retried. */
    private synchronized IOException failed(IOException cause) {
        if (failure == null && !(cause instanceof DiskFullException)) {
            failure = cause;
        }
        return cause;
    }

    public synchronized void close() throws IOException {
        for (JournalRegion region : regions) {
            region.close();
        }
        regions = List.of();
        lastFrame.close();
    }
}
