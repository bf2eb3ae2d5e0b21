package io.taffrail.broker.storage.journal;

import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One of the files that a {@link Journal} cycles through. {@link #grow} and {@link #eraseSome} run
 * in the background, in steps for which a commit can afford to wait. The other methods require the
 * journal's lock.
 */
final class JournalRegion {

    private static final int STEP_BYTES = 256 << 10;
    private static final ByteBuffer ZEROS = AppendFile.alignedBuffer(STEP_BYTES);

    private final AppendFile file;
    private final int capacityBytes;

    /** Fair, so that a commit waits for one step at most. */
    private final Lock fileLock = new ReentrantLock(true);

    private volatile int preparedBytes;
    private int endPosition;
    private long firstSequence;

    /** The file has only zeros from here on. */
    private int usedBytes;

    private boolean isClosed;

    /** The logs that appear in a frame in the file, possibly an obsolete one. */
    private final Set<String> mentioned = new HashSet<>();

    JournalRegion(AppendFile file, int capacityBytes) {
        this.file = file;
        this.capacityBytes = capacityBytes;
    }

    boolean hasRoom(int bytes) {
        return endPosition + bytes <= capacityBytes;
    }

    int endPosition() {
        return endPosition;
    }

    int preparedBytes() {
        return preparedBytes;
    }

    /** The disk space that a frame of that size would add. */
    int growthBytes(int frameBytes) {
        return Math.max(0, endPosition + frameBytes - preparedBytes);
    }

    /** The sequence of the first frame since the region was last reset. */
    long firstSequence() {
        return firstSequence;
    }

    void beginAt(long sequence) {
        fileLock.lock();
        try {
            endPosition = 0;
            firstSequence = sequence;
        } finally {
            fileLock.unlock();
        }
    }

    /**
     * Appends a frame durably.
     *
     * @param logs the logs in the frame
     * @throws DiskFullException if the file must grow and cannot; the frame is then not written
     */
    void write(ByteBuffer frame, Collection<String> logs) throws IOException {
        // Record them before the write: even a failed write may be found on disk later.
        mentioned.addAll(logs);
        fileLock.lock();
        try {
            int end = endPosition + frame.remaining();
            if (end > preparedBytes) {
                resize(end);
            }
            usedBytes = Math.max(usedBytes, end);
            file.overwriteDurably(frame, endPosition);
            if (endPosition == 0) {
                // The file's previous contents become obsolete only now.
                mentioned.retainAll(Set.copyOf(logs));
            }
            endPosition = end;
        } finally {
            fileLock.unlock();
        }
    }

    /** The size of the next {@link #grow}. It doubles, so that a rarely used file stays small. */
    int stepBytes() {
        int prepared = preparedBytes;
        return Math.min(
                Math.clamp(prepared, JournalFrame.ALIGNMENT, STEP_BYTES), capacityBytes - prepared);
    }

    /** Extends the file with zeros, so that writing a frame needs no file system journal commit. */
    void grow() throws IOException {
        fileLock.lock();
        try {
            if (!isClosed) {
                resize(preparedBytes + stepBytes());
            }
        } finally {
            fileLock.unlock();
        }
    }

    private void resize(int sizeBytes) throws IOException {
        long before = file.size();
        try {
            for (long at = before; at < sizeBytes; at += STEP_BYTES) {
                file.append(ZEROS.slice(0, (int) Math.min(STEP_BYTES, sizeBytes - at)));
            }
        } catch (DiskFullException e) {
            file.truncate(before);
            throw e;
        }
        file.sync();
        preparedBytes = sizeBytes;
    }

    /**
     * Overwrites some data of earlier cycles with zeros, or some frames if the first is older than
     * that sequence.
     *
     * @return false if there was nothing left
     */
    boolean eraseSome(long sequence) throws IOException {
        fileLock.lock();
        try {
            int from = usedBytes - erasableBytes(sequence);
            if (from == usedBytes) {
                return false;
            }
            file.overwriteDurably(ZEROS.slice(0, usedBytes - from), from);
            usedBytes = from;
            return true;
        } finally {
            fileLock.unlock();
        }
    }

    /** The size of the next {@link #eraseSome}. */
    int erasableBytes(long sequence) {
        fileLock.lock();
        try {
            int keptBytes = firstSequence < sequence ? 0 : endPosition;
            return isClosed ? 0 : Math.clamp(usedBytes - keptBytes, 0, STEP_BYTES);
        } finally {
            fileLock.unlock();
        }
    }

    boolean mentions(String log) {
        return mentioned.contains(log);
    }

    void forget(String log) {
        mentioned.remove(log);
    }

    void close() throws IOException {
        fileLock.lock();
        try {
            isClosed = true;
            file.close();
        } finally {
            fileLock.unlock();
        }
    }
}
