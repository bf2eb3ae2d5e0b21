package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.EventCodec;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.MetadataEvent;
import java.util.List;

/**
 * Adds the users, ACLs, quotas, webhooks and group settings of a backup. The response is a {@link
 * ChangeApiKeyResponse}.
 */
public record ImportMetadataRequest(List<MetadataEvent> events) implements FieldMessage {

    void write(FieldWriter out) {
        out.list(events, event -> EventCodec.write(out, event));
    }

    static ImportMetadataRequest read(FieldReader in) {
        return new ImportMetadataRequest(in.list(() -> EventCodec.read(in)));
    }
}
