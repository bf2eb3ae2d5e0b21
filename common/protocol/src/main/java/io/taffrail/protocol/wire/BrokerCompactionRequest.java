package io.taffrail.protocol.wire;

import org.jspecify.annotations.Nullable;

/**
 * Requests a broker's {@link BrokerCompaction}. Version 0: nullable text, the topic whose logs to
 * include.
 */
public record BrokerCompactionRequest(@Nullable String topic) implements FieldMessage {}
