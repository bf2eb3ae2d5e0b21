package io.taffrail.gateway.rest.webhook;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.delivery.Target;
import io.taffrail.gateway.delivery.TargetHealth;
import io.taffrail.gateway.queue.QueueOptions;
import io.taffrail.gateway.webhook.AllowList;
import io.taffrail.gateway.webhook.OwnHeaders;
import io.taffrail.gateway.webhook.WebhookSecrets;
import io.taffrail.kernel.access.Webhook.Secret;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The body of a request that creates or changes a target. An omitted field keeps its value. */
record TargetRequest(
        @Nullable String url,
        @Nullable String secret,
        @Nullable JsonNode filter,
        @Nullable Map<String, String> headers,
        @JsonProperty("rate_limit") @Nullable Double rateLimit) {

    /** Retention waits for a target, so its owner must not be able to stop it. */
    private static final double RATE_LIMIT_MIN = 0.01;

    /**
     * The target afterwards, which is enabled.
     *
     * @throws IllegalArgumentException if a field is invalid
     */
    Target apply(String key, @Nullable Target before) {
        if (before == null && url == null) {
            throw new IllegalArgumentException(
                    "\"url\" is missing: send a body such as {\"url\":\"https://example.com/orders\"}");
        }
        String address =
                url != null
                        ? AllowList.parse(url).toString()
                        : Objects.requireNonNull(before).url();
        Secret own = secret == null ? null : WebhookSecrets.parse(secret);
        if (own != null && before != null && !before.secrets().getFirst().equals(own)) {
            throw new IllegalArgumentException(
                    "the target has another secret: omit \"secret\", or rotate it");
        }
        Target base =
                before != null
                        ? before
                        : new Target(
                                key,
                                address,
                                List.of(
                                        Objects.requireNonNullElseGet(
                                                own, WebhookSecrets::generate)),
                                List.of(),
                                Map.of(),
                                0,
                                TargetHealth.GOOD);
        var after =
                new Target(
                        key,
                        address,
                        base.secrets(),
                        filter == null || filter.isNull()
                                ? base.filter()
                                : QueueOptions.conditions(filter),
                        OwnHeaders.after(base.headers(), base.url(), headers, address),
                        rateLimit == null ? base.rateLimit() : validRate(rateLimit),
                        base.health());
        // Repeating the same request must not keep a dead target from being disabled.
        return after.with(
                after.equals(base) ? base.health().enabled() : base.health().enabled().restarted());
    }

    private static double validRate(double requested) {
        if (requested > 0 && requested < RATE_LIMIT_MIN) {
            throw new IllegalArgumentException(
                    "\"rate_limit\" is %s, but a target needs at least %s records per second: raise it, or delete the target"
                            .formatted(requested, RATE_LIMIT_MIN));
        }
        return QueueOptions.rateLimit(requested);
    }

    @Override
    public String toString() {
        return "TargetRequest";
    }
}
