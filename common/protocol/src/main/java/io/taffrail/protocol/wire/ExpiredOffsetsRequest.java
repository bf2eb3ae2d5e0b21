package io.taffrail.protocol.wire;

import java.util.UUID;

/** Requests what retention has deleted since the response that had these two values. */
public record ExpiredOffsetsRequest(UUID incarnation, long sequence) implements FieldMessage {
    public static final ExpiredOffsetsRequest ALL = new ExpiredOffsetsRequest(new UUID(0, 0), 0);
}
