package io.taffrail.kernel.metadata;

import io.taffrail.kernel.access.Creator;
import io.taffrail.kernel.access.InboundEndpoint;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes an inbound endpoint. The layout is in {@code docs/formats/webhooks.md}. */
final class InboundCodec {

    private InboundCodec() {}

    static void write(FieldWriter out, InboundEndpoint.Id id, @Nullable InboundEndpoint endpoint) {
        out.text(id.topic());
        out.text(id.name());
        out.bool(endpoint != null);
        if (endpoint == null) {
            return;
        }
        out.uuid(endpoint.urlId());
        out.uuid(endpoint.revision());
        AccessChangeCodec.writeMap(out, endpoint.settings(), out::text);
        out.text(endpoint.creator().encode());
        WebhookCodec.writeSecrets(out, endpoint.secrets());
    }

    static InboundEndpoint.Id readId(FieldReader in) {
        return new InboundEndpoint.Id(in.text(), in.text());
    }

    /** Reads the fields that follow the id. Returns null for a deletion. */
    static @Nullable InboundEndpoint read(FieldReader in, InboundEndpoint.Id id) {
        return in.bool()
                ? new InboundEndpoint(
                        id,
                        in.uuid(),
                        in.uuid(),
                        AccessChangeCodec.readMap(in, in::text),
                        Creator.decode(in.text()),
                        WebhookCodec.readSecrets(in))
                : null;
    }
}
