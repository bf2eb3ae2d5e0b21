package io.taffrail.broker.storage.volume;

import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.disk.DiskReserve;
import io.taffrail.kernel.disk.DiskReserve.Share;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the free space of a volume for all log directories on it. It rejects writers in the order of
 * {@link Writer} while the disk still has space, and releases the {@link DiskReserve} if the disk
 * fills up anyway.
 */
public final class FreeSpace {
    private static final Logger LOG = LoggerFactory.getLogger(FreeSpace.class);
    private static final long DEFAULT_FREE_BYTES_MAX = 64 << 20;
    private static final int DEFAULT_DIVISOR = 16;
    private static final int STATE_PARTITIONS_MAX = 256;
    private static final long STATE_SEGMENT_BYTES_MIN = 16 << 10;

    /** Writers that can be rejected. Internal topics and transaction markers are not among them. */
    public enum Writer {
        PRODUCER(1),
        /** Must be able to copy what a leader with an equal disk has accepted. */
        FOLLOWER(2),
        /** Compaction, repair, and copies for stray logs. */
        REWRITE(4),
        /** The same for an internal topic, which keeps growing until it is compacted. */
        STATE_REWRITE(16);

        private final int divisor;

        Writer(int divisor) {
            this.divisor = divisor;
        }

        /** A job that cannot get its dead letter keeps its records, and so the disk full. */
        public Writer forDeadLetters() {
            return this == PRODUCER ? FOLLOWER : REWRITE;
        }
    }

    private final Disk disk;

    /** Each directory has a part of the reserve, so that it can fail or be removed alone. */
    private final Map<Path, DiskReserve> reserves = new ConcurrentSkipListMap<>();

    private final long freeBytesMin;
    private final long scarceBelowBytes;
    private final long withheldBytes;

    /** The bytes that may be written before the disk is measured again. */
    private final AtomicLong budgetBytes = new AtomicLong();

    private final AtomicBoolean isLow = new AtomicBoolean();

    /** Whether the disk was found full, and the reserve has not been restored since. */
    private volatile boolean isOnReserve;

    /** Names the resource that ran out, which need not be bytes. */
    private volatile String lastFailure = "";

    private volatile boolean isScarce;
    private volatile boolean isStopping;

    FreeSpace(Disk disk, Path directory, VolumeLimits limits) throws IOException {
        this.disk = disk;

        long share = disk.totalBytes(directory) / DEFAULT_DIVISOR;
        this.freeBytesMin =
                limits.freeBytesMin() < 0
                        ? Math.min(share, DEFAULT_FREE_BYTES_MAX)
                        : limits.freeBytesMin();
        this.withheldBytes = Math.max(0, freeBytesMin - Math.min(share, DEFAULT_FREE_BYTES_MAX));
        // A restart frees the journal, which lifts a full disk above the limit for a moment.
        this.scarceBelowBytes = freeBytesMin + 2 * Math.min(share, DEFAULT_FREE_BYTES_MAX);
        reserves.put(
                directory,
                new DiskReserve(
                        disk,
                        directory,
                        limits.reserveBytes() < 0
                                ? Math.min(share, DiskReserve.BYTES_MAX)
                                : limits.reserveBytes()));
    }

    /** Takes over the directories of another owner of the same volume. */
    void absorb(FreeSpace other) {
        reserves.putAll(other.reserves);
        isOnReserve |= other.isOnReserve;
    }

    /** Removes a directory that has gone offline. */
    public void remove(Path directory) {
        reserves.remove(directory);
    }

    private String directories() {
        return reserves.keySet().stream().map(Path::toString).collect(Collectors.joining(", "));
    }

    private long missingBytes() {
        return reserves.values().stream().mapToLong(DiskReserve::missingBytes).sum();
    }

    /** A disk that cannot be measured has probably failed, which only a write reveals. */
    private long usableBytes() throws IOException {
        for (Path directory : reserves.keySet()) {
            long bytes = disk.usableBytes(directory);
            if (bytes > 0 || disk.totalBytes(directory) > 0) {
                return bytes;
            }
        }
        return Long.MAX_VALUE;
    }

    /**
     * @throws DiskFullException if the writer has to wait for space
     */
    public void admit(Writer writer, long bytes) throws IOException {
        if (budgetBytes.addAndGet(-bytes) >= 0) {
            return;
        }
        long freeBytes = measure();
        long limit = freeBytesMin / writer.divisor;
        // One batch may cross the producers' limit, so that small and large ones stop together.
        boolean isRejected =
                writer == Writer.PRODUCER
                        ? isLow() || freeBytes - bytes < limit / 2
                        : isOnReserve || freeBytes - bytes < limit;
        if (isRejected) {
            throw rejection(freeBytes);
        }
        budgetBytes.addAndGet(-bytes);
    }

    /**
     * @throws DiskFullException if writing that much would stop producers that can still write
     */
    public void requireBesideProducers(long bytes) throws IOException {
        long spareBytes = measure() - freeBytesMin;
        if (!isLow() && bytes > spareBytes) {
            throw new DiskFullException(
                    "the copy of a segment needs %d bytes, but only %d are free above taffrail.broker.disk-free-bytes-min: free some space on %s"
                            .formatted(bytes, spareBytes, directories()));
        }
    }

    /** Whether that many bytes can be taken ahead of need, without making space scarce. */
    public boolean canSpare(long bytes) throws IOException {
        return measure() - bytes >= scarceBelowBytes && !isScarce;
    }

    private DiskFullException rejection(long freeBytes) {
        return new DiskFullException(
                isOnReserve
                        ? "only the reserve of " + directories() + " is left: " + lastFailure
                        : "%d bytes are free, and taffrail.broker.disk-free-bytes-min is %d"
                                .formatted(Math.max(0, freeBytes), freeBytesMin));
    }

    /** Returns the free space that does not belong to the reserve. */
    private long measure() throws IOException {
        long freeBytes = freeBytesMin == 0 ? Long.MAX_VALUE : usableBytes() - missingBytes();
        long limit = isLow() ? freeBytesMin + freeBytesMin / 8 : freeBytesMin;
        boolean isLowNow = isOnReserve || freeBytes < limit;
        isScarce = isLowNow || freeBytes < scarceBelowBytes;
        // The journal, indexes and other programs on the disk take space too.
        budgetBytes.set(isLowNow ? 0 : (freeBytes - freeBytesMin) / 8);
        if (isLow.getAndSet(isLowNow) != isLowNow) {
            if (isLowNow) {
                LOG.error(
                        "the disk of {} is full: writes are rejected until space is available; free some space as docs/guides/recovery.md describes ({})",
                        directories(),
                        rejection(freeBytes).getMessage());
            } else {
                LOG.warn("the disk of {} has free space again: writes are accepted", directories());
            }
        }
        return freeBytes;
    }

    void refresh(Path directory) throws IOException {
        if (reserves.get(directory) instanceof DiskReserve reserve) {
            reserve.refill();
        }
        if (missingBytes() == 0) {
            isOnReserve = false;
        }
        measure();
    }

    /**
     * Called when an operation has failed on a full disk. Returns whether space was released for a
     * retry.
     */
    boolean release(Share share) throws IOException {
        return release(share, "a write found no space");
    }

    boolean release(Share share, String failure) throws IOException {
        lastFailure = failure;
        boolean isReleased = false;
        for (DiskReserve reserve : reserves.values()) {
            isReleased = isReleased || reserve.release(isStopping ? Share.HALF : share);
        }
        isOnReserve = missingBytes() > 0;
        measure();
        return isReleased;
    }

    /**
     * The size from which a segment of an internal topic is compacted while space is scarce. The
     * segments of all such partitions then fit into the space that producers leave.
     */
    public long stateSegmentBytes() {
        return Math.max(
                STATE_SEGMENT_BYTES_MIN, (freeBytesMin - withheldBytes) / STATE_PARTITIONS_MAX);
    }

    /** How far the producers' limit was raised above its default. */
    public long withheldBytes() {
        return withheldBytes;
    }

    /** Whether producers are rejected. */
    public boolean isLow() {
        return isLow.get();
    }

    /** Whether producers are rejected or soon will be, so that retention must not wait. */
    public boolean isScarce() {
        return isScarce;
    }

    /** Whether the rest of the reserve is needed for startup and for operations that free space. */
    public boolean isDepleted() throws IOException {
        return isOnReserve
                && reserves.values().stream().noneMatch(reserve -> reserve.has(Share.HALF))
                && usableBytes() <= missingBytes() / 16;
    }

    /** Closing thousands of logs must not use up what the next start needs. */
    public void beginShutdown() {
        isStopping = true;
    }
}
