package io.taffrail.kernel.access;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A webhook, which sends a topic's records to a URL on behalf of a user.
 *
 * @param revision identifies this definition, and is replaced by every change
 * @param url {@link #NO_URL} for a webhook with a target for each key
 * @param authorizedMs when the creator last confirmed the URL
 * @param secrets the current one first. With targets, the only one encrypts them
 */
public record Webhook(
        Id id,
        UUID revision,
        String url,
        int concurrency,
        Caller creator,
        long authorizedMs,
        List<Secret> secrets,
        Format format) {

    public static final String NO_URL = "";
    public static final int COUNT_MAX = 1_000;

    /** Refers to the topic by name, so a webhook outlives its topic, as an ACL does. */
    public record Id(String topic, String name) implements Comparable<Id> {

        public static final String GROUP_PREFIX = "webhook:";

        /** The share group of the webhook's queue. Neither name can contain a colon. */
        public String group() {
            return GROUP_PREFIX + topic + ":" + name;
        }

        public static boolean isGroup(String group) {
            return group.startsWith(GROUP_PREFIX);
        }

        @Override
        public int compareTo(Id other) {
            int byTopic = topic.compareTo(other.topic);
            return byTopic != 0 ? byTopic : name.compareTo(other.name);
        }

        @Override
        public String toString() {
            return "webhook " + name + " of topic " + topic;
        }
    }

    /**
     * @param expiresMs {@link Long#MAX_VALUE} for the current secret
     */
    public record Secret(String text, long expiresMs) {

        @Override
        public String toString() {
            return "Secret";
        }
    }

    /**
     * What a request consists of.
     *
     * @param headers their values are secrets
     * @param isValueOnly whether the body is the record's value instead of the whole record
     */
    public record Format(Map<String, String> headers, boolean isValueOnly) {

        public static final Format PLAIN = new Format(Map.of(), false);

        public Format {
            headers = Map.copyOf(headers);
        }

        @Override
        public String toString() {
            return "Format";
        }
    }

    public Webhook {
        secrets = List.copyOf(secrets);
    }

    public Webhook withSecrets(UUID newRevision, List<Secret> newSecrets) {
        return new Webhook(
                id, newRevision, url, concurrency, creator, authorizedMs, newSecrets, format);
    }

    public boolean hasTargets() {
        return url.equals(NO_URL);
    }

    /** Whether it uses nothing that needs the rules level of targets. */
    public boolean isPlain() {
        return !hasTargets() && format.equals(Format.PLAIN) && !url.contains("{");
    }

    /** The URL without its path and query, which can contain a credential. */
    public String origin() {
        return hasTargets() ? NO_URL : origin(url);
    }

    public static String origin(String url) {
        return url.replaceFirst("(?s)^([^/?#]*//[^/?#]*).*", "$1");
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
