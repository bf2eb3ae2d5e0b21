package io.taffrail.broker.api;

import io.taffrail.broker.storage.scheduler.ColdReadException;
import io.taffrail.broker.storage.scheduler.ColdReader;
import io.taffrail.broker.storage.scheduler.ColdReads;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.scheduler.DiskWork;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The reads of one fetch that wait for the disk. Confined to the connection's event loop. */
final class FetchLoads {
    /** Enough to keep a disk busy, however small the response is. */
    private static final int LOADS_MIN = 8;

    private final Runnable onLoaded;
    private final List<ColdReads> disks = new ArrayList<>();

    private final int responseBytesMax;
    private int pending;
    private long pendingBytes;
    private boolean isLivePending;

    /**
     * @param onLoaded runs on any thread when a load has ended
     */
    FetchLoads(int responseBytesMax, Runnable onLoaded) {

        this.responseBytesMax = responseBytesMax;
        this.onLoaded = onLoaded;
    }

    /** Call before the fetch reads its partitions again. */
    void beginPass() {
        pending = 0;
        pendingBytes = 0;
        isLivePending = false;
    }

    boolean isWaiting() {
        return pending > 0;
    }

    /** Whether it waits for a load that needs no turn. */
    boolean isWaitingBriefly() {
        return isLivePending;
    }

    /** What to load of a partition. The next pass may have more room for it than this one. */
    int bytesFor(int partitionBytesMax) {
        return Math.clamp(partitionBytesMax, 0, responseBytesMax);
    }

    /** See {@link ColdReads#attempt}. */
    <T> T attempt(
            ColdReads disk,
            ColdReader reader,
            Object key,
            int bytes,
            DiskActivity activity,
            DiskWork<T> read,
            DiskWork<?> load)
            throws IOException {
        if (pending >= LOADS_MIN && pendingBytes >= responseBytesMax && !activity.isLive()) {
            throw new ColdReadException();
        }
        try {
            return disk.attempt(reader, key, activity, read, load, onLoaded);
        } catch (ColdReadException e) {
            pending++;
            pendingBytes += bytes;
            isLivePending |= activity.isLive();
            if (!disks.contains(disk)) {
                disks.add(disk);
            }
            throw e;
        }
    }

    void close() {
        disks.forEach(each -> each.cancel(onLoaded));
    }
}
