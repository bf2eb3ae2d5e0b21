package io.taffrail.protocol.wire;

/** {@link BrokerStats} on the wire. Version 0: their fields in order. */
public record BrokerStatsResponse(BrokerStats stats) implements FieldMessage {}
