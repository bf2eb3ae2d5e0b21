package io.taffrail.broker.storage.directory;

import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says in the node's log when the disk of a directory is full, and when it has room again: once
 * each, however many requests are refused in between. Any loop may call it.
 */
final class DiskSpaceNotices {

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceNotices.class);

    /** Less is no end of it: a small batch still fits where the next large one does not. */
    private static final long ROOM_BYTES_MIN = 4L << 20;

    private final Disk disk;
    private final Path directory;
    private final AtomicBoolean isFull = new AtomicBoolean();

    DiskSpaceNotices(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** An append was refused. */
    void refused() {
        if (isFull.compareAndSet(false, true)) {
            LOG.error(
                    "the disk of {} is full: writes are rejected until space is available; free some space, or"
                            + " reduce topic retention",
                    directory);
        }
    }

    /** A log that had refused something has taken an append. */
    void taken() throws IOException {
        if (isFull.get()
                && disk.usableBytes(directory) >= ROOM_BYTES_MIN
                && isFull.compareAndSet(true, false)) {
            LOG.warn("the disk of {} has free space again: writes are accepted", directory);
        }
    }

    boolean isFull() {
        return isFull.get();
    }
}
