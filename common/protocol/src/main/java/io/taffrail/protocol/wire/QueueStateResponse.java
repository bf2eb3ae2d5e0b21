package io.taffrail.protocol.wire;

/** QueueState 0: a {@link QueueStateResult}. */
public record QueueStateResponse(QueueStateResult result) implements FieldMessage {}
