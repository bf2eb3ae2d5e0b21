package io.taffrail.gateway.rest.webhook;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.webhook.WebhookSecrets;
import io.taffrail.kernel.access.Webhook.Secret;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The body of a request that replaces the secret of a webhook or an inbound endpoint. */
public record SecretRotation(
        @Nullable String secret, @JsonProperty("overlap_ms") @Nullable Long overlapMs) {

    private static final long OVERLAP_MS_DEFAULT = 86_400_000;
    private static final long OVERLAP_MS_MAX = 30 * OVERLAP_MS_DEFAULT;

    /**
     * The secrets afterwards.
     *
     * @throws IllegalArgumentException if the overlap is invalid, or too many would be active
     */
    public List<Secret> apply(List<Secret> before, Secret next, long nowMs) {
        long chosenMs = Objects.requireNonNullElse(overlapMs, OVERLAP_MS_DEFAULT);
        if (chosenMs < 0 || chosenMs > OVERLAP_MS_MAX) {
            throw new IllegalArgumentException(
                    "\"overlap_ms\" is %d: use 0 to %d".formatted(chosenMs, OVERLAP_MS_MAX));
        }
        return WebhookSecrets.rotate(before, next, chosenMs, nowMs);
    }

    /** As above, with a secret for Standard Webhooks. */
    List<Secret> apply(List<Secret> before, long nowMs) {
        return apply(
                before,
                secret == null ? WebhookSecrets.generate() : WebhookSecrets.parse(secret),
                nowMs);
    }

    @Override
    public String toString() {
        return "SecretRotation";
    }
}
