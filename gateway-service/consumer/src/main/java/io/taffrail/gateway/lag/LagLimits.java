package io.taffrail.gateway.lag;

/**
 * Limits on the continuous lag measurement.
 *
 * @param intervalMs the interval between rounds; a round that takes longer delays the next one
 * @param partitionsMax how many group partitions get their own series; above this, there is one
 *     series per topic
 * @param readsMax how many records a round may read for their timestamps
 */
public record LagLimits(int intervalMs, int partitionsMax, int readsMax) {}
