package io.taffrail.protocol.wire;

/** Asks a gateway for the problems that only it can observe. */
public record GatewayNoticesRequest() implements FieldMessage {}
