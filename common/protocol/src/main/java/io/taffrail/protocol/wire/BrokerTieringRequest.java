package io.taffrail.protocol.wire;

/** Requests a broker's problems with object storage. Version 0 has no fields. */
public record BrokerTieringRequest() implements FieldMessage {}
