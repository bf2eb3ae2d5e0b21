package io.taffrail.protocol.wire;

/** Requests the {@link GroupRebalances} of a gateway's groups. Version 0: no fields. */
public record GroupRebalancesRequest() implements FieldMessage {}
