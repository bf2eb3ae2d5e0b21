package io.taffrail.protocol.wire;

/**
 * The writes to a topic that a broker rejects for one reason outside the producer's control: a full
 * disk, or too few in-sync replicas.
 *
 * @param reason the name of the Kafka error, such as {@code NOT_ENOUGH_REPLICAS}
 * @param count the rejections in the current period
 * @param sinceMs when the period began, in epoch milliseconds; it ends after 30 seconds without a
 *     rejection
 * @param message the error message of the latest rejection
 */
public record RejectedWrites(
        String topic, String reason, long count, long sinceMs, String message) {}
