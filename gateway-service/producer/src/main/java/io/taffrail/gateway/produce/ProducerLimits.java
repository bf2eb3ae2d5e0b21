package io.taffrail.gateway.produce;

/**
 * The limits of the batching producer.
 *
 * @param bufferBytes the total memory for unacknowledged records
 * @param requestTimeoutMs how long a leader may wait for its followers
 * @param deliveryTimeoutMs how long a record is retried before its sender gets an error
 */
public record ProducerLimits(long bufferBytes, int requestTimeoutMs, int deliveryTimeoutMs) {}
