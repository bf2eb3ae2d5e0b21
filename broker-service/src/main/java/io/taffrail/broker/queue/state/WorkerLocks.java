package io.taffrail.broker.queue.state;

import io.taffrail.protocol.wire.HeldLocks;
import io.taffrail.protocol.wire.WorkerSession;

/**
 * Counts the locks of a gateway's worker in all partitions of this broker. Thread-safe, because
 * each partition reports from its own loop.
 */
public final class WorkerLocks {

    /**
     * @param commands the worker's command count at the time of the delivery
     */
    record Lock(WorkerLocks worker, long commands, boolean isLastAttempt) {}

    private WorkerSession request;
    private int records;

    /** The number of last attempts that the worker holds or waits for. */
    private int lastAttempts;

    private long silentAtCommands = -1;
    private boolean isPassedOver;
    private volatile boolean isClosed;

    public WorkerLocks(WorkerSession first) {
        this.request = first;
    }

    public synchronized void onRequest(WorkerSession next) {
        request = next;
        isPassedOver = false;
    }

    public synchronized HeldLocks heldLocks() {
        return new HeldLocks(
                records,
                isLimited() && lastAttempts > 0,
                isLimited() && silentAtCommands == request.commands(),
                isPassedOver);
    }

    public void close() {
        isClosed = true;
    }

    public boolean isClosed() {
        return isClosed;
    }

    private boolean isLimited() {
        return request.limit() != WorkerSession.UNLIMITED;
    }

    synchronized int room() {
        return isClosed ? 0 : heldLocks().room(request.limit());
    }

    /** Whether another of its records could make a last attempt fail. */
    synchronized boolean isBusy() {
        return isLimited() && (records > 0 || request.isBusyElsewhere());
    }

    synchronized Lock lock(int count, boolean isLastAttempt) {
        records += count;
        lastAttempts += isLastAttempt ? count : 0;
        return new Lock(this, request.commands(), isLastAttempt);
    }

    synchronized void unlock(Lock lock, int count) {
        records -= count;
        lastAttempts -= lock.isLastAttempt ? count : 0;
    }

    synchronized void onExpiry(Lock lock) {
        silentAtCommands = Math.max(silentAtCommands, lock.commands);
    }

    synchronized void onPassedOver() {
        isPassedOver = true;
    }

    synchronized void setDraining(boolean isDraining) {
        lastAttempts += isDraining ? 1 : -1;
    }
}
