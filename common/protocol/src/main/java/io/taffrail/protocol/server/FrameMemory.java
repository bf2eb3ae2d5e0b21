package io.taffrail.protocol.server;

import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.NodeMemory.Use;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.server.Reservations.Lease;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The memory of the request that is arriving on a connection. While the request is incomplete, it
 * takes only what has arrived, from the pool for partial requests. It reserves its whole length in
 * its own pool when it is complete, or when it cannot grow. Only requests that can be read to their
 * end hold such a reservation, so partial requests cannot deadlock. Owned by the event loop.
 */
final class FrameMemory {

    /** One request may take this fraction of the pool for partial requests. */
    private static final int PARTIAL_DIVISOR = 8;

    private final NodeMemory memory;
    private final SharedPool partial;
    private final Reservations wholeLengths;
    private final Reservations slowShares;

    private long number;
    private int frameBytes;
    private Use use = Use.OTHER_REQUESTS;
    private boolean mayGrow;
    private boolean isSlow;
    private int partialBytes;
    private @Nullable Lease lease;
    private @Nullable Lease slowShare;
    private boolean isArriving;

    /**
     * @param onGranted called when {@link #reserve} can continue
     */
    FrameMemory(NodeMemory memory, Executor loop, Runnable onGranted) {
        this.memory = memory;
        this.partial = memory.pool(Use.PARTIAL_REQUESTS);
        this.wholeLengths = new Reservations(loop, onGranted);
        this.slowShares = new Reservations(loop, onGranted);
    }

    void begin(int bytes, short apiKey, boolean isInternal) {
        boolean hasRecords = RequestParser.hasRecords(apiKey);
        if (isInternal) {
            use = hasRecords ? Use.INTERNAL_WRITES : Use.INTERNAL_REQUESTS;
        } else {
            use = hasRecords ? NodeMemory.ofProduce(bytes) : Use.OTHER_REQUESTS;
        }
        number++;
        frameBytes = bytes;
        // Nodes share no pool with clients.
        mayGrow = !isInternal && bytes > Reservations.OWN_BYTES;
        isSlow = false;
    }

    /** Returns false while the request has to wait for memory. */
    boolean reserve(int capacityBytes, boolean isComplete) {
        if (mayGrow && (isComplete || !grows(capacityBytes))) {
            mayGrow = false;
            if (isSlow && !isComplete) {
                slowShare = slowShares.take(memory.slowShare(use), frameBytes);
            }
        } else if (slowShares.isPending()) {
            slowShare = slowShares.take(memory.slowShare(use), frameBytes);
        }
        if (!mayGrow && lease == null && !slowShares.isPending()) {
            lease = wholeLengths.take(memory.pool(use), frameBytes);
        }
        if (lease != null) {
            releasePartial();
            if (isComplete) {
                releaseSlowShare();
            }
        }
        boolean hasMemory = mayGrow || lease != null;
        isArriving = hasMemory && !isComplete && (lease == null || lease.isPooled());
        return hasMemory;
    }

    /** Half of the pool is kept for new requests, which are not known to be slow yet. */
    private boolean grows(int capacityBytes) {
        int moreBytes = capacityBytes - partialBytes;
        if (moreBytes == 0) {
            return true;
        }
        long keptBytes = isSlow ? partial.bytesMax() / 2 : 0;
        if (capacityBytes > partial.bytesMax() / PARTIAL_DIVISOR
                || partial.freeBytes() - moreBytes < keptBytes) {
            return false;
        }
        partial.add(moreBytes);
        partialBytes = capacityBytes;
        return true;
    }

    /** Transfers the reservation of the complete frame to the caller. */
    Lease handOver() {
        Lease whole = Objects.requireNonNull(lease);
        lease = null;
        return whole;
    }

    /** Identifies the request while it holds pool memory and waits for its client; otherwise 0. */
    long arriving() {
        return isArriving ? number : 0;
    }

    int frameBytes() {
        return frameBytes;
    }

    void markSlow() {
        isSlow = true;
    }

    boolean waitsForSlowRequests() {
        return slowShares.isWaiting();
    }

    boolean keepsOthersWaiting() {
        if (lease != null) {
            return lease.keepsOthersWaiting()
                    || (slowShare != null && slowShare.keepsOthersWaiting());
        }
        return memory.slowShare(use).waitingCount() > 0
                || partial.freeBytes() < partial.bytesMax() / PARTIAL_DIVISOR;
    }

    /** Releases all memory of a frame that will not be handled. */
    void release() {
        isArriving = false;
        wholeLengths.cancel();
        slowShares.cancel();
        releasePartial();
        releaseSlowShare();
        if (lease != null) {
            handOver().release();
        }
    }

    private void releasePartial() {
        partial.add(-partialBytes);
        partialBytes = 0;
    }

    private void releaseSlowShare() {
        if (slowShare != null) {
            slowShare.release();
            slowShare = null;
        }
    }
}
