package io.taffrail.broker.queue.state;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.KeyHash;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive unfinished records with the same state. Only {@link Runs} changes the fields that it
 * indexes.
 */
final class Run {

    enum State {
        AVAILABLE,
        DELAYED,
        ACQUIRED,
        ARCHIVING
    }

    final long first;
    long last;
    State state;
    int deliveries;

    /** When the lock expires or the delay ends. */
    long wakeMs;

    @Nullable String holder;
    WorkerLocks.@Nullable Lock lock;
    @Nullable String reason;

    // With ordering per key, a run whose key is known has one record.
    boolean isKeyUnknown;
    @Nullable KeyHash key;
    @Nullable Run previousOfKey;
    @Nullable Run nextOfKey;

    Run(long first, long last, State state) {
        this.first = first;
        this.last = last;
        this.state = state;
    }

    int size() {
        return Math.toIntExact(last - first + 1);
    }

    boolean isHeldBy(String member) {
        return state == State.ACQUIRED && member.equals(holder);
    }

    boolean isDueForLastAttempt(int deliveryLimit) {
        return deliveries + 1 >= deliveryLimit;
    }

    /** Removes the records from their worker's count. */
    void unlock() {
        if (lock != null) {
            lock.worker().unlock(lock, size());
            lock = null;
        }
    }

    boolean isNextOfItsKey() {
        return !isKeyUnknown && previousOfKey == null;
    }

    static Rejection notHeld(long offset) {
        return new Rejection(
                ErrorCode.INVALID_RECORD_STATE,
                "this worker does not hold the record at offset %d: the lock may have expired or the leader changed, so acknowledge sooner or renew the lock"
                        .formatted(offset));
    }
}
