package io.taffrail.gateway.registry;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.ClusterAdmin.NewTopic;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeRole;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The topic that stores the registry. It is created when the first schema is registered. */
final class RegistryTopic {

    /** The name that Confluent's registry uses, so that either can take over the other's topic. */
    static final String NAME = "_schemas";

    static final TopicPartition PARTITION = new TopicPartition(NAME, 0);

    private static final int REPLICAS = 3;

    private final ClusterAdmin admin;
    private boolean isCreating;
    private volatile @Nullable Rejection creationError;

    RegistryTopic(ClusterAdmin admin) {
        this.admin = admin;
    }

    /**
     * Requests the topic from the controller, with as many replicas as the brokers allow. Runs on
     * the loop.
     */
    void create(MetadataImage image) {
        if (isCreating) {
            return;
        }
        isCreating = true;
        long brokers =
                image.nodes().stream()
                        .filter(node -> node.role() == NodeRole.BROKER && !node.fenced())
                        .count();
        int replicas = (int) Math.clamp(brokers, 1, REPLICAS);
        Map<String, String> settings =
                Map.of(
                        TopicConfigs.CLEANUP_POLICY,
                        "compact",
                        TopicConfigs.MIN_INSYNC_REPLICAS,
                        replicas == REPLICAS ? "2" : "1");
        admin.createTopic(new NewTopic(NAME, 1, (short) replicas, Map.of(), settings), false)
                .thenAccept(response -> {
                    creationError =
                            response instanceof CallResult.Failure<Done>(Rejection why)
                                            && why.reason() != ErrorCode.TOPIC_ALREADY_EXISTS
                                    ? why
                                    : null;
                    isCreating = false;
                });
    }

    /** The controller's reason for rejecting the creation, if any. */
    @Nullable Rejection creationError() {
        return creationError;
    }

    /** Clears the error, so that the next change retries the creation. */
    void clearCreationError() {
        creationError = null;
    }
}
