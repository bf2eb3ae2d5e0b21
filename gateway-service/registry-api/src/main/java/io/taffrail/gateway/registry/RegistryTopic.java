package io.taffrail.gateway.registry;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin;
import io.taffrail.gateway.link.ClusterAdmin.Done;
import io.taffrail.gateway.link.ClusterAdmin.NewTopic;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeRole;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The topic that keeps the registry. The first schema brings it into being. */
final class RegistryTopic {

    /** As Confluent's registry names it, so that one can take over the other's. */
    static final String NAME = "_schemas";

    static final TopicPartition PARTITION = new TopicPartition(NAME, 0);

    private static final int REPLICAS = 3;

    private final ClusterAdmin admin;
    private boolean isAsking;
    private volatile @Nullable Rejected obstacle;

    RegistryTopic(ClusterAdmin admin) {
        this.admin = admin;
    }

    /** Asks the controller for it, with as many replicas as brokers allow. On the loop. */
    void create(MetadataImage image) {
        if (isAsking) {
            return;
        }
        isAsking = true;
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
                .thenAccept(answer -> {
                    obstacle =
                            answer instanceof Answer.Refused<Done>(Rejected why)
                                            && why.reason() != Rejection.TOPIC_ALREADY_EXISTS
                                    ? why
                                    : null;
                    isAsking = false;
                });
    }

    /** Why there is none yet, if the controller has said why. */
    @Nullable Rejected obstacle() {
        return obstacle;
    }

    /** The next change may find that it is gone. */
    void forgetObstacle() {
        obstacle = null;
    }
}
