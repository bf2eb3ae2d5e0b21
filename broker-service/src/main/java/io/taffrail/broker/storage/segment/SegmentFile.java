package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.volume.Buffering;
import io.taffrail.broker.storage.volume.LogDisk;
import io.taffrail.broker.storage.volume.OpenFiles;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.disk.SharedChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * A log or index file of a segment. It is opened on demand under its current name, and {@link
 * OpenFiles} may close it between operations. One thread writes; any thread reads and syncs.
 */
final class SegmentFile implements AppendFile, SharedChannel, OpenFiles.Entry {
    private static final AtomicIntegerFieldUpdater<SegmentFile> USERS =
            AtomicIntegerFieldUpdater.newUpdater(SegmentFile.class, "users");
    private static final int NOT_OPEN = -1;
    private static final int EVICTING = -2;
    private static final long NONE = -1;

    private final LogDisk disk;
    private final Path directory;
    private final long baseOffset;
    private final String kind;
    private final CachedRanges cached;

    /** Null while it has its usual name, which saves memory with many segments. */
    private volatile @Nullable Path otherPath;

    private volatile @Nullable AppendFile file;

    /** False on a simulated disk. Known once the file has been open, as it has for any read. */
    private volatile boolean hasChannel = true;

    /** The operations in progress, or a negative state. */
    private volatile int users = NOT_OPEN;

    /**
     * The size of a truncation that failed on a full disk. It is applied before the next append or
     * sync.
     */
    private volatile long pendingSizeBytes = NONE;

    /** A failed write is reported only once: by a sync or, on some file systems, by a close. */
    private volatile @Nullable IOException writeFailure;

    private volatile boolean exists;
    private volatile boolean isDeleted;
    private volatile boolean isClosed;

    // Hints for eviction, so races do not matter.
    private boolean isRecent;
    private boolean isUnsynced;

    SegmentFile(LogDisk disk, Path directory, long baseOffset, String kind, boolean exists) {
        this.disk = disk;
        this.directory = directory;
        this.baseOffset = baseOffset;
        this.kind = kind;
        this.cached = new CachedRanges(this, disk);
        this.exists = exists;
    }

    @Override
    public Path path() {
        Path other = otherPath;
        return other == null ? pathWith("") : other;
    }

    Path pathWith(String suffix) {
        return LogFiles.path(directory, baseOffset, kind + suffix);
    }

    /** Does not build the path, and is the same in every run of a simulation. */
    int nameHash() {
        return 31 * (31 * directory.hashCode() + Long.hashCode(baseOffset)) + kind.hashCode();
    }

    boolean exists() {
        return exists;
    }

    void create() throws IOException {
        use();
        release();
    }

    private AppendFile use() throws IOException {
        while (true) {
            int now = users;
            if (now == NOT_OPEN) {
                disk.volume().openFiles().makeRoom();
                if (open()) {
                    break;
                }
            } else if (now == EVICTING) {
                Thread.yield();
            } else if (USERS.compareAndSet(this, now, now + 1)) {
                break;
            }
        }
        isRecent = true;
        return Objects.requireNonNull(file);
    }

    /** Opens it for one user. False if another thread was first. */
    private synchronized boolean open() throws IOException {
        if (users != NOT_OPEN) {
            return false;
        }
        Path path = path();
        if (isClosed && !isDeleted) {
            throw new IOException("cannot access " + path + ": its log is closed");
        }
        if (isDeleted || exists && !disk.exists(path)) {
            // Opening would create an empty file.
            throw new NoSuchFileException(path.toString());
        }
        file = kind.equals(LogFiles.LOG) ? disk.openForRecords(path) : disk.open(path);
        hasChannel = Objects.requireNonNull(file).channelOrNull() != null;
        exists = true;
        users = 1;
        disk.volume().openFiles().opened(this);
        return true;
    }

    private void release() {
        USERS.decrementAndGet(this);
    }

    @Override
    public boolean isWorthKeeping() {
        boolean wasRecent = isRecent;
        isRecent = false;
        return wasRecent || isUnsynced;
    }

    /** Takes no lock, because the caller may hold that of another file. */
    @Override
    public void evict() {
        if (USERS.compareAndSet(this, 0, EVICTING)) {
            try {
                Objects.requireNonNull(file).close();
            } catch (IOException e) {
                writeFailure = e;
            } finally {
                file = null;
                disk.volume().openFiles().closed(this);
                users = NOT_OPEN;
            }
        }
    }

    @Override
    public void append(ByteBuffer[] buffers, int count) throws IOException {
        finishTruncation();
        AppendFile opened = use();
        try {
            isUnsynced = true;
            opened.append(buffers, count);
        } finally {
            release();
        }
    }

    @Override
    public void appendUncached(ByteBuffer[] buffers, int count) throws IOException {
        finishTruncation();
        AppendFile opened = use();
        try {
            isUnsynced = true;
            if (opened.path().equals(path())) {
                opened.appendUncached(buffers, count);
                cached.forgetTail();
            } else {
                opened.append(buffers, count);
            }
        } finally {
            release();
        }
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        AppendFile opened;
        try {
            opened = use();
        } catch (NoSuchFileException e) {
            if (isDeleted) {
                throw e;
            }
            // Removed by hand: readers treat it like a truncated file, which is repaired.
            return 0;
        }
        try {
            cached.prepare(opened, position, target.remaining());
            return opened.read(target, position);
        } finally {
            release();
        }
    }

    /** See {@link CachedRanges#prepare}. */
    void prepare(long position, long bytes) throws IOException {
        AppendFile opened = use();
        try {
            cached.prepare(opened, position, bytes);
        } finally {
            release();
        }
    }

    /**
     * Writes a range of the page cache to the disk. False if it has synced the whole file instead.
     */
    boolean writeOut(long position, int bytes) throws IOException {
        use();
        try {
            boolean isWritten = disk.writeOut(path(), position, bytes);
            if (!isWritten) {
                // A descriptor that is opened later would not report the failure.
                force();
            }
            return isWritten;
        } finally {
            release();
        }
    }

    @Override
    public void overwrite(ByteBuffer bytes, long position) throws IOException {
        AppendFile opened = use();
        try {
            isUnsynced = true;
            opened.overwrite(bytes, position);
        } finally {
            release();
        }
    }

    /** On a full disk the truncation is deferred, and appends and syncs fail until it succeeds. */
    @Override
    public synchronized void truncate(long sizeBytes) throws IOException {
        if (!exists) {
            return;
        }
        pendingSizeBytes =
                pendingSizeBytes == NONE ? sizeBytes : Math.min(pendingSizeBytes, sizeBytes);
        try {
            finishTruncation();
        } catch (DiskFullException e) {
            // Readers stop at the size of the segment, not of the file.
        }
    }

    void finishTruncation() throws IOException {
        if (pendingSizeBytes == NONE) {
            return;
        }
        synchronized (this) {
            while (pendingSizeBytes != NONE) {
                AppendFile opened = use();
                try {
                    opened.truncate(pendingSizeBytes);
                    pendingSizeBytes = NONE;
                } catch (DiskFullException e) {
                    if (!disk.volume().releaseReserve()) {
                        throw e;
                    }
                } finally {
                    release();
                }
            }
        }
    }

    @Override
    public void sync() throws IOException {
        if (!isDeleted) {
            finishTruncation();
            force();
        }
    }

    /** Syncs the records that only the journal has made durable, unless the file is obsolete. */
    void syncJournaled() throws IOException {
        try {
            if (exists && !isObsolete()) {
                force();
            }
        } catch (IOException e) {
            if (!isObsolete()) {
                throw e;
            }
        }
    }

    boolean isObsolete() {
        return isDeleted || isClosed || disk.isClosed();
    }

    private void force() throws IOException {
        AppendFile opened = use();
        try {
            // Linux reports a failed write to only one of two simultaneous syncs.
            synchronized (opened) {
                force(opened);
            }
        } finally {
            release();
        }
    }

    private void force(AppendFile opened) throws IOException {
        IOException earlier = writeFailure;
        if (earlier != null) {
            throw new IOException("cannot write " + path(), earlier);
        }
        isUnsynced = false;
        try {
            opened.sync();
        } catch (IOException e) {
            writeFailure = e instanceof DiskFullException ? null : e;
            throw e;
        }
    }

    @Override
    public synchronized long size() throws IOException {
        return exists ? disk.size(path()) : 0;
    }

    synchronized long lastModifiedMs() throws IOException {
        return disk.lastModifiedMs(path());
    }

    @Override
    public @Nullable SharedChannel channelOrNull() {
        return hasChannel ? this : null;
    }

    @Override
    public long transferTo(long position, long bytes, WritableByteChannel target)
            throws IOException {
        AppendFile opened = use();
        try {
            return Objects.requireNonNull(opened.channelOrNull())
                    .transferTo(position, bytes, target);
        } finally {
            release();
        }
    }

    @Override
    public @Nullable FileChannel tryPin(long position, long bytes) throws IOException {
        AppendFile opened = use();
        if (disk.volume().openFiles().tryPin()) {
            return Objects.requireNonNull(opened.channelOrNull()).tryPin(position, bytes);
        }
        release();
        return null;
    }

    /** Keeps the file open until {@link #endBusy}; false if too many files are busy. */
    boolean tryBeginBusy(Buffering buffering) throws IOException {
        use();
        if (disk.volume().openFiles().tryAddBusy(buffering)) {
            return true;
        }
        release();
        return false;
    }

    void endBusy(Buffering buffering) {
        try {
            Objects.requireNonNull(file).closeUncached();
        } catch (IOException e) {
            writeFailure = e;
        }
        release();
        disk.volume().openFiles().removeBusy(buffering);
    }

    /** Whether appends of that many bytes from the position on are now certain to have space. */
    synchronized boolean preallocate(long position, long bytes) {
        return !isObsolete()
                && pendingSizeBytes == NONE
                && disk.preallocate(path(), position, bytes);
    }

    /** The file must not be written meanwhile. */
    synchronized void releasePreallocated() {
        if (!isDeleted && !isClosed) {
            disk.releasePreallocated(path());
        }
    }

    @Override
    public void unpin() {
        release();
        disk.volume().openFiles().unpin();
    }

    /** Sets a path other than the regular one, at which the file exists or will be created. */
    void locateAt(Path path) {
        otherPath = path;
    }

    /** Renames the file to its regular name plus the suffix. */
    synchronized void rename(String suffix) throws IOException {
        Path target = pathWith(suffix);
        if (!target.equals(path()) && disk.exists(path())) {
            disk.rename(path(), target);
        }
        otherPath = suffix.isEmpty() ? null : target;
    }

    /** It stays readable for as long as it stays open. */
    synchronized void delete() throws IOException {
        if (!isDeleted) {
            isDeleted = true;
            disk.delete(path());
        }
    }

    /** For a file that has no more readers. It takes long, so it does not hold the lock. */
    void deleteGradually() throws IOException {
        synchronized (this) {
            if (isDeleted) {
                return;
            }
            isDeleted = true;
        }
        disk.deleteGradually(path());
    }

    @Override
    public synchronized void close() throws IOException {
        isClosed = true;
        AppendFile opened = file;
        if (opened != null) {
            disk.volume().openFiles().closed(this);
            opened.close();
        }
    }
}
