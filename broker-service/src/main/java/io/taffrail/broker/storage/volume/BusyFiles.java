package io.taffrail.broker.storage.volume;

import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The files of a directory that hold memory of the {@link TailPool}, and disk space for their next
 * appends. It also ticks the files that may have spare space without being busy. Thread-safe.
 */
public final class BusyFiles {

    public interface Entry {
        /** Returns the memory and the space if the file has become idle. */
        void onTick() throws IOException;

        /** Returns the space beyond the file's end if its appends have ended. */
        void trimIfIdle();
    }

    private final Disk disk;
    private final Path directory;
    private final TailPool pool;
    private final Set<Entry> files = new LinkedHashSet<>();
    private final Set<Entry> untrimmed = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Boolean canPreallocate;

    BusyFiles(Disk disk, Path directory, TailPool pool) {
        this.disk = disk;
        this.directory = directory;
        this.pool = pool;
    }

    public TailPool pool() {
        return pool;
    }

    /** Makes memory available; false if appends must go to their files. It can take long. */
    public boolean prepare(Buffering buffering) {
        return canPreallocate() && (buffering == Buffering.APPENDS || pool.replenish());
    }

    /** Only on a file system where logs can be busy: others return such space themselves. */
    public boolean hasSpareSpace(Path file) {
        return disk.hasSpareSpace(file) && canPreallocate();
    }

    public void addUntrimmed(Entry file) {
        untrimmed.add(file);
    }

    public void removeUntrimmed(Entry file) {
        untrimmed.remove(file);
    }

    private boolean canPreallocate() {
        Boolean isSupported = canPreallocate;
        if (isSupported == null) {
            isSupported = disk.canPreallocate(directory);
            canPreallocate = isSupported;
        }
        return isSupported;
    }

    public synchronized void add(Entry file) {
        files.add(file);
    }

    public synchronized void remove(Entry file) {
        files.remove(file);
    }

    public synchronized boolean isEmpty() {
        return files.isEmpty();
    }

    private synchronized List<Entry> all() {
        return List.copyOf(files);
    }

    /** Call about twice per second. */
    public void tick() throws IOException {
        for (Entry each : all()) {
            each.onTick();
        }
        untrimmed.forEach(Entry::trimIfIdle);
    }
}
