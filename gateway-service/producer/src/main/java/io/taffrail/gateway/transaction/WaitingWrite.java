package io.taffrail.gateway.transaction;

/** A write that is queued for a transaction. Confined to the event loop. */
public abstract class WaitingWrite {

    private final AtomicWrite write;
    private final long weightBytes;
    private final long untilNs;

    /** The number of failed transactions that included this write. */
    private int failedTransactions;

    /**
     * @param untilNs the deadline, in monotonic time
     */
    protected WaitingWrite(AtomicWrite write, long untilNs) {
        this.write = write;
        this.weightBytes = write.weightBytes();
        this.untilNs = untilNs;
    }

    public final AtomicWrite write() {
        return write;
    }

    public final long weightBytes() {
        return weightBytes;
    }

    public final long untilNs() {
        return untilNs;
    }

    /** Returns the number of failures so far. */
    int countFailedTransaction() {
        return ++failedTransactions;
    }
}
