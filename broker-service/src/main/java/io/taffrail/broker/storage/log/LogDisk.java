package io.taffrail.broker.storage.log;

import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * The disk as one log sees it. Compactions, repairs and readers may outlive the log, and a topic
 * that is created again uses the same paths. So after {@link #close} no file is opened, created,
 * renamed or deleted through this. Any thread.
 */
final class LogDisk implements Disk {

    private final Disk disk;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private volatile boolean isClosed;

    private interface Access<T> {
        T run() throws IOException;
    }

    LogDisk(Disk disk) {
        this.disk = disk;
    }

    /** Returns when no access is in progress. */
    void close() {
        lock.writeLock().lock();
        try {
            isClosed = true;
        } finally {
            lock.writeLock().unlock();
        }
    }

    boolean isClosed() {
        return isClosed;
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

    @Override
    public boolean exists(Path path) throws IOException {
        return disk.exists(path);
    }

    @Override
    public long size(Path file) throws IOException {
        return disk.size(file);
    }

    @Override
    public long lastModifiedMs(Path file) throws IOException {
        return disk.lastModifiedMs(file);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return disk.list(directory);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        disk.syncDirectory(directory);
    }

    @Override
    public DirectoryLock lock(Path lockFile) throws IOException {
        return disk.lock(lockFile);
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        return disk.usableBytes(path);
    }
}
