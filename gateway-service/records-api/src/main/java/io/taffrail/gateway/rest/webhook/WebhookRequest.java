package io.taffrail.gateway.rest.webhook;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.queue.QueueOptions;
import io.taffrail.gateway.rest.queue.QueueAdministration;
import io.taffrail.gateway.webhook.OwnHeaders;
import io.taffrail.gateway.webhook.UrlTemplate;
import io.taffrail.gateway.webhook.WebhookDefinitions;
import io.taffrail.gateway.webhook.WebhookSecrets;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.access.Webhook.Secret;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.QueueStateTopic;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The body of a request that creates or changes a webhook. An omitted field keeps its value. */
record WebhookRequest(
        @Nullable String url,
        @Nullable Boolean targets,
        @Nullable String secret,
        @Nullable Long concurrency,
        @Nullable JsonNode filter,
        @JsonProperty("rate_limit") @Nullable Double rateLimit,
        @Nullable Map<String, String> headers,
        @Nullable String body,
        @Nullable JsonNode configs,
        @JsonProperty("keep_unread") @Nullable Boolean keepUnread) {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
    private static final int CONCURRENCY_DEFAULT = 32;
    private static final int CONCURRENCY_OF_TARGETS = 128;
    private static final int CONCURRENCY_MAX = 256;

    /**
     * @param url null with targets
     */
    record Valid(
            @Nullable UrlTemplate url,
            @Nullable Secret secret,
            int concurrency,
            Webhook.Format format,
            List<ConfigChange> options,
            List<ConfigChange> configs,
            @Nullable Boolean keepUnread) {}

    /**
     * @throws IllegalArgumentException if a field is invalid
     */
    Valid validate(Webhook.Id id, @Nullable Webhook before) {
        validateId(id);
        boolean hasTargets =
                targets != null ? targets : before != null && before.hasTargets() && url == null;
        if (before != null && before.hasTargets() != hasTargets) {
            throw new IllegalArgumentException(
                    "%s has %s, which cannot be changed: create another webhook"
                            .formatted(
                                    id, before.hasTargets() ? "a target for each key" : "one URL"));
        }
        if (hasTargets
                && (url != null || secret != null || (headers != null && !headers.isEmpty()))) {
            throw new IllegalArgumentException(
                    "each target has its own \"url\", \"secret\" and \"headers\": omit them here, and send PUT …/targets/KEY");
        }
        if (!hasTargets && url == null) {
            throw new IllegalArgumentException(
                    "\"url\" is missing: send a body such as {\"url\":\"https://example.com/orders\"}, or {\"targets\":true} for a URL per key");
        }
        UrlTemplate template = url == null ? null : UrlTemplate.parse(url);
        Secret own = secret == null ? null : WebhookSecrets.parse(secret);
        if (own != null && before != null && !before.secrets().getFirst().equals(own)) {
            throw new IllegalArgumentException(
                    id + " has another secret: omit \"secret\", or rotate it");
        }
        return new Valid(
                template,
                own,
                concurrency(before, hasTargets),
                format(before, template),
                QueueOptions.changes(filter, rateLimit),
                configs(hasTargets),
                keepUnread);
    }

    private static void validateId(Webhook.Id id) {
        if (!NAME.matcher(id.name()).matches()) {
            throw new IllegalArgumentException(
                    "'%s' is not a valid webhook name: use 1 to 64 letters, digits, '.', '_' and '-', starting with a letter or digit"
                            .formatted(id.name()));
        }
        if (id.topic().equals(QueueStateTopic.NAME)) {
            throw new IllegalArgumentException(
                    "topic %s cannot have a webhook, because each delivery writes a record to it: use another topic"
                            .formatted(id.topic()));
        }
    }

    private int concurrency(@Nullable Webhook before, boolean hasTargets) {
        if (concurrency == null) {
            return before != null
                    ? before.concurrency()
                    : hasTargets ? CONCURRENCY_OF_TARGETS : CONCURRENCY_DEFAULT;
        }
        if (concurrency < 1 || concurrency > CONCURRENCY_MAX) {
            throw new IllegalArgumentException(
                    "\"concurrency\" is %d: use 1 to %d".formatted(concurrency, CONCURRENCY_MAX));
        }
        return concurrency.intValue();
    }

    private Webhook.Format format(@Nullable Webhook before, @Nullable UrlTemplate template) {
        Webhook.Format stored = before == null ? Webhook.Format.PLAIN : before.format();
        if (body != null && !body.equals("record") && !body.equals("value")) {
            throw new IllegalArgumentException(
                    "\"body\" is '%s': use record or value".formatted(body));
        }
        return new Webhook.Format(
                template == null
                        ? Map.of()
                        : OwnHeaders.after(
                                stored.headers(),
                                before == null ? null : before.url(),
                                headers,
                                template.text()),
                body == null ? stored.isValueOnly() : body.equals("value"));
    }

    private List<ConfigChange> configs(boolean hasTargets) {
        List<ConfigChange> changes = QueueAdministration.changes(configs);
        for (ConfigChange each : changes) {
            if ((each.name().equals(ShareConfigs.FILTER) && filter != null)
                    || (each.name().equals(ShareConfigs.RATE_LIMIT) && rateLimit != null)) {
                throw new IllegalArgumentException(
                        "%s is also set by a field of the request: remove one"
                                .formatted(each.name()));
            }
        }
        if (hasTargets
                && WebhookDefinitions.rejectionForTargets(changes) instanceof Rejection why) {
            throw new IllegalArgumentException(why.message());
        }
        return changes;
    }

    @Override
    public String toString() {
        return "WebhookRequest";
    }
}
