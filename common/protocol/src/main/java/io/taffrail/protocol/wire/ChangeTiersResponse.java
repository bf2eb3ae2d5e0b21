package io.taffrail.protocol.wire;

/** Version 0: error code (0 none). The outcome of each change arrives with the metadata. */
public record ChangeTiersResponse(short errorCode) implements FieldMessage {}
