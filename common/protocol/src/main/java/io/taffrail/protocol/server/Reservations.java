package io.taffrail.protocol.server;

import io.taffrail.kernel.memory.SharedPool;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Reserves one kind of memory for the requests of a connection, one at a time. The first few
 * kilobytes are the connection's own, so heartbeats and other small requests never wait. Owned by
 * the event loop.
 */
final class Reservations {

    static final int OWN_BYTES = 8 * 1024;

    private final Executor loop;
    private final Runnable onGranted;
    private long ownBytesLeft = OWN_BYTES;
    private @Nullable Lease wanted;
    private boolean isGranted;

    /** Reserved memory. If it is from a pool, any thread may release it. */
    final class Lease implements Runnable {

        private final @Nullable SharedPool pool;
        private volatile long bytes;

        private Lease(@Nullable SharedPool pool, long bytes) {
            this.pool = pool;
            this.bytes = bytes;
        }

        boolean isOwn() {
            return pool == null;
        }

        boolean isPooled() {
            return pool != null && bytes > 0;
        }

        boolean keepsOthersWaiting() {
            return pool != null && bytes > 0 && pool.waitingCount() > 0;
        }

        void release() {
            long held = bytes;
            bytes = 0;
            if (pool == null) {
                ownBytesLeft += held;
            } else if (held > 0) {
                pool.release(held);
            }
        }

        /** Called when the pool grants the reservation. */
        @Override
        public void run() {
            try {
                loop.execute(() -> onGrant(this));
            } catch (RejectedExecutionException closed) {
                release();
            }
        }
    }

    /**
     * @param onGranted called when {@link #take} would no longer return null
     */
    Reservations(Executor loop, Runnable onGranted) {
        this.loop = loop;
        this.onGranted = onGranted;
    }

    /** Whether a reservation was requested and has not been collected yet. */
    boolean isPending() {
        return wanted != null;
    }

    boolean isWaiting() {
        return wanted != null && !isGranted;
    }

    /** Returns null while the memory is awaited; the next call after the grant collects it. */
    @Nullable Lease take(SharedPool pool, long bytes) {
        Lease lease = wanted;
        if (lease != null) {
            if (!isGranted) {
                return null;
            }
            wanted = null;
            isGranted = false;
            return lease;
        }
        if (bytes <= ownBytesLeft) {
            ownBytesLeft -= bytes;
            return new Lease(null, bytes);
        }
        lease = new Lease(pool, bytes);
        if (pool.reserve(bytes, lease)) {
            return lease;
        }
        wanted = lease;
        return null;
    }

    private void onGrant(Lease lease) {
        if (Objects.equals(lease, wanted)) {
            isGranted = true;
            onGranted.run();
        } else {
            lease.release();
        }
    }

    /** Cancels a pending reservation. */
    void cancel() {
        Lease lease = wanted;
        wanted = null;
        if (lease != null && isGranted) {
            lease.release();
        } else if (lease != null && lease.pool != null) {
            lease.pool.cancel(lease);
        }
        isGranted = false;
    }
}
