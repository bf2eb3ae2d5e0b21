package io.taffrail.protocol.wire;

import io.taffrail.kernel.access.AccessChange;
import io.taffrail.kernel.metadata.AccessChangeCodec;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.util.Objects;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Asks the controller for an {@link AccessChange}. The response is a {@link ChangeApiKeyResponse}.
 */
public final class ChangeAccessRequest extends FieldMessage {

    private @Nullable AccessChange change;

    public ChangeAccessRequest() {
        super(ApiCatalog.CHANGE_ACCESS);
    }

    public ChangeAccessRequest(AccessChange change) {
        this();
        this.change = change;
    }

    public AccessChange change() {
        return Objects.requireNonNull(change);
    }

    @Override
    void write(FieldWriter out) {
        AccessChangeCodec.write(out, change());
    }

    @Override
    void read(FieldReader in) {
        change = AccessChangeCodec.read(in);
    }

    @Override
    public Message duplicate() {
        return new ChangeAccessRequest(change());
    }
}
