package io.taffrail.protocol.wire;

/** QueueState 0: a {@link QueueStateChange}. */
public record QueueStateRequest(QueueStateChange change) implements FieldMessage {}
