package io.taffrail.broker.storage.volume;

import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The files of a directory that hold memory of the {@link TailPool}, and disk space for their next
 * appends. Thread-safe.
 */
public final class BusyFiles {

    public interface Entry {
        /** Returns the memory and the space if the file has become idle. */
        void onTick() throws IOException;
    }

    private final Disk disk;
    private final Path directory;
    private final TailPool pool;
    private final Set<Entry> files = new LinkedHashSet<>();
    private volatile @Nullable Boolean canPreallocate;
    private volatile boolean isEnabled = true;

    BusyFiles(Disk disk, Path directory, TailPool pool) {
        this.disk = disk;
        this.directory = directory;
        this.pool = pool;
    }

    public TailPool pool() {
        return pool;
    }

    /** Files that are busy stay so until they have used their space, or for a few ticks. */
    public void enable(boolean isAllowed) {
        isEnabled = isAllowed;
    }

    /** Makes memory available; false if appends must go to their files. It can take long. */
    public boolean prepare() {
        if (!isEnabled) {
            return false;
        }
        Boolean isSupported = canPreallocate;
        if (isSupported == null) {
            isSupported = disk.canPreallocate(directory);
            canPreallocate = isSupported;
        }
        return isSupported && pool.replenish();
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
    }
}
