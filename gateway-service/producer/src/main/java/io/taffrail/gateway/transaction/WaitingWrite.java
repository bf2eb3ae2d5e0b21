package io.taffrail.gateway.transaction;

/** A write in line for a transaction. Belongs to the loop. */
public abstract class WaitingWrite {

    private final AtomicWrite write;
    private final long weightBytes;
    private final long untilNs;

    /** How many transactions with it were lost. */
    int losses;

    /**
     * @param untilNs by the stopwatch: when it is given up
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
}
