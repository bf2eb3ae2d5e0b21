package io.taffrail.broker.storage.volume;

import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.ForwardingDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * One log's access to the disk. Compactions, repairs and readers may outlive the log, and a
 * recreated topic uses the same paths. After {@link #close}, therefore, no file can be opened,
 * created, renamed or deleted through this object. Thread-safe.
 */
public final class LogDisk extends ForwardingDisk {
    private final Volume volume;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private volatile boolean isClosed;
    private volatile boolean hasLaggingReader;

    private interface Access<T> {
        T run() throws IOException;
    }

    public LogDisk(Volume volume) {
        super(volume);
        this.volume = volume;
    }

    public Volume volume() {
        return volume;
    }

    /** Returns when no access is in progress. */
    public void close() {
        lock.writeLock().lock();
        try {
            isClosed = true;
        } finally {
            lock.writeLock().unlock();
        }
    }

    public boolean isClosed() {
        return isClosed;
    }

    /** Reports a read that starts that many bytes before the end of the log. */
    public void onRead(long lagBytes) {
        if (!hasLaggingReader && lagBytes > volume.busyFiles().pool().keptBytes()) {
            hasLaggingReader = true;
        }
    }

    /** Whether a reader was behind the bytes that stay in memory, since the last call. */
    public boolean takeLaggingReader() {
        boolean had = hasLaggingReader;
        hasLaggingReader = false;
        return had;
    }

    private <T> T whileOpen(Path path, Access<T> access) throws IOException {
        lock.readLock().lock();
        try {
            if (isClosed) {
                throw new IOException("cannot access " + path + ": its log is closed");
            }
            return access.run();
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public AppendFile open(Path file) throws IOException {
        return whileOpen(file, () -> disk.open(file));
    }

    @Override
    public void delete(Path path) throws IOException {
        whileOpen(
                path,
                () -> {
                    disk.delete(path);
                    return path;
                });
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        whileOpen(
                from,
                () -> {
                    disk.rename(from, to);
                    return to;
                });
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        whileOpen(
                directory,
                () -> {
                    disk.createDirectories(directory);
                    return directory;
                });
    }

    /** See {@link Volume#openForRecords}. */
    public AppendFile openForRecords(Path file) throws IOException {
        return whileOpen(file, () -> volume.openForRecords(file));
    }
}
