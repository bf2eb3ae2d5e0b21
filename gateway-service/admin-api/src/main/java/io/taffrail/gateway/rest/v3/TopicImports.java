package io.taffrail.gateway.rest.v3;

import io.taffrail.gateway.definition.ImportPlan;
import io.taffrail.gateway.definition.TopicChange;
import io.taffrail.gateway.definition.TopicChange.Difference;
import io.taffrail.gateway.definition.TopicDefinition;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin;
import io.taffrail.gateway.link.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.link.ClusterAdmin.Done;
import io.taffrail.gateway.link.ClusterAdmin.NewTopic;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Applies an {@link ImportPlan}. The controller validates all changes before the first is applied.
 * After a partial failure, the same file can be imported again, because the applied changes are
 * then no-ops.
 */
public final class TopicImports {

    /** The number of topics that are changed concurrently. */
    private static final int AT_ONCE = 64;

    private static final int DEFAULT = -1;
    private static final String GO_ON =
            " (Earlier changes remain in effect. Import the same file again to continue.)";

    private final Cluster cluster;

    public TopicImports(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Rejects the plan if the controller would reject any part of it. */
    void check(List<TopicChange> changes) {
        inPortions(changes, true);
    }

    void carryOut(List<TopicChange> changes) {
        inPortions(changes, false);
    }

    private void inPortions(List<TopicChange> changes, boolean isOnlyChecked) {
        ClusterAdmin admin = cluster.admin();
        for (int from = 0; from < changes.size(); from += AT_ONCE) {
            List<TopicChange> portion =
                    changes.subList(from, Math.min(from + AT_ONCE, changes.size()));
            List<CompletableFuture<Answer<Done>>> answers =
                    portion.stream().map(change -> ask(admin, change, isOnlyChecked)).toList();
            for (int i = 0; i < portion.size(); i++) {
                if (answers.get(i).join() instanceof Answer.Refused<Done> refused) {
                    throw refusal(
                            portion.get(i).wanted(),
                            refused.rejected(),
                            isOnlyChecked ? "" : GO_ON);
                }
            }
            if (!isOnlyChecked) {
                cluster.awaitShown(
                        image -> portion.stream().allMatch(change -> isShown(change, image)));
            }
        }
    }

    private static ProblemException refusal(
            TopicDefinition topic, Rejected rejected, String remedy) {
        int line = topic.lines().first();
        return new ProblemException(
                Cluster.problem(
                        new Rejected(
                                rejected.reason(),
                                "%stopic %s: %s%s"
                                        .formatted(
                                                line == 0 ? "" : "line " + line + ": ",
                                                topic.name(),
                                                rejected.message(),
                                                remedy))));
    }

    /** Adds partitions first, so that the settings stay unchanged if that is rejected. */
    private static CompletableFuture<Answer<Done>> ask(
            ClusterAdmin admin, TopicChange change, boolean isOnlyChecked) {
        TopicDefinition topic = change.wanted();
        if (change.isNew()) {
            return admin.createTopic(newTopic(topic), isOnlyChecked);
        }
        CompletableFuture<Answer<Done>> answer =
                CompletableFuture.completedFuture(Answer.of(Done.DONE));
        Integer partitions = topic.partitions();
        if (partitions != null && isGrown(change)) {
            answer = admin.createPartitions(topic.name(), partitions, isOnlyChecked);
        }
        List<ConfigChange> settings = settings(change);
        return settings.isEmpty()
                ? answer
                : answer.thenCompose(soFar ->
                        soFar instanceof Answer.Refused<Done>
                                ? CompletableFuture.completedFuture(soFar)
                                : admin.alterConfigs(
                                        ConfigResource.topic(topic.name()),
                                        settings,
                                        isOnlyChecked));
    }

    private static NewTopic newTopic(TopicDefinition topic) {
        return new NewTopic(
                topic.name(),
                topic.partitions() == null ? DEFAULT : topic.partitions(),
                (short) (topic.replicas() == null ? DEFAULT : topic.replicas()),
                Map.of(),
                topic.settings() == null ? Map.of() : topic.settings());
    }

    private static boolean isGrown(TopicChange change) {
        return change.differences().stream()
                .anyMatch(difference -> difference.name().equals(ImportPlan.PARTITIONS));
    }

    private static List<ConfigChange> settings(TopicChange change) {
        List<ConfigChange> settings = new ArrayList<>();
        for (Difference difference : change.differences()) {
            boolean isNumber =
                    difference.name().equals(ImportPlan.PARTITIONS)
                            || difference.name().equals(ImportPlan.REPLICAS);
            if (!isNumber) {
                settings.add(new ConfigChange(difference.name(), difference.after()));
            }
        }
        return settings;
    }

    private static boolean isShown(TopicChange change, MetadataImage image) {
        TopicImage topic = image.topic(change.wanted().name());
        Integer partitions = change.wanted().partitions();
        return topic != null
                && (partitions == null || topic.partitions().size() >= partitions)
                && ConfigChanges.areShown(
                        image.configs(ConfigResource.topic(topic.name())), settings(change));
    }
}
