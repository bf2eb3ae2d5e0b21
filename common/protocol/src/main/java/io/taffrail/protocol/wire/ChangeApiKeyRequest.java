package io.taffrail.protocol.wire;

import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.metadata.AccessCodec;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Asks the controller to store or revoke an API key. Version 0: id and a flag; if the flag is 1,
 * the user, the hash of the secret, and the key's creation and expiry times.
 */
public final class ChangeApiKeyRequest extends FieldMessage {

    private String id = "";
    private @Nullable ApiKey key;

    public ChangeApiKeyRequest() {
        super(ApiCatalog.CHANGE_API_KEY);
    }

    /**
     * @param key null revokes the key
     */
    public ChangeApiKeyRequest(String id, @Nullable ApiKey key) {
        this();
        this.id = id;
        this.key = key;
    }

    public String id() {
        return id;
    }

    public @Nullable ApiKey key() {
        return key;
    }

    @Override
    void write(FieldWriter out) {
        out.text(id);
        out.bool(key != null);
        if (key != null) {
            AccessCodec.write(out, key);
        }
    }

    @Override
    void read(FieldReader in) {
        id = in.text();
        key = in.bool() ? AccessCodec.readKey(in, id) : null;
    }

    @Override
    public Message duplicate() {
        return new ChangeApiKeyRequest(id, key);
    }
}
