package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/** The result of a {@link ChangeApiKeyRequest}. Version 0: error code (0 none), nullable text. */
public final class ChangeApiKeyResponse extends FieldMessage {

    private short errorCode;
    private @Nullable String errorMessage;

    public ChangeApiKeyResponse() {
        super(ApiCatalog.CHANGE_API_KEY);
    }

    /**
     * @param errorCode a Kafka error code; 0 for success
     */
    public ChangeApiKeyResponse(short errorCode, @Nullable String errorMessage) {
        this();
        this.errorCode = errorCode;
        this.errorMessage = errorMessage;
    }

    public short errorCode() {
        return errorCode;
    }

    public @Nullable String errorMessage() {
        return errorMessage;
    }

    @Override
    void write(FieldWriter out) {
        out.number(errorCode);
        out.nullableText(errorMessage);
    }

    @Override
    void read(FieldReader in) {
        errorCode = (short) in.integer();
        errorMessage = in.nullableText();
    }

    @Override
    public Message duplicate() {
        return new ChangeApiKeyResponse(errorCode, errorMessage);
    }
}
