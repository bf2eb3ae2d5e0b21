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
    private long ownBytes;
    private long sharedBytes;

    public DeliveryMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    public long bytesMax() {
        return bytesMax;
    }

    public synchronized long takenBytes() {
        return ownBytes + sharedBytes;
    }

    public synchronized Account open() {
        accounts++;
        return new Account();
    }

    /** How much of the shared half may be in use for a webhook to take more. */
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
        private long own;
        private long shared;
        private boolean isClosed;

        private boolean fitsOwnPart(long bytes) {
            return own + bytes <= bytesMax / 2 / accounts && ownBytes + bytes <= bytesMax / 2;
        }

        /** The shared half may be exceeded by one reservation, so a record of any size fits. */
        public boolean hasRoom(long bytes, Priority priority) {
            synchronized (DeliveryMemory.this) {
                return !isClosed
                        && (fitsOwnPart(bytes)
                                || (shared < bytesMax / 8
                                        && sharedBytes < bytesMax / 8 * priority.quarters));
            }
        }

        public @Nullable Reservation take(long bytes, Priority priority) {
            synchronized (DeliveryMemory.this) {
                return hasRoom(bytes, priority) ? takeAnyway(bytes) : null;
            }
        }

        /** For memory that is held indefinitely, and so must not come from the shared half. */
        @Nullable Reservation takeOwn(long bytes) {
            synchronized (DeliveryMemory.this) {
                return fitsOwnPart(bytes) ? takeAnyway(bytes) : null;
            }
        }

        Reservation takeAnyway(long bytes) {
            synchronized (DeliveryMemory.this) {
                boolean isShared = !fitsOwnPart(bytes);
                add(isShared, bytes);
                return new Reservation(bytes, isShared);
            }
        }

        void release(Reservation reservation) {
            synchronized (DeliveryMemory.this) {
                add(reservation.isShared, -reservation.bytes);
            }
        }

        /** Releases everything. Nothing is taken or released afterwards. */
        public void close() {
            synchronized (DeliveryMemory.this) {
                add(true, -shared);
                add(false, -own);
                isClosed = true;
                accounts--;
            }
        }

        private void add(boolean isShared, long bytes) {
            if (isShared) {
                shared += bytes;
                sharedBytes += bytes;
            } else {
                own += bytes;
                ownBytes += bytes;
            }
        }
    }
}
