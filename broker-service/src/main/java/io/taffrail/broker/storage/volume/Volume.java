package io.taffrail.broker.storage.volume;

import io.taffrail.broker.storage.scheduler.DiskScheduler;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.disk.DiskReserve.Share;
import io.taffrail.kernel.disk.ForwardingDisk;
import io.taffrail.kernel.disk.SharedChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The disk of one log directory. An operation that runs out of space or file descriptors is retried
 * here after some were released, so callers see a {@link DiskFullException} only when that fails.
 */
public final class Volume extends ForwardingDisk {
    /** A turn of deletion frees more than all other activities can write in theirs. */
    private static final long FREED_STEPS = 4;

    private final Path root;
    private final VolumeLimits limits;
    private final BusyFiles busyFiles;
    private volatile FreeSpace space;
    private volatile DiskScheduler scheduler;

    private interface Operation<T> {
        T run() throws IOException;
    }

    private interface Change {
        void run() throws IOException;
    }

    public Volume(Disk disk, Path directory, VolumeLimits limits) throws IOException {
        super(disk);
        this.root = directory;
        this.space = new FreeSpace(disk, directory, limits);
        this.limits = limits;
        this.scheduler = new DiskScheduler(limits.scheduling());
        this.busyFiles = new BusyFiles(disk, directory, limits.tails());
    }

    /**
     * Uses the other directory's {@link FreeSpace} and scheduler if both are on one file system.
     */
    public void shareSpaceWith(Volume other) {
        if (space != other.space && disk.isSameVolume(root, other.root)) {
            other.space.absorb(space);
            space = other.space;
            scheduler = other.scheduler;
        }
    }

    /**
     * Restores the reserve, and detects space changes caused by other programs. Call it
     * periodically.
     */
    public void refreshSpace() throws IOException {
        space.refresh(root);
    }

    public FreeSpace space() {
        return space;
    }

    public DiskScheduler scheduler() {
        return scheduler;
    }

    @Override
    public long shrink(AppendFile deleted, long sizeBytes) throws IOException {
        long bytes =
                Math.min(
                        sizeBytes - DELETION_STEP_BYTES,
                        Math.max(DELETION_STEP_BYTES, FREED_STEPS * scheduler.stepBytes()));
        return scheduler.call(
                bytes,
                () -> {
                    long left = sizeBytes;
                    while (left > sizeBytes - bytes) {
                        left = disk.shrink(deleted, left);
                    }
                    return left;
                });
    }

    public OpenFiles openFiles() {
        return limits.openFiles();
    }

    public BusyFiles busyFiles() {
        return busyFiles;
    }

    public Executor deletions() {
        return limits.deletions();
    }

    private <T> T retrying(Share share, Operation<T> operation) throws IOException {
        while (true) {
            try {
                return operation.run();
            } catch (IOException e) {
                boolean isRelieved =
                        e instanceof DiskFullException full && full.isOutOfDescriptors()
                                ? openFiles().shrink()
                                : DiskFullException.isLackOfSpace(e)
                                        && space.release(share, String.valueOf(e.getMessage()));
                if (!isRelieved) {
                    throw e;
                }
            }
        }
    }

    private void change(Share share, Change change) throws IOException {
        retrying(
                share,
                () -> {
                    change.run();
                    return change;
                });
    }

    @Override
    public AppendFile open(Path file) throws IOException {
        return new RetryingFile(retrying(Share.ALL, () -> disk.open(file)));
    }

    /** For files that grow with the records. Their writes are not retried. */
    public AppendFile openForRecords(Path file) throws IOException {
        return retrying(Share.ALL, () -> disk.open(file));
    }

    /**
     * Called when a write to a record file has failed on a full disk. Frees space for an internal
     * topic's retry.
     */
    public void onRecordsRejected() throws IOException {
        space.release(Share.HALF);
    }

    /** Makes room for an operation that frees space. False if the reserve is used up. */
    public boolean releaseReserve() throws IOException {
        return space.release(Share.ALL);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return retrying(Share.ALL, () -> disk.list(directory));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        change(Share.HALF, () -> disk.createDirectories(directory));
    }

    @Override
    public void delete(Path path) throws IOException {
        change(Share.ALL, () -> disk.delete(path));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        change(Share.ALL, () -> disk.rename(from, to));
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        try {
            disk.syncDirectory(directory);
        } catch (DiskFullException e) {
            if (!e.isOutOfDescriptors() || !openFiles().shrink()) {
                throw e;
            }
            disk.syncDirectory(directory);
        }
    }

    private final class RetryingFile implements AppendFile {
        private final AppendFile file;

        RetryingFile(AppendFile file) {
            this.file = file;
        }

        @Override
        public void append(ByteBuffer[] buffers, int count) throws IOException {
            // A partial write consumes the bytes that it has written.
            change(Share.ALL, () -> file.append(buffers, count));
        }

        @Override
        public void overwrite(ByteBuffer bytes, long position) throws IOException {
            change(Share.ALL, () -> file.overwrite(bytes.duplicate(), position));
        }

        @Override
        public void truncate(long sizeBytes) throws IOException {
            change(Share.ALL, () -> file.truncate(sizeBytes));
        }

        @Override
        public Path path() {
            return file.path();
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return file.read(target, position);
        }

        @Override
        public void sync() throws IOException {
            file.sync();
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public @Nullable SharedChannel channelOrNull() {
            return file.channelOrNull();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
