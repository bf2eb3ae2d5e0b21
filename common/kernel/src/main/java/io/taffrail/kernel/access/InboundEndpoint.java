package io.taffrail.kernel.access;

import io.taffrail.kernel.metadata.RulesLevels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * A URL at which another service's webhooks are written to a topic, on behalf of a user.
 *
 * @param urlId the random part of the URL, which no change replaces
 * @param revision identifies this definition, and is replaced by every change
 * @param settings those that the user has set, by their names in the HTTP API
 * @param secrets the current one first; empty until the sender has issued one
 */
public record InboundEndpoint(
        Id id,
        UUID urlId,
        UUID revision,
        Map<String, String> settings,
        Creator creator,
        List<Webhook.Secret> secrets) {

    public static final int COUNT_MAX = 1_000;

    /** While this setting is true, the endpoint stores nothing, and senders are told to retry. */
    public static final String PAUSED = "paused";

    /**
     * Its value if a promotion has paused the endpoint. Unlike the owner's pause, it is not copied.
     */
    public static final String FOR_STANDBY = "standby";

    private static final Set<String> FIRST_SENDERS =
            Set.of("standard", "svix", "github", "stripe", "shopify", "slack", "hmac", "url");

    /** Refers to the topic by name, so that the URL survives a topic that is recreated. */
    public record Id(String topic, String name) implements Comparable<Id> {

        @Override
        public int compareTo(Id other) {
            int byTopic = topic.compareTo(other.topic);
            return byTopic != 0 ? byTopic : name.compareTo(other.name);
        }

        @Override
        public String toString() {
            return "inbound endpoint " + name + " of topic " + topic;
        }
    }

    public InboundEndpoint {
        settings = Map.copyOf(settings);
        secrets = List.copyOf(secrets);
    }

    /** The level from which a logged command can have its sender. */
    public short level() {

        return FIRST_SENDERS.contains(settings.getOrDefault("sender", "url"))
                ? RulesLevels.INBOUND
                : RulesLevels.DELIVERY_NOTICES;
    }

    public boolean isPaused() {
        return Boolean.parseBoolean(settings.get(PAUSED)) || isPausedForStandby();
    }

    public boolean isPausedForStandby() {
        return FOR_STANDBY.equals(settings.get(PAUSED));
    }

    /** Starts or ends the pause of a promotion. The owner's pause stays as it is. */
    public InboundEndpoint withStandbyPause(boolean isPaused, UUID newRevision) {
        if (isPaused ? isPaused() : !isPausedForStandby()) {
            return this;
        }
        Map<String, String> changed = new HashMap<>(settings);
        changed.compute(PAUSED, (_, _) -> isPaused ? FOR_STANDBY : null);
        return new InboundEndpoint(id, urlId, newRevision, changed, creator, secrets);
    }

    public String path() {
        return "/inbound/" + urlId.toString().replace("-", "");
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
