package io.taffrail.protocol.wire;

import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.metadata.AccessCodec;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import org.jspecify.annotations.Nullable;

/**
 * Asks the controller to store or revoke an API key. Version 0: id and a flag; if the flag is 1,
 * the user, the hash of the secret, and the key's creation and expiry times.
 */
public record ChangeApiKeyRequest(String id, @Nullable ApiKey key) implements FieldMessage {

    void write(FieldWriter out) {
        out.text(id);
        out.bool(key != null);
        if (key != null) {
            AccessCodec.write(out, key);
        }
    }

    static ChangeApiKeyRequest read(FieldReader in) {
        String id = in.text();
        return new ChangeApiKeyRequest(id, in.bool() ? AccessCodec.readKey(in, id) : null);
    }
}
