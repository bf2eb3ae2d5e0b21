package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import java.io.IOException;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Which cluster serves the clients of each topic. A mirror changes only what the source still owns.
 * A drill moves no clients, and neither does keeping a copy that has stopped.
 *
 * @param moved the promoted topics whose clients use the target
 * @param mirrored the topics that are not promoted
 */
record Ownership(MetadataImage target, SortedSet<String> moved, SortedSet<String> mirrored) {

    /**
     * Call it after reading the source, so that a change there after a promotion is never copied.
     */
    static Ownership read(Clusters clusters, StatusLog log) throws IOException {
        Layout source = clusters.source().layout();
        Router.Metadata target = clusters.router().refresh();
        var ownership = new Ownership(target.image(), new TreeSet<>(), new TreeSet<>());
        for (MirroredTopic topic : MirroredTopic.allIn(target)) {
            if (topic.isFrom(source) && !topic.isPromoted()) {
                ownership.mirrored.add(topic.name());
            } else if (topic.isFrom(source)
                    && !MirroredTopic.hasStopped(log.statuses().get(topic.image().id()))
                    && !(PromotedTopics.isDrill(log, topic) && isKnownActive(clusters))) {
                ownership.moved.add(topic.name());
            }
        }
        return ownership;
    }

    /** A passive source serves no clients, so what began as a drill is a failover. */
    private static boolean isKnownActive(Clusters clusters) throws IOException {
        return clusters.primary().read() instanceof MetadataImage image && !PassiveMode.isOn(image);
    }

    /** Whether the source owns what belongs to no topic, such as users. */
    boolean isWithSource() {
        return moved.isEmpty();
    }

    /**
     * Whether the source owns the webhooks and inbound endpoints of the topic, which they outlive.
     */
    boolean isWithSource(String topic) {
        return target.configs(ConfigResource.topic(topic)).containsKey(MirrorConfigs.SOURCE)
                ? !moved.contains(topic)
                : isWithSource();
    }

    /** Whether some topics match, and the clients of all of them have moved. */
    boolean areAllMoved(Predicate<String> topics) {
        return moved.stream().anyMatch(topics) && mirrored.stream().noneMatch(topics);
    }

    /** Whether neither cluster has the topic. */
    boolean isRetired(String topic, MetadataImage source) {
        return target.topic(topic) == null && source.topic(topic) == null;
    }

    /** The problem for state that differs, and that the mirror must not change. */
    String difference(String subject, String option) {
        return "Since the promotion of topic %s, changes are no longer copied, and the clusters differ in %s. Make the same change in both, or add %s. If you delete all promoted topics, the source's state replaces the target's again."
                .formatted(moved.first(), subject, option);
    }
}
