package io.taffrail.kernel.metadata;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The internal topics that hold state which the cluster cannot rebuild. They are identified by
 * name: {@code _schemas} has no internal flag, because MirrorMaker must copy it. The canary's topic
 * holds no state.
 */
public final class StateTopics {

    /** Named as in Confluent's registry, so that either registry can take over the other's. */
    public static final String SCHEMAS = "_schemas";

    /** What mirrors report about their topics. It describes this cluster, and is never copied. */
    public static final String MIRROR_STATUS = "__mirror_status";

    /**
     * @param remedy how to remove entries without damaging the rest
     */
    private record Content(String what, String remedy) {}

    private static final Map<String, Content> CONTENTS =
            Map.of(
                    CoordinatedTopics.CONSUMER_OFFSETS,
                    new Content("consumer groups and their offsets", "delete the groups instead"),
                    CoordinatedTopics.TRANSACTION_STATE,
                    new Content(
                            "transaction state",
                            "abort a transaction instead, or let its id expire (transactional.id.expiration.ms)"),
                    IdempotencyTopic.NAME,
                    new Content(
                            "the idempotency keys of HTTP requests",
                            "lower its retention.ms instead"),
                    QueueStateTopic.NAME,
                    new Content("the progress of share groups", "delete the groups instead"),
                    MIRROR_STATUS,
                    new Content(
                            "the status of mirrored topics",
                            "promote or delete those topics instead"),
                    SCHEMAS,
                    new Content(
                            "the schemas that stored records refer to by id",
                            "delete the subjects instead"));

    private StateTopics() {}

    public static Set<String> names() {
        return CONTENTS.keySet();
    }

    public static boolean contains(String topic) {
        return CONTENTS.containsKey(topic);
    }

    /** Why clients cannot write to the topic, or null. */
    public static @Nullable Rejection writeRejection(String topic) {
        return contains(topic) && !topic.equals(SCHEMAS)
                ? new Rejection(
                        ErrorCode.INVALID_TOPIC_EXCEPTION,
                        "only %s can write to %s: use another topic"
                                .formatted(
                                        topic.equals(MIRROR_STATUS) ? "`taffrail mirror`" : "nodes",
                                        topic))
                : null;
    }

    /** Likewise, including the topics of webhooks. */
    public static @Nullable Rejection writeRejection(MetadataImage image, String topic) {
        return writeRejection(topic) instanceof Rejection why
                ? why
                : WebhookTopics.writeRejection(image, topic);
    }

    /** Why the topic cannot be deleted or purged, with the remedy; empty for any other topic. */
    public static Optional<String> deletionRejection(String topic) {
        return Optional.ofNullable(CONTENTS.get(topic))
                .map(content ->
                        "internal topic %s holds %s and cannot be deleted or purged: %s"
                                .formatted(topic, content.what(), content.remedy()));
    }
}
