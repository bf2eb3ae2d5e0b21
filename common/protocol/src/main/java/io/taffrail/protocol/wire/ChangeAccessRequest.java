package io.taffrail.protocol.wire;

import io.taffrail.kernel.access.AccessChange;
import io.taffrail.kernel.metadata.AccessChangeCodec;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;

/**
 * Asks the controller for an {@link AccessChange}. The response is a {@link ChangeApiKeyResponse}.
 */
public record ChangeAccessRequest(AccessChange change) implements FieldMessage {

    void write(FieldWriter out) {
        AccessChangeCodec.write(out, change);
    }

    static ChangeAccessRequest read(FieldReader in) {
        return new ChangeAccessRequest(AccessChangeCodec.read(in));
    }
}
