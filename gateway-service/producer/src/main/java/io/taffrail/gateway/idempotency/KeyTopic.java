package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.ClusterAdmin.NewTopic;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Map;

/**
 * The idempotency key topic, which is created by the first request with a key. It uses time-based
 * retention, because each key is written once and compaction would remove nothing. Used by one
 * thread.
 */
final class KeyTopic {

    private static final String STATE = CoordinatedTopics.TRANSACTION_STATE;
    private static final short DEFAULTED = -1;

    /** Without the default retention, so that an override is someone's choice. */
    private static final Map<String, String> SETTINGS =
            Map.of(
                    TopicConfigs.CLEANUP_POLICY,
                    "delete",
                    TopicConfigs.SEGMENT_BYTES,
                    Integer.toString(100 << 20));

    private final ClusterMetadata metadata;
    private final ClusterAdmin admin;
    private volatile boolean isCreating;
    private volatile Rejection unavailability =
            new Rejection(
                    ErrorCode.LEADER_NOT_AVAILABLE,
                    "topic " + IdempotencyTopic.NAME + " is being created: retry");

    KeyTopic(ClusterMetadata metadata, ClusterAdmin admin) {
        this.metadata = metadata;
        this.admin = admin;
    }

    /** The partition count; 0 while there is an {@link #unavailability}. */
    int partitions() {
        MetadataImage image = metadata.image();
        TopicImage topic = image.topic(IdempotencyTopic.NAME);
        TopicImage state = image.topic(STATE);
        if (topic != null && state != null) {
            return topic.partitions().size();
        }
        if (state == null) {
            create(new NewTopic(STATE, DEFAULTED, DEFAULTED, Map.of(), Map.of()));
        } else {
            // The same replication factor as the transaction state topic, without which the keys
            // are unusable.
            short replicas = (short) state.partitions().getFirst().replicas().size();
            create(
                    new NewTopic(
                            IdempotencyTopic.NAME,
                            IdempotencyTopic.partitionsFor(replicas),
                            replicas,
                            Map.of(),
                            SETTINGS));
        }
        return 0;
    }

    private void create(NewTopic topic) {
        if (!isCreating) {
            isCreating = true;
            admin.createTopic(topic, false)
                    .thenAccept(response -> {
                        if (response instanceof CallResult.Failure<Done>(Rejection why)
                                && why.reason() != ErrorCode.TOPIC_ALREADY_EXISTS) {
                            unavailability = why;
                        }
                        isCreating = false;
                    });
        }
    }

    /** Why the topic does not exist yet. */
    Rejection unavailability() {
        return unavailability;
    }
}
