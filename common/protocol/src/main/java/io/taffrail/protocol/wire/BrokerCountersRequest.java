package io.taffrail.protocol.wire;

import org.jspecify.annotations.Nullable;

/**
 * Requests a broker's {@link BrokerCounters}. Version 0: number, the last known stamp; nullable
 * text, the topic whose partitions to include.
 */
public record BrokerCountersRequest(long knownStamp, @Nullable String topic)
        implements FieldMessage {}
