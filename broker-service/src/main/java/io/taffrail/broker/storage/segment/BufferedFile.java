package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.segment.IdleWatch.Release;
import io.taffrail.broker.storage.segment.TailChunks.Lease;
import io.taffrail.broker.storage.volume.Buffering;
import io.taffrail.broker.storage.volume.BusyFiles;
import io.taffrail.broker.storage.volume.LogDisk;
import io.taffrail.broker.storage.volume.TailPool;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.SharedChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A segment's log file, whose newest bytes may be in memory. While the log is busy, an append only
 * copies its bytes, the journal makes them durable, and the next sync writes them in one piece.
 *
 * <p>Bytes are held back only if their disk space is allocated and the file is open, so only a
 * failed disk can keep them from being written. Every other append goes to the file, and fails
 * there if the disk is full.
 *
 * <p>A file begins by writing through. After a sync, the checkpointer can make it busy, with {@link
 * Buffering#APPENDS} or {@link Buffering#PIECES}, or change it from the first to the second. Only
 * {@link #writeThrough} leads back: when the file is idle, sealed or truncated, or space is scarce.
 *
 * <p>One thread appends and truncates; any thread reads and syncs. Locks are taken in this order:
 *
 * <ol>
 *   <li>this object's, which orders the writes to the file and is never held during a sync;
 *   <li>either the {@link SegmentFile}'s, or that of the chunks, which is never held during I/O;
 *   <li>those of the volume's pools and lists.
 * </ol>
 */
final class BufferedFile implements AppendFile, SharedChannel, BusyFiles.Entry {
    private static final int PIECES_AHEAD_MIN = 2;
    private static final int PIECES_AHEAD_MAX = 8;
    private static final int COLLECTED_APPENDS_MIN = 4;

    /** How long spare space is kept after an append to the file. */
    private static final int TRIM_TICKS = 10;

    /** How long pieces go through the page cache after a reader was behind. */
    private static final int CACHED_TICKS = 4;

    private final SegmentFile file;
    private final LogDisk disk;

    /** Null while the file writes through. */
    private volatile @Nullable Busy busy;

    /** Whether the last change was a seal, so that no more appends are expected. */
    private volatile boolean isSealed;

    private volatile @Nullable IOException failure;

    /** The ticks until spare space is returned, or 0 if there is none. Guarded by this. */
    private int ticksUntilTrim;

    /** About the number of bytes at the end of the file that are only in the page cache. */
    private final AtomicLong dirtyBytes = new AtomicLong();

    private static final class Busy {
        final TailChunks chunks;

        final Buffering buffering;
        final long heldBytesMax;

        /** The file's size when it became busy. */
        final long firstPosition;

        // Guarded by the lock of the chunks.
        long allocatedPosition;
        long writtenPosition;

        // Guarded by the lock of the BufferedFile.
        final IdleWatch idleness;
        int cachedTicks;

        Busy(TailPool pool, Buffering buffering, long firstPosition) {
            this.chunks = new TailChunks(pool);
            this.buffering = buffering;
            this.idleness = new IdleWatch(buffering);
            this.heldBytesMax = buffering == Buffering.APPENDS ? pool.keptBytes() : Long.MAX_VALUE;
            this.firstPosition = firstPosition;
        }
    }

    BufferedFile(SegmentFile file, LogDisk disk) {
        this.file = file;
        this.disk = disk;
    }

    private BusyFiles busyFiles() {
        return disk.volume().busyFiles();
    }

    /**
     * Lets the next pieces stay in memory. Called by one thread, after it has synced a piece.
     *
     * @param sizeBytes about the size of this file
     */
    void expectPieces(long sizeBytes, int pieceBytes) throws IOException {
        expect(sizeBytes, pieceBytes, busyFiles().pool(), Buffering.PIECES);
    }

    /**
     * The same for a file that has grown by less than a piece between two syncs. Every write to a
     * file changes its inode, which the file system then includes in the syncs of all others.
     */
    void expectAppends(long sizeBytes, int grownBytes, int appends) throws IOException {
        TailPool pool = busyFiles().pool().small();
        if (pool != null
                && isActive()
                && grownBytes / appends <= pool.keptBytes() / COLLECTED_APPENDS_MIN) {
            expect(sizeBytes, grownBytes, pool, Buffering.APPENDS);
        }
    }

    /** Allocating for an idle file would be useless, and change its modification time. */
    private synchronized boolean isActive() {
        return busy != null || ticksUntilTrim > 0;
    }

    private void expect(long sizeBytes, int pieceBytes, TailPool pool, Buffering buffering)
            throws IOException {
        long aheadBytes =
                Math.clamp(sizeBytes / pieceBytes, PIECES_AHEAD_MIN, PIECES_AHEAD_MAX)
                        * (long) pieceBytes;
        boolean isWanted =
                !isSealed && !disk.volume().space().isScarce() && busyFiles().prepare(buffering);
        Busy now = isWanted ? markBusy(pool, buffering) : null;
        if (now == null) {
            return;
        }
        long from;
        synchronized (now.chunks) {
            from = Math.max(now.firstPosition, now.allocatedPosition);
        }
        long bytes = sizeBytes + aheadBytes - from;
        if (bytes >= aheadBytes / 2 && disk.volume().space().canSpare(aheadBytes)) {
            // Without the lock, because an append may be waiting for it.
            onAllocated(now, file.preallocate(from, bytes) ? from + bytes : -1);
        }
    }

    private synchronized @Nullable Busy markBusy(TailPool pool, Buffering buffering)
            throws IOException {
        try {
            if (busy instanceof Busy before && before.buffering != buffering) {
                // The sync of a remainder does not show that the pieces have ended.
                if (before.buffering == Buffering.PIECES) {
                    return null;
                }
                writeThrough();
            }
            if (busy == null && !file.isObsolete()) {
                var next = new Busy(pool, buffering, file.size());
                if (file.tryBeginBusy(buffering)) {
                    busy = next;
                    busyFiles().add(this);
                }
            }
        } catch (IOException e) {
            if (!file.isObsolete()) {
                throw e;
            }
        }
        Busy now = busy;
        if (now != null) {
            now.idleness.renew();
        }
        return now;
    }

    /**
     * @param position the end of the allocated space, or -1 if there was too little
     */
    private synchronized void onAllocated(Busy requester, long position) throws IOException {
        if (busy != requester) {
            file.releasePreallocated();
        } else if (position < 0) {
            writeThrough();
        } else {
            synchronized (requester.chunks) {
                requester.allocatedPosition = position;
            }
        }
    }

    void onSealed() {
        isSealed = true;
    }

    /**
     * Appends in memory.
     *
     * @param position the size of this file
     * @return false, with nothing appended, if the bytes must go to the file
     */
    boolean tryBuffer(long position, ByteBuffer[] buffers, int count, long bytes) {
        Busy now = busy;
        if (now == null || failure != null) {
            return false;
        }
        synchronized (now.chunks) {
            if (now.chunks.isEmpty()) {
                now.writtenPosition = position;
            }
            return position + bytes <= now.allocatedPosition
                    && position + bytes - now.writtenPosition <= now.heldBytesMax
                    && now.chunks.add(position, buffers, count, bytes);
        }
    }

    @Override
    public synchronized void append(ByteBuffer[] buffers, int count) throws IOException {
        isSealed = false;
        trimLater();
        drain();
        appendCached(buffers, count);
    }

    private void appendCached(ByteBuffer[] buffers, int count) throws IOException {
        long bytes = 0;
        for (int i = 0; i < count; i++) {
            bytes += buffers[i].remaining();
        }
        file.append(buffers, count);
        dirtyBytes.addAndGet(bytes);
    }

    /** Any append, also one of an earlier run, can leave space beyond the end of the file. */
    synchronized void trimLater() {
        if (ticksUntilTrim == 0) {
            busyFiles().addUntrimmed(this);
        }
        ticksUntilTrim = TRIM_TICKS;
    }

    @Override
    public synchronized void trimIfIdle() {
        if (ticksUntilTrim > 1 && !isSealed) {
            ticksUntilTrim--;
        } else {
            trim();
        }
    }

    private void trim() {
        // A busy file needs its space, and returns it in writeThrough.
        if (ticksUntilTrim > 0
                && busy == null
                && failure == null
                && busyFiles().hasSpareSpace(path())) {
            file.releasePreallocated();
        }
        ticksUntilTrim = 0;
        busyFiles().removeUntrimmed(this);
    }

    /** Writes what is only in memory to the page cache, and returns the chunks to the pool. */
    void drain() throws IOException {
        writeBack(false, Integer.MAX_VALUE);
    }

    /**
     * A direct write costs far less than the page cache, but sends later readers to the disk. It is
     * used only while all readers can be served from the chunks that are kept.
     *
     * @param directBytesMax limits a direct write, which then ends with a chunk
     */
    private synchronized void writeBack(boolean mayBypassCache, int directBytesMax)
            throws IOException {
        if (failure != null) {
            throw new IOException("cannot write " + path(), failure);
        }
        Busy now = busy;
        if (now == null) {
            return;
        }
        long from;
        long end;
        long roomBytes;
        synchronized (now.chunks) {
            if (now.chunks.isEmpty()) {
                return;
            }
            from = now.writtenPosition;
            end = now.chunks.endPosition();
            roomBytes = now.allocatedPosition - end;
        }
        TailPool pool = busyFiles().pool();
        // An append that finds no room would wait for the disk, and its whole loop with it.
        boolean hasRoom = roomBytes >= 2 * (end - from) && !pool.isShort();
        boolean isDirect =
                mayBypassCache
                        && now.buffering == Buffering.PIECES
                        && now.cachedTicks == 0
                        && hasRoom;
        if (isDirect && end - from > directBytesMax) {
            end =
                    Math.min(
                            end,
                            from
                                    - from % pool.chunkBytes()
                                    + Math.max(pool.chunkBytes(), directBytesMax));
        }
        write(now.chunks, from, end, isDirect);
        synchronized (now.chunks) {
            now.writtenPosition = end;
            now.chunks.dropBefore(isDirect ? end - pool.keptBytes() : end);
        }
    }

    private void write(TailChunks chunks, long from, long end, boolean isDirect)
            throws IOException {
        var leases = new ArrayList<Lease>();
        try {
            for (long at = from; at < end; at += leases.getLast().bytes().remaining()) {
                leases.add(Objects.requireNonNull(chunks.lease(at, end - at)));
            }
            ByteBuffer[] buffers = leases.stream().map(Lease::bytes).toArray(ByteBuffer[]::new);
            if (isDirect
                    && (buffers.length > 1
                            || from < end && end % busyFiles().pool().chunkBytes() == 0)) {
                file.appendUncached(buffers, buffers.length);
            } else {
                appendCached(buffers, buffers.length);
            }
        } catch (IOException e) {
            // Never a DiskFullException, which callers would retry. The journal has the records.
            var permanent = new IOException("cannot write to the allocated space of " + path(), e);
            failure = permanent;
            throw permanent;
        } finally {
            leases.forEach(Lease::close);
        }
    }

    @Override
    public synchronized void onTick() throws IOException {
        Busy now = busy;
        if (now == null) {
            return;
        }
        now.cachedTicks =
                disk.takeLaggingReader() ? CACHED_TICKS : Math.max(0, now.cachedTicks - 1);
        boolean mustEnd = isSealed || disk.volume().space().isScarce();
        switch (mustEnd
                ? Release.MEMORY_AND_SPACE
                : now.idleness.onTick(now.chunks.endPosition())) {
            case NOTHING -> {}
            case MEMORY -> drain();
            case MEMORY_AND_SPACE -> writeThrough();
        }
    }

    /** Sends all appends to the file from now on, and returns the memory and the disk space. */
    synchronized void writeThrough() throws IOException {
        Busy now = busy;
        if (now != null) {
            synchronized (now.chunks) {
                now.allocatedPosition = 0;
            }
            drain();
            file.releasePreallocated();
            leave(now);
        }
    }

    private void leave(Busy now) {
        busy = null;
        now.chunks.dropBefore(Long.MAX_VALUE);
        busyFiles().remove(this);
        file.endBusy(now.buffering);
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        Busy now = busy;
        if (now == null) {
            return file.read(target, position);
        }
        long at = position;
        for (int count = -1; count != 0 && target.hasRemaining(); at += count) {
            try (Lease lease = now.chunks.lease(at, target.remaining())) {
                if (lease == null) {
                    count = readFile(target, at, now.chunks.bytesBefore(at));
                } else {
                    count = lease.bytes().remaining();
                    target.put(lease.bytes());
                }
            }
        }
        return (int) (at - position);
    }

    private int readFile(ByteBuffer target, long position, long bytesMax) throws IOException {
        int limit = target.limit();
        target.limit(target.position() + (int) Math.min(bytesMax, target.remaining()));
        try {
            return file.read(target, position);
        } finally {
            target.limit(limit);
        }
    }

    /** The target copies the bytes before it returns, so a slow reader holds no memory. */
    @Override
    public long transferTo(long position, long bytes, WritableByteChannel target)
            throws IOException {
        Busy now = busy;
        if (now == null) {
            return file.transferTo(position, bytes, target);
        }
        try (Lease lease = now.chunks.lease(position, bytes)) {
            if (lease != null) {
                return target.write(lease.bytes());
            }
            // None are in the file only after a truncation, which the file reports.
            long fileBytes = now.chunks.bytesBefore(position);
            return file.transferTo(
                    position, fileBytes == 0 ? bytes : Math.min(bytes, fileBytes), target);
        }
    }

    @Override
    public @Nullable FileChannel tryPin(long position, long bytes) throws IOException {
        Busy now = busy;
        return now == null || now.chunks.bytesBefore(position) >= bytes
                ? file.tryPin(position, bytes)
                : null;
    }

    @Override
    public void unpin() {
        file.unpin();
    }

    @Override
    public @Nullable SharedChannel channelOrNull() {
        return file.channelOrNull() == null ? null : this;
    }

    @Override
    public synchronized void overwrite(ByteBuffer bytes, long position) throws IOException {
        drain();
        file.overwrite(bytes, position);
    }

    @Override
    public synchronized void truncate(long sizeBytes) throws IOException {
        writeThrough();
        file.truncate(sizeBytes);
    }

    @Override
    public void sync() throws IOException {
        drain();
        dirtyBytes.set(0);
        file.sync();
    }

    /** About the number of bytes that a sync would write now. */
    long unwrittenBytes() {
        Busy now = busy;
        if (now == null) {
            return dirtyBytes.get();
        }
        synchronized (now.chunks) {
            return dirtyBytes.get()
                    + (now.chunks.isEmpty() ? 0 : now.chunks.endPosition() - now.writtenPosition);
        }
    }

    /** Writes about that many of the {@link #unwrittenBytes} to the disk, but not durably. */
    void writeOut(int bytes) throws IOException {
        try {
            long position;
            int length;
            synchronized (this) {
                if (dirtyBytes.get() == 0) {
                    writeBack(true, bytes);
                }
                long dirty = dirtyBytes.getAndUpdate(all -> Math.max(0, all - bytes));
                position = dirty == 0 ? 0 : Math.max(0, file.size() - dirty);
                length = (int) Math.min(dirty, bytes);
            }
            if (length > 0 && !file.writeOut(position, length)) {
                dirtyBytes.set(0);
            }
        } catch (IOException e) {
            if (!file.isObsolete()) {
                throw e;
            }
        }
    }

    /** See {@link CachedRanges#prepare}. */
    void prepare(long position, long bytes) throws IOException {
        Busy now = busy;
        long fileBytes = now == null ? bytes : Math.min(bytes, now.chunks.bytesBefore(position));
        if (fileBytes > 0) {
            file.prepare(position, fileBytes);
        }
    }

    /** See {@link SegmentFile#syncJournaled}. */
    void syncJournaled() throws IOException {
        writeBack(true, Integer.MAX_VALUE);
        dirtyBytes.set(0);
        file.syncJournaled();
    }

    @Override
    public synchronized long size() throws IOException {
        Busy now = busy;
        return now == null || now.chunks.isEmpty() ? file.size() : now.chunks.endPosition();
    }

    @Override
    public Path path() {
        return file.path();
    }

    @Override
    public synchronized void close() throws IOException {
        try {
            writeThrough();
        } catch (IOException e) {
            // Every later sync fails too, so the journal keeps the records.
            leave(Objects.requireNonNull(busy));
        }
        trim();
        file.close();
    }
}
