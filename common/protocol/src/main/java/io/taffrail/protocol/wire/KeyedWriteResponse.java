package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a {@link KeyedOutcome}. Version 0: error code (0 none), message, whether the write was a
 * duplicate, and the positions of its records. After an error the last two are meaningless.
 */
public final class KeyedWriteResponse extends FieldMessage {

    private static final KeyedOutcome NONE = new KeyedOutcome(false, new byte[0]);

    private short errorCode;
    private @Nullable String message;
    private KeyedOutcome outcome = NONE;

    public KeyedWriteResponse() {
        super(ApiCatalog.KEYED_WRITE);
    }

    private KeyedWriteResponse(short errorCode, @Nullable String message, KeyedOutcome outcome) {
        this();
        this.errorCode = errorCode;
        this.message = message;
        this.outcome = outcome;
    }

    public static KeyedWriteResponse of(KeyedOutcome outcome) {
        return new KeyedWriteResponse((short) 0, null, outcome);
    }

    public static KeyedWriteResponse error(short code, String message) {
        return new KeyedWriteResponse(code, message, NONE);
    }

    public short errorCode() {
        return errorCode;
    }

    public @Nullable String message() {
        return message;
    }

    public KeyedOutcome outcome() {
        return outcome;
    }

    @Override
    void write(FieldWriter out) {
        out.number(errorCode);
        out.nullableText(message);
        out.bool(outcome.isRepeated());
        out.bytes(outcome.positions());
    }

    @Override
    void read(FieldReader in) {
        errorCode = (short) in.integer();
        message = in.nullableText();
        outcome = new KeyedOutcome(in.bool(), in.bytes());
    }

    @Override
    public Message duplicate() {
        return new KeyedWriteResponse(errorCode, message, outcome);
    }
}
