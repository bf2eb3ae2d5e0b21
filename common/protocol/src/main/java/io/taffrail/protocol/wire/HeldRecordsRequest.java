package io.taffrail.protocol.wire;

/** Asks a broker what the groups in {@code retention.groups} hold. */
public record HeldRecordsRequest() implements FieldMessage {}
