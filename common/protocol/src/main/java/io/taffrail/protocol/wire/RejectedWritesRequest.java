package io.taffrail.protocol.wire;

/** Requests a broker's {@link RejectedWrites} of the last 30 seconds. Version 0: no fields. */
public record RejectedWritesRequest() implements FieldMessage {}
