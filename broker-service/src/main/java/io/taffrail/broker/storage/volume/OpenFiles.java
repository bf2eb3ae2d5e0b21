package io.taffrail.broker.storage.volume;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashSet;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Limits the segment and index files that are open. Above the limit, it closes files that were not
 * used recently (the clock algorithm). Using a file that is open takes no lock here.
 */
public final class OpenFiles {
    /** For the JVM's own files. */
    private static final int RUNTIME_FILES = 192;

    private static final int FILES_MIN = 16;
    private static final int FILES_MAX = 65_536;

    /** The maximum number of files skipped in search of one that is neither recent nor unsynced. */
    private static final int SKIPPED_MAX = 64;

    /** An open file that reopens itself when it is next used. */
    public interface Entry {
        /** Whether it has unsynced writes, or was used since the last call. */
        boolean isWorthKeeping();

        /** Closes the file and calls {@link #closed}, unless it is in use. */
        void evict();
    }

    private final int capacity;
    private final LinkedHashSet<Entry> open = new LinkedHashSet<>();
    private final Semaphore pins;
    private final int busyMax;
    private int busy;
    private final Semaphore bufferingAppends;

    public OpenFiles(int capacity) {
        this.capacity = capacity;
        this.pins = new Semaphore(capacity / 2);
        this.bufferingAppends = new Semaphore(capacity / 4);
        this.busyMax = Math.max(2, capacity / 8);
    }

    /** Leaves half of the process's descriptors to sockets. */
    public static OpenFiles ofProcess() {
        long limit =
                ManagementFactory.getOperatingSystemMXBean()
                                instanceof UnixOperatingSystemMXBean unix
                        ? unix.getMaxFileDescriptorCount()
                        : FILES_MAX;
        return new OpenFiles(Math.clamp(limit / 2 - RUNTIME_FILES, FILES_MIN, FILES_MAX));
    }

    public synchronized void opened(Entry file) {
        open.add(file);
    }

    public synchronized void closed(Entry file) {
        open.remove(file);
    }

    public synchronized int count() {
        return open.size();
    }

    /** Makes room for one more file. */
    public void makeRoom() {
        shrinkTo(Math.max(0, capacity - 1 - busyCount()));
    }

    private synchronized int busyCount() {
        return busy;
    }

    /** Counts a file that must stay open; false if too many do. */
    public synchronized boolean tryAddBusy(Buffering buffering) {
        if (buffering == Buffering.APPENDS) {
            return bufferingAppends.tryAcquire();
        }
        boolean hasRoom = busy < busyMax;
        busy += hasRoom ? 1 : 0;
        return hasRoom;
    }

    public synchronized void removeBusy(Buffering buffering) {
        if (buffering == Buffering.APPENDS) {
            bufferingAppends.release();
        } else {
            busy--;
        }
    }

    /** Called when the process is out of file descriptors. Returns whether a file was closed. */
    boolean shrink() {
        int before = count();
        shrinkTo(Math.max(0, before - FILES_MIN));
        return count() < before;
    }

    private void shrinkTo(int wanted) {
        int attempts = count() + SKIPPED_MAX;
        for (int i = 0; i < attempts; i++) {
            Entry next = nextAbove(wanted);
            if (next == null) {
                return;
            }
            if (i >= SKIPPED_MAX || !next.isWorthKeeping()) {
                next.evict();
            }
        }
    }

    private synchronized @Nullable Entry nextAbove(int wanted) {
        if (open.size() <= wanted) {
            return null;
        }
        Entry next = open.getFirst();
        open.addLast(next);
        return next;
    }

    /** Responses that wait for slow clients may keep half of the files open. */
    public boolean tryPin() {
        return pins.tryAcquire();
    }

    public void unpin() {
        pins.release();
    }
}
