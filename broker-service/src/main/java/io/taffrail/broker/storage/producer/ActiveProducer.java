package io.taffrail.broker.storage.producer;

/**
 * A producer as DescribeProducers shows it.
 *
 * @param lastSequence the sequence of its newest record, or -1
 * @param coordinatorEpoch of the last marker that ended a transaction of it, or -1
 * @param txnFirstOffset where its open transaction begins, or -1
 */
public record ActiveProducer(
        long producerId,
        int epoch,
        int lastSequence,
        long lastTimestamp,
        int coordinatorEpoch,
        long txnFirstOffset) {}
