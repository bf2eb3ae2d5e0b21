package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.mirror.MirrorStatus;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a copied idempotency key from confirming records that the target lacks. A key does not name
 * its topics, so it waits for all copies that advance. A topic that is promoted without all its
 * records is detached from the keys instead. The caller refreshes the metadata.
 */
final class KeyedRecords {

    private KeyedRecords() {}

    /** The mirrored and promoted topics to which new keys of the source can refer. */
    static List<MirroredTopic> topics(Clusters clusters) {
        Layout source = clusters.source().layout();
        MetadataImage image = clusters.router().image();
        return MirroredTopic.allIn(new Router.Metadata(image, Map.of())).stream()
                .filter(topic ->
                        topic.isFrom(source)
                                && topic.in(source) != null
                                && (!topic.isPromoted() || isAttached(topic, image))
                                && !topic.name().equals(StateTopics.SCHEMAS))
                .toList();
    }

    /** Whether the topic hashes its keys with the id that it has in the source. */
    static boolean isAttached(MirroredTopic topic, MetadataImage target) {
        return !BackupConfigs.idempotencyScope(target, topic.image())
                .equals(topic.image().id().toString());
    }

    /** Whether keys can be ahead of the copy, because it has stopped or has never caught up. */
    static boolean mayLackRecords(MirroredTopic topic, @Nullable MirrorStatus status) {
        return MirroredTopic.hasStopped(status)
                || PartitionRef.allOf(topic.image()).stream()
                        .anyMatch(
                                each -> PartitionCopies.statusOf(each, status).copiedUpToMs() < 0);
    }

    /**
     * Why the keys that were read before this call must not be copied; empty if waiting for the
     * copies of the topics is enough.
     */
    static List<String> obstacles(Clusters clusters, StatusLog log) throws IOException {
        List<MirroredTopic> promoted =
                topics(clusters).stream().filter(MirroredTopic::isPromoted).toList();
        return TopicCopy.leftBehind(clusters, promoted, log).keySet().stream()
                .map(topic ->
                        problem(
                                        "topic %s is promoted, and may lack records of the source"
                                                .formatted(topic))
                                + " Delete the topic in the cluster that no longer uses it.")
                .toList();
    }

    static String problem(String cause) {
        return "New idempotency keys are not copied, because %s. A repeated request can be written twice."
                .formatted(cause);
    }

    /** A partition that the target lacks has no copy to wait for. */
    static void requireAllPartitions(Clusters clusters) throws IOException {
        for (MirroredTopic topic : topics(clusters)) {
            PublicCluster.Topic original = topic.in(clusters.source().layout());
            if (!topic.isPromoted()
                    && original != null
                    && original.partitions() > topic.image().partitions().size()) {
                throw new IOException(
                        "topic %s lacks partitions in the target".formatted(topic.name()));
            }
        }
    }
}
