package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldWriter;

/**
 * {@link BrokerCounters} on the wire. Version 0: their fields in order; numbers, texts and lists as
 * {@link FieldWriter} writes them, and a flag before the topics.
 */
public record BrokerCountersResponse(BrokerCounters counters) implements FieldMessage {}
