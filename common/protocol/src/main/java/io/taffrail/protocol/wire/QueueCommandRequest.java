package io.taffrail.protocol.wire;

/** QueueCommand 0: a {@link QueueCommand}. */
public record QueueCommandRequest(QueueCommand command) implements FieldMessage {}
