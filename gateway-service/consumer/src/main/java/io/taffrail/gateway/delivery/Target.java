package io.taffrail.gateway.delivery;

import io.taffrail.kernel.access.Webhook.Secret;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The receiver of one key's records. Its progress is in the webhook's queue.
 *
 * @param secrets the current one first
 * @param rateLimit in records per second; 0 for none
 */
public record Target(
        String key,
        String url,
        List<Secret> secrets,
        List<String> filter,
        Map<String, String> headers,
        double rateLimit,
        TargetHealth health) {

    public Target {
        secrets = List.copyOf(secrets);
        filter = List.copyOf(filter);
        headers = Map.copyOf(headers);
    }

    public Target with(TargetHealth next) {
        return new Target(key, url, secrets, filter, headers, rateLimit, next);
    }

    public Target withSecrets(List<Secret> next) {
        return new Target(key, url, next, filter, headers, rateLimit, health);
    }

    /** The key is personal data, and the URL and headers can be secrets. */
    @Override
    public String toString() {
        return "Target";
    }

    /** Computes the next version of a target, and may be applied more than once. */
    @FunctionalInterface
    public interface Change {
        /**
         * @param before null if it does not exist
         * @return null to delete it
         */
        @Nullable Target apply(@Nullable Target before);
    }
}
