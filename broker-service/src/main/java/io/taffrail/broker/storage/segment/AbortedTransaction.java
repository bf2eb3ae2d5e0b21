package io.taffrail.broker.storage.segment;

/**
 * A transaction of which readers of committed records pass over every record.
 *
 * @param firstOffset of its first record
 * @param lastOffset that of the marker which ended it
 * @param lastStableOffset where the oldest transaction began that was open then, or behind the
 *     marker: no transaction that ended later has a record before it
 */
public record AbortedTransaction(
        long producerId, long firstOffset, long lastOffset, long lastStableOffset) {}
