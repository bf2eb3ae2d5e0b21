package io.taffrail.protocol.wire;

/** {@link BrokerCompaction} on the wire. Version 0: its fields in order. */
public record BrokerCompactionResponse(BrokerCompaction compaction) implements FieldMessage {}
