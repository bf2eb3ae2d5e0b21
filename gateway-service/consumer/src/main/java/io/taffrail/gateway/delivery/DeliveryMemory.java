package io.taffrail.gateway.delivery;

import org.jspecify.annotations.Nullable;

/**
 * The memory for the bodies and connections of a gateway's webhooks. Half is divided equally among
 * them, so that slow endpoints cannot starve a fast one. The other half is shared. Thread-safe.
 */
public final class DeliveryMemory {

    /** A connection's buffers with TLS, and a thread's stack. */
    public static final int REQUEST_BYTES = 32 * 1024;

    private final long bytesMax;
    private int accounts;
    private long totalDedicatedBytes;
    private long totalSharedBytes;

    public DeliveryMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    public long bytesMax() {
        return bytesMax;
    }

    public synchronized long takenBytes() {
        return totalDedicatedBytes + totalSharedBytes;
    }

    public synchronized Account open() {
        accounts++;
        return new Account();
    }

    /**
     * A webhook gets shared memory only while less than this many quarters of the shared half are
     * in use.
     */
    public enum Priority {
        /** Its last request failed slowly, so it is likely to hold its memory for long. */
        HANGING(2),
        /** It is new, or fails quickly. */
        UNPROVEN(3),
        HEALTHY(4);

        private final int quarters;

        Priority(int quarters) {
            this.quarters = quarters;
        }
    }

    public record Reservation(long bytes, boolean isShared) {}

    /** The reservations of one webhook. */
    public final class Account {
        private long dedicatedBytes;
        private long sharedBytes;
        private boolean isClosed;

        /** How much it can take while the shared half has room. */
        long limitBytes() {
            synchronized (DeliveryMemory.this) {
                return bytesMax / 2 / Math.max(1, accounts) + bytesMax / 8;
            }
        }

        private boolean fitsDedicatedPart(long bytes) {
            return dedicatedBytes + bytes <= bytesMax / 2 / accounts
                    && totalDedicatedBytes + bytes <= bytesMax / 2;
        }

        /**
         * A webhook may use a quarter of the shared half. The limits on that half may be exceeded
         * by one reservation, so that a record of any size fits.
         */
        public boolean hasRoom(long bytes, Priority priority) {
            synchronized (DeliveryMemory.this) {
                return !isClosed
                        && (fitsDedicatedPart(bytes)
                                || (sharedBytes < bytesMax / 8
                                        && totalSharedBytes < bytesMax / 8 * priority.quarters));
            }
        }

        public @Nullable Reservation take(long bytes, Priority priority) {
            synchronized (DeliveryMemory.this) {
                return hasRoom(bytes, priority) ? takeAnyway(bytes) : null;
            }
        }

        Reservation takeAnyway(long bytes) {
            synchronized (DeliveryMemory.this) {
                boolean isShared = !fitsDedicatedPart(bytes);
                add(isShared, bytes);
                return new Reservation(bytes, isShared);
            }
        }

        void release(Reservation reservation) {
            synchronized (DeliveryMemory.this) {
                add(reservation.isShared, -reservation.bytes);
            }
        }

        /** Releases all reservations. Do not take or release any afterwards. */
        public void close() {
            synchronized (DeliveryMemory.this) {
                add(true, -sharedBytes);
                add(false, -dedicatedBytes);
                isClosed = true;
                accounts--;
            }
        }

        private void add(boolean isShared, long bytes) {
            if (isShared) {
                sharedBytes += bytes;
                totalSharedBytes += bytes;
            } else {
                dedicatedBytes += bytes;
                totalDedicatedBytes += bytes;
            }
        }
    }
}
