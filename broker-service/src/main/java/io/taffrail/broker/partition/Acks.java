package io.taffrail.broker.partition;

/** The request's {@code acks}: what must happen before an append is acknowledged. */
public enum Acks {
    /** 0: the producer expects no response, and the next request is not delayed. */
    NONE,
    /** 1: the records are on the leader's disk, and readable where no other replica is in sync. */
    LEADER,
    /** -1: the records are on the disk of every in-sync replica. */
    ALL
}
