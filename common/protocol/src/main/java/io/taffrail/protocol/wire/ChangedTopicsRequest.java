package io.taffrail.protocol.wire;

/** Requests the topics that have changed on a broker since the response with these two values. */
public record ChangedTopicsRequest(long startedMs, long version) implements FieldMessage {

    public static final ChangedTopicsRequest ALL = new ChangedTopicsRequest(0, 0);
}
