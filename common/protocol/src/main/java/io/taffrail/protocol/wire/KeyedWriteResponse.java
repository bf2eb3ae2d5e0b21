package io.taffrail.protocol.wire;

import org.jspecify.annotations.Nullable;

/**
 * Encodes a {@link KeyedOutcome}. Version 0: error code (0 none), message, whether the write was a
 * duplicate, and the positions of its records. After an error the last two are meaningless.
 */
public record KeyedWriteResponse(short errorCode, @Nullable String message, KeyedOutcome outcome)
        implements FieldMessage {

    private static final KeyedOutcome NONE = new KeyedOutcome(false, new byte[0]);

    public static KeyedWriteResponse of(KeyedOutcome outcome) {
        return new KeyedWriteResponse((short) 0, null, outcome);
    }

    public static KeyedWriteResponse error(short code, String message) {
        return new KeyedWriteResponse(code, message, NONE);
    }
}
