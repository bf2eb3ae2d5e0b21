package io.taffrail.broker.partition;

/** The request's {@code acks}: what must happen before an append is acknowledged. */
public enum Acks {
    /** Completes after the write, without a sync. Produce maps acks=0 to {@link #LEADER}. */
    NONE,
    /** 1: the records are on the leader's disk. */
    LEADER,
    /** -1: the records are on the disk of every in-sync replica. */
    ALL
}
