package io.taffrail.gateway.rest.inbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.inbound.InboundConfig;
import io.taffrail.gateway.rest.webhook.SecretRotation;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.access.Webhook.Secret;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The settings and secrets that an endpoint has after a PUT or a rotation.
 *
 * @param isGenerated whether the first secret is new, and unknown to the caller
 */
record InboundChange(Map<String, String> settings, List<Secret> secrets, boolean isGenerated) {

    private static final String SECRET = "secret";
    private static final SecureRandom RANDOM = new SecureRandom();

    /**
     * Omitted fields keep their values, and null restores a default.
     *
     * @throws IllegalArgumentException if the body is invalid
     */
    static InboundChange ofPut(JsonNode body, @Nullable InboundEndpoint before) {
        if (!body.isObject()) {
            throw new IllegalArgumentException(
                    "the body is not a JSON object: send one such as {\"sender\":\"github\"}");
        }
        Map<String, String> settings = new TreeMap<>(before == null ? Map.of() : before.settings());
        body.forEachEntry((name, value) -> {
            if (value.isNull()) {
                settings.remove(name);
            } else {
                settings.put(name, text(name, value));
            }
        });
        String given = settings.remove(SECRET);
        if (before != null) {
            requireSameSender(before, settings.get(InboundConfig.SENDER));
        }
        InboundConfig config = InboundConfig.parse(settings);
        settings.put(InboundConfig.SENDER, config.sender().label());
        List<Secret> secrets = before == null ? List.of() : before.secrets();
        if (!secrets.isEmpty()) {
            if (given != null
                    && !MessageDigest.isEqual(
                            given.getBytes(UTF_8), secrets.getFirst().text().getBytes(UTF_8))) {
                throw new IllegalArgumentException(
                        "the endpoint has another secret: omit the secret, or rotate it");
            }
            // A changed secret_encoding must be able to decode them.
            secrets.forEach(each -> config.secret(each.text()));
            return new InboundChange(settings, secrets, false);
        }
        if (given != null) {
            return new InboundChange(settings, List.of(config.secret(given)), false);
        }
        return config.sender().issuesSecret()
                ? new InboundChange(settings, List.of(), false)
                : new InboundChange(settings, List.of(config.generateSecret(RANDOM)), true);
    }

    private static void requireSameSender(InboundEndpoint before, @Nullable String sender) {
        String current = before.settings().get(InboundConfig.SENDER);
        if (sender == null || !sender.equalsIgnoreCase(current)) {
            throw new IllegalArgumentException(
                    "%s is for sender %s, which cannot be changed: create another endpoint"
                            .formatted(before, current));
        }
    }

    private static String text(String name, JsonNode value) {
        if (name.equals(InboundConfig.KEEP_HEADERS)
                && value.isArray()
                && value.valueStream().allMatch(JsonNode::isString)) {
            return value.valueStream().map(JsonNode::asString).collect(Collectors.joining(","));
        }
        if (!value.isString()
                && !(name.equals(InboundConfig.RATE_MAX) && value.isNumber())
                && !(name.equals(InboundEndpoint.PAUSED) && value.isBoolean())) {
            throw new IllegalArgumentException(
                    "\"%s\" has the wrong type: use a string, or a number for rate_max, a Boolean for paused and an array of strings for keep_headers"
                            .formatted(name));
        }
        return value.asString();
    }

    /**
     * @throws IllegalArgumentException if the request is invalid
     */
    static InboundChange ofRotation(SecretRotation request, InboundEndpoint before, long nowMs) {
        InboundConfig config = InboundConfig.parse(before.settings());
        String given = request.secret();
        if (given == null && config.sender().issuesSecret()) {
            throw new IllegalArgumentException(
                    "the secret is missing, and sender %s issues its own: rotate it there, and send the new one"
                            .formatted(config.sender().label()));
        }
        Secret next = given == null ? config.generateSecret(RANDOM) : config.secret(given);
        return new InboundChange(
                before.settings(), request.apply(before.secrets(), next, nowMs), given == null);
    }
}
