package io.taffrail.broker.replication;

/**
 * A follower's next fetch position, with the epoch that lets the leader detect divergence.
 *
 * @param fetchOffset the next offset; all earlier records are on the follower's disk
 * @param lastFetchedEpoch the leader epoch of the last record before it; -1 if there is none
 */
public record ReplicaPosition(long fetchOffset, int lastFetchedEpoch, long logStartOffset) {}
