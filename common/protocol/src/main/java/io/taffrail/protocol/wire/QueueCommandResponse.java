package io.taffrail.protocol.wire;

import java.util.List;

/** QueueCommand 0: one {@link QueueResult} for each item of the request. */
public record QueueCommandResponse(List<QueueResult> results) implements FieldMessage {}
