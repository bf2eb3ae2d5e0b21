package io.taffrail.kernel.metadata;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;

/** The {@link Companion companions} that a topic's webhooks have (docs/formats/webhooks.md). */
public final class WebhookTopics {

    private WebhookTopics() {}

    /** The compacted topic with the targets of all webhooks of the topic. */
    public static String targets(String topic) {
        return Companion.TARGETS.nameFor(topic);
    }

    /** The log of what the topic's webhooks have done with its records. */
    public static String deliveries(String topic) {
        return Companion.DELIVERIES.nameFor(topic);
    }

    /** Whether the name is reserved for one of the two. */
    public static boolean hasPrefix(String name) {
        return isOfWebhooks(Companion.ofName(name));
    }

    private static boolean isOfWebhooks(@Nullable Companion kind) {
        return kind == Companion.TARGETS || kind == Companion.DELIVERIES;
    }

    /** Why the topic cannot have both, or null. It need not exist. */
    public static @Nullable Rejection rejection(MetadataImage image, String topic) {
        if (image.rulesLevel() < RulesLevels.TARGETS) {
            return new Rejection(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "webhook targets and delivery logs require %s level %d, but the cluster is at level %d: upgrade all nodes, then run `taffrail cluster finalize-upgrade`"
                            .formatted(
                                    RulesLevels.FEATURE, RulesLevels.TARGETS, image.rulesLevel()));
        }
        // The longer prefix first, so that the error has the limit that applies.
        return Companion.DELIVERIES.rejection(image, topic) instanceof Rejection why
                ? why
                : Companion.TARGETS.rejection(image, topic);
    }

    /** Why clients cannot create the topic or write to it, or null. */
    public static @Nullable Rejection writeRejection(MetadataImage image, String name) {
        return Companion.of(image, name) instanceof Companion kind && isOfWebhooks(kind)
                ? new Rejection(
                        ErrorCode.INVALID_TOPIC_EXCEPTION,
                        "only gateways can create or write to %s, which is reserved for the %s of topic %s: use another topic"
                                .formatted(name, kind.contents(), Companion.ownerOf(name)))
                : null;
    }
}
