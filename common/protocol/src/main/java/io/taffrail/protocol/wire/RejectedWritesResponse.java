package io.taffrail.protocol.wire;

import java.util.List;

/** A list of {@link RejectedWrites}. Version 0: their fields in order. */
public record RejectedWritesResponse(List<RejectedWrites> rejected) implements FieldMessage {}
