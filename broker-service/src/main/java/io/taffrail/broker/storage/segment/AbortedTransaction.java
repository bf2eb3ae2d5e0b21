package io.taffrail.broker.storage.segment;

/**
 * An aborted transaction, whose records read_committed consumers skip.
 *
 * @param firstOffset the offset of its first record
 * @param lastOffset the offset of its marker
 * @param lastStableOffset the first offset of the oldest transaction that was then open, or the
 *     offset after the marker: no transaction that ended later has a record before it
 */
public record AbortedTransaction(
        long producerId, long firstOffset, long lastOffset, long lastStableOffset) {}
