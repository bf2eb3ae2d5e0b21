package io.taffrail.broker.storage.producer;

/**
 * A producer as DescribeProducers reports it.
 *
 * @param lastSequence the sequence of its newest record, or -1
 * @param coordinatorEpoch the coordinator epoch of its last marker, or -1
 * @param txnFirstOffset the first offset of its open transaction, or -1
 */
public record ActiveProducer(
        long producerId,
        int epoch,
        int lastSequence,
        long lastTimestamp,
        int coordinatorEpoch,
        long txnFirstOffset) {}
