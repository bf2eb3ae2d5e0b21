package io.taffrail.kernel.metadata;

import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.Webhook;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes a webhook. The layout is in {@code docs/formats/webhooks.md}. */
final class WebhookCodec {

    private static final int DELETED = 0;
    private static final int PLAIN = 1;
    private static final int WITH_FORMAT = 2;

    private WebhookCodec() {}

    static void write(FieldWriter out, Webhook.Id id, @Nullable Webhook webhook) {
        out.text(id.topic());
        out.text(id.name());
        out.u8(webhook == null ? DELETED : webhook.isPlain() ? PLAIN : WITH_FORMAT);
        if (webhook == null) {
            return;
        }
        out.uuid(webhook.revision());
        out.text(webhook.url());
        out.number(webhook.concurrency());
        Caller creator = webhook.creator();
        out.text(creator.principal().type());
        out.text(creator.principal().name());
        out.text(creator.host());
        out.list(creator.groups().stream().sorted().toList(), out::text);
        out.number(webhook.authorizedMs());
        writeSecrets(out, webhook.secrets());
        if (!webhook.isPlain()) {
            out.list(
                    List.copyOf(new TreeMap<>(webhook.format().headers()).entrySet()),
                    header -> {
                        out.text(header.getKey());
                        out.text(header.getValue());
                    });
            out.bool(webhook.format().isValueOnly());
        }
    }

    static List<Webhook.Secret> readSecrets(FieldReader in) {
        return in.list(() -> new Webhook.Secret(in.text(), in.number()));
    }

    static void writeSecrets(FieldWriter out, List<Webhook.Secret> secrets) {
        out.list(
                secrets,
                secret -> {
                    out.text(secret.text());
                    out.number(secret.expiresMs());
                });
    }

    static Webhook.Id readId(FieldReader in) {
        return new Webhook.Id(in.text(), in.text());
    }

    /** Reads the fields that follow the id. Returns null for a deletion. */
    static @Nullable Webhook read(FieldReader in, Webhook.Id id) {
        int kind = in.u8();
        if (kind == DELETED) {
            return null;
        }
        if (kind > WITH_FORMAT) {
            throw new UnreadableMetadata("%s has the unknown layout %d".formatted(id, kind));
        }
        return new Webhook(
                id,
                in.uuid(),
                in.text(),
                in.integer(),
                new Caller(
                        new Principal(in.text(), in.text()),
                        in.text(),
                        Set.copyOf(in.list(in::text))),
                in.number(),
                readSecrets(in),
                kind == PLAIN ? Webhook.Format.PLAIN : readFormat(in));
    }

    private static Webhook.Format readFormat(FieldReader in) {
        Map<String, String> headers = new TreeMap<>();
        in.list(() -> Map.entry(in.text(), in.text()))
                .forEach(header -> headers.put(header.getKey(), header.getValue()));
        return new Webhook.Format(headers, in.bool());
    }
}
