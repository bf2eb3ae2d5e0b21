package io.taffrail.kernel.access;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    public boolean isPaused() {
        return Boolean.parseBoolean(settings.get(PAUSED));
    }

    public InboundEndpoint withPause(boolean isPaused, UUID newRevision) {
        Map<String, String> changed = new HashMap<>(settings);
        changed.compute(PAUSED, (_, _) -> isPaused ? "true" : null);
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
