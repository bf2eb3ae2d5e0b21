package io.taffrail.kernel.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Passes every operation to another disk, unless a subclass overrides it. */
public abstract class ForwardingDisk implements Disk {
    protected final Disk disk;

    protected ForwardingDisk(Disk disk) {
        this.disk = disk;
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return disk.exists(path);
    }

    @Override
    public long size(Path path) throws IOException {
        return disk.size(path);
    }

    @Override
    public long lastModifiedMs(Path path) throws IOException {
        return disk.lastModifiedMs(path);
    }

    @Override
    public List<String> list(Path path) throws IOException {
        return disk.list(path);
    }

    @Override
    public void syncDirectory(Path path) throws IOException {
        disk.syncDirectory(path);
    }

    @Override
    public DirectoryLock lock(Path path) throws IOException {
        return disk.lock(path);
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        return disk.usableBytes(path);
    }

    @Override
    public boolean canPreallocate(Path directory) {
        return disk.canPreallocate(directory);
    }

    @Override
    public boolean preallocate(Path file, long position, long bytes) {
        return disk.preallocate(file, position, bytes);
    }

    @Override
    public long exclusiveBytes(Path file) {
        return disk.exclusiveBytes(file);
    }

    @Override
    public boolean hasSpareSpace(Path file) {
        return disk.hasSpareSpace(file);
    }

    @Override
    public void releasePreallocated(Path file) {
        disk.releasePreallocated(file);
    }

    @Override
    public long totalBytes(Path path) throws IOException {
        return disk.totalBytes(path);
    }

    @Override
    public void prepareCachedBytes() {
        disk.prepareCachedBytes();
    }

    @Override
    public long cachedBytes(Path file, long position, int bytes) {
        return disk.cachedBytes(file, position, bytes);
    }

    @Override
    public boolean load(Path file, long position, int bytes) {
        return disk.load(file, position, bytes);
    }

    @Override
    public boolean writeOut(Path file, long position, int bytes) {
        return disk.writeOut(file, position, bytes);
    }

    @Override
    public long shrink(AppendFile deleted, long sizeBytes) throws IOException {
        return disk.shrink(deleted, sizeBytes);
    }
}
