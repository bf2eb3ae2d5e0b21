package io.taffrail.protocol.wire;

/** Requests the queues that have a problem on a broker. */
public record QueueProblemsRequest() implements FieldMessage {}
