package io.taffrail.protocol.wire;

import java.util.List;

/** An error code (0 none) for each of the request's {@link EndedOffsets}. Version 0: their list. */
public record EndOffsetsResponse(List<Short> errorCodes) implements FieldMessage {}
