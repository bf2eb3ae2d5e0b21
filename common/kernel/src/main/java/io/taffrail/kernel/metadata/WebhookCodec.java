package io.taffrail.kernel.metadata;

import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.Webhook;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes a webhook. The layout is in {@code docs/formats/webhooks.md}. */
final class WebhookCodec {

    private WebhookCodec() {}

    static void write(FieldWriter out, Webhook.Id id, @Nullable Webhook webhook) {
        out.text(id.topic());
        out.text(id.name());
        out.bool(webhook != null);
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
        if (!in.bool()) {
            return null;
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
                readSecrets(in));
    }
}
