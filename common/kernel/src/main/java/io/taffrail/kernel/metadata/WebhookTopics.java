package io.taffrail.kernel.metadata;

/** The names of the internal topics that a topic's webhooks have (docs/formats/webhooks.md). */
public final class WebhookTopics {

    private WebhookTopics() {}

    /** The compacted topic with the targets of all webhooks of the topic. */
    public static String targets(String topic) {
        return "__targets." + topic;
    }

    /** The log of what the topic's webhooks have done with its records. */
    public static String deliveries(String topic) {
        return "__deliveries." + topic;
    }
}
