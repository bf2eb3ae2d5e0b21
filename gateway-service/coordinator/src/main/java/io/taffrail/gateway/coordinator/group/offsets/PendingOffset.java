package io.taffrail.gateway.coordinator.group.offsets;

import io.taffrail.gateway.coordinator.group.CommittedOffset;

/**
 * An offset of an open transaction.
 *
 * @param producerEpoch the epoch in which the producer committed it
 * @param startMs identifies the transaction within that epoch; negative if unknown
 */
public record PendingOffset(short producerEpoch, long startMs, CommittedOffset offset) {}
