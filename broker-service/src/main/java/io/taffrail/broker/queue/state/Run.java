package io.taffrail.broker.queue.state;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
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
    @Nullable Long key;
    @Nullable Run previousOfKey;
    @Nullable Run nextOfKey;

    /** Whether no later record of its key is finished, so that it can join a backlog. */
    boolean isInOrder;

    /** Whether it was delayed or comes from a backlog, and so is older than its competitors. */
    boolean isLate;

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

    void acquire(String member, WorkerLocks.@Nullable Lock workerLock) {
        deliveries++;
        holder = member;
        lock = workerLock;
    }

    /** The delivery did not reach the worker. */
    void refundDelivery() {
        deliveries--;
    }

    void release() {
        holder = null;
    }

    void restore(int storedDeliveries, long storedWakeMs, @Nullable String storedReason) {
        deliveries = storedDeliveries;
        wakeMs = storedWakeMs;
        reason = storedReason;
    }

    void markKeyUnknown() {
        isKeyUnknown = true;
    }

    // The following changes affect the indexes of Runs, so only it may make them.

    void setState(State next, long nextWakeMs) {
        isLate |= state == State.DELAYED;
        state = next;
        wakeMs = nextWakeMs;
    }

    /**
     * @param previous the last unfinished record of that key
     */
    void setKey(@Nullable Long known, @Nullable Run previous) {
        isKeyUnknown = false;
        key = known;
        previousOfKey = previous;
        if (previous != null) {
            previous.nextOfKey = this;
        }
    }

    /** Removes this run from the records of its key. */
    void unlink() {
        if (previousOfKey != null) {
            previousOfKey.nextOfKey = nextOfKey;
        }
        if (nextOfKey != null) {
            nextOfKey.previousOfKey = previousOfKey;
        }
    }

    /** Ends this run before the offset, and returns the rest. */
    Run splitAt(long offset) {
        var rest = new Run(offset, last, state);
        rest.restore(deliveries, wakeMs, reason);
        rest.holder = holder;
        rest.lock = lock;
        rest.isKeyUnknown = isKeyUnknown;
        rest.isInOrder = isInOrder;
        rest.isLate = isLate;
        last = offset - 1;
        return rest;
    }
}
