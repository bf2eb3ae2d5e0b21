package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.kafka.TopicChanges;
import io.taffrail.copy.kafka.TopicChanges.NewTopic;
import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.config.AlertConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.StateTopics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Compares the topics of both clusters, and creates and configures the copies. The mirror, the
 * verification and the promotion all report its problems. Used by one thread.
 */
final class TopicCopy {

    private final Clusters clusters;
    private final Predicate<String> isSelected;
    private final Predicate<String> staysDeleted;
    private final StatusLog log;
    private final TopicChanges changes;

    /**
     * @param staysDeleted whether a selected topic was promoted, and must not be created again
     */
    TopicCopy(
            Clusters clusters,
            Predicate<String> isSelected,
            Predicate<String> staysDeleted,
            StatusLog log) {
        this.clusters = clusters;
        this.isSelected = isSelected;
        this.staysDeleted = staysDeleted;
        this.log = log;
        this.changes = new TopicChanges(clusters.router());
    }

    /** What a mirror would still have to create, and what it would report. It changes nothing. */
    static TopicPlan check(Clusters clusters, MirrorOptions options) {
        var log = new StatusLog(clusters.router(), clusters.run());
        var promoted = new PromotedTopics(clusters.router(), log, clusters.notes());
        var copy =
                new TopicCopy(
                        clusters,
                        options::selects,
                        name -> promoted.contains(clusters.source().layout(), name),
                        log);
        return clusters.source()
                .retry(
                        "compare the topics",
                        () -> {
                            Router.Metadata target = clusters.router().refresh();
                            log.read();
                            TopicPlan plan =
                                    copy.compare(clusters.source().refresh(), target, true);
                            if (!plan.delays.isEmpty()) {
                                throw new IOException(plan.delays.getFirst());
                            }
                            plan.stale.putAll(copy.changes.configure(plan.changed, true));
                            return plan;
                        });
    }

    /**
     * @param withSettings whether to read the settings of the topics that exist, too
     */
    TopicPlan compare(Layout source, Router.Metadata target, boolean withSettings)
            throws IOException {
        List<PublicCluster.Topic> topics = new ArrayList<>();
        Map<String, String> omitted = new TreeMap<>();
        for (PublicCluster.Topic topic : source.topics().values()) {
            String name = topic.name();
            String owner = Companion.ownerOf(name);
            if (TopicPlan.isInternal(topic)
                    || !isSelected.test(name)
                    || hasOwnDeliveries(target.image(), name)) {
                continue;
            }
            if (AlertConfigs.isTopic(target.image(), owner)
                    && !MirrorConfigs.isMirrored(target.image(), owner)) {
                // Alerts describe the cluster that has them.
                if (!(clusters.primary().read() instanceof MetadataImage image
                        && AlertConfigs.isTopic(image, owner))) {
                    omitted.put(
                            name,
                            "the target publishes its alerts there. Change taffrail.alerts.topic, or leave it out with --exclude "
                                    + name);
                }
            } else if (staysDeleted.test(name)
                    && !MirrorConfigs.isMirrored(target.image(), owner)) {
                omitted.put(
                        name,
                        "it was promoted and then deleted. Copy it again by starting a mirror with --topics %s, or leave it out with --exclude %s"
                                .formatted(name, name));
            } else {
                topics.add(topic);
            }
        }
        List<String> described =
                topics.stream()
                        .map(PublicCluster.Topic::name)
                        .filter(name -> withSettings || target.image().topic(name) == null)
                        .toList();
        var plan = new TopicPlan(source, topics, clusters.source().settings(described), target);
        plan.omitted.putAll(omitted);
        for (MirroredTopic topic : MirroredTopic.allIn(target)) {
            if (topic.isFrom(source)
                    && topic.isPromoted()
                    && isSelected.test(topic.name())
                    && !MirroredTopic.hasStopped(log.statuses().get(topic.image().id()))
                    && PromotedTopics.isDrill(log, topic)
                    && clusters.source().isTaffrail()) {
                plan.omitted.put(
                        topic.name(), "it was promoted for a drill. " + remedy(topic.name()));
            }
        }
        try {
            leftBehind(clusters, plan.promoted, log)
                    .forEach((name, why) -> plan.omitted.put(name, why + ". " + remedy(name)));
        } catch (IOException | CopyException e) {
            plan.delays.add("Cannot compare the promoted topics: " + e.getMessage());
        }
        return plan;
    }

    /** Once a topic is promoted, each cluster logs the deliveries of its own webhooks. */
    private static boolean hasOwnDeliveries(MetadataImage target, String name) {
        Map<String, String> owner = target.configs(ConfigResource.topic(Companion.ownerOf(name)));
        return Companion.ofName(name) == Companion.DELIVERIES
                && !MirrorConfigs.isMirrored(target, name)
                && owner.containsKey(MirrorConfigs.SOURCE)
                && !MirrorConfigs.isMirrored(owner);
    }

    /**
     * For each promoted topic that lacks records of its namesake in the source, a clause that says
     * which.
     */
    static Map<String, String> leftBehind(
            Clusters clusters, List<MirroredTopic> promoted, StatusLog log) throws IOException {
        Layout source = clusters.source().layout();
        Map<String, String> found = new TreeMap<>();
        Map<PartitionRef, Long> copiedEnds = new LinkedHashMap<>();
        for (MirroredTopic topic : promoted) {
            PublicCluster.Topic original = topic.in(source);
            if (original == null) {
                found.put(topic.name(), "the target keeps an earlier topic of that name");
            } else if (MirroredTopic.hasStopped(log.statuses().get(topic.image().id()))) {
                found.put(topic.name(), "it was promoted after its copy had stopped");
            } else {
                original.allPartitions()
                        .forEach(each -> copiedEnds.put(each, log.copiedEnd(topic, each.number())));
            }
        }
        Map<PartitionRef, Long> ends =
                clusters.source().offsetsOnce(copiedEnds.keySet(), Logs.LATEST);
        copiedEnds.forEach((partition, copiedEnd) -> {
            if (!copiedEnd.equals(ends.get(partition))) {
                found.putIfAbsent(
                        partition.topic(),
                        "it is promoted, but %s has changed in the source since the copy ended at offset %d"
                                .formatted(partition, copiedEnd));
            }
        });
        return found;
    }

    private static String remedy(String topic) {
        return "If its clients have moved, copy the missing records yourself, and add --exclude "
                + topic
                + (topic.equals(StateTopics.SCHEMAS)
                        ? ". Otherwise, mirror into a new cluster"
                        : ". Otherwise, delete it in the target");
    }

    /**
     * Adds what the target rejects to the plan's problems. Returns whether it has tried to change
     * anything.
     */
    boolean apply(TopicPlan plan) throws IOException {
        plan.notes.forEach(clusters.notes()::add);
        plan.stale.putAll(changes.configure(plan.changed));
        plan.stunted.putAll(changes.grow(plan.grown));
        create(plan);
        return !plan.changed.isEmpty() || !plan.grown.isEmpty() || !plan.created.isEmpty();
    }

    /** A companion follows its owner, because a copy without one could be promoted alone. */
    private void create(TopicPlan plan) throws IOException {
        Map<String, NewTopic> topics = new LinkedHashMap<>();
        List<NewTopic> companions = new ArrayList<>();
        for (NewTopic each : plan.created) {
            if (Companion.isReserved(each.name()) && !plan.hasOutlivedOwner(each.name())) {
                companions.add(each);
            } else {
                topics.put(each.name(), each);
            }
        }
        plan.omitted.putAll(changes.create(List.copyOf(topics.values()), false));
        topics.keySet().removeAll(plan.omitted.keySet());
        for (NewTopic companion : List.copyOf(companions)) {
            String topic = Companion.ownerOf(companion.name());
            if (!topics.containsKey(topic) && clusters.router().image().topic(topic) == null) {
                companions.remove(companion);
                plan.omitted.put(companion.name(), "it needs a copy of topic " + topic);
            }
        }
        plan.omitted.putAll(changes.create(companions, false));
    }
}
