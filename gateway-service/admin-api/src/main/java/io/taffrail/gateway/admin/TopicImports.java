package io.taffrail.gateway.admin;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.ClusterAdmin.NewTopic;
import io.taffrail.gateway.definition.ImportPlan;
import io.taffrail.gateway.definition.TopicChange;
import io.taffrail.gateway.definition.TopicChange.Difference;
import io.taffrail.gateway.definition.TopicDefinition;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.fault.Rejection;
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
    private static final int BATCH_TOPICS = 64;

    private static final int DEFAULT = -1;
    private static final String RESUME_HINT =
            " (Earlier changes remain in effect. Import the same file again to continue.)";

    private final Cluster cluster;

    public TopicImports(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Rejects the plan if the controller would reject any part of it. */
    void check(List<TopicChange> changes) {
        inBatches(changes, true);
    }

    void apply(List<TopicChange> changes) {
        inBatches(changes, false);
    }

    private void inBatches(List<TopicChange> changes, boolean validateOnly) {
        ClusterAdmin admin = cluster.admin();
        for (int from = 0; from < changes.size(); from += BATCH_TOPICS) {
            List<TopicChange> batch =
                    changes.subList(from, Math.min(from + BATCH_TOPICS, changes.size()));
            List<CompletableFuture<CallResult<Done>>> responses =
                    batch.stream().map(change -> submit(admin, change, validateOnly)).toList();
            for (int i = 0; i < batch.size(); i++) {
                if (responses.get(i).join() instanceof CallResult.Failure<Done> rejected) {
                    throw rejection(
                            batch.get(i).wanted(),
                            rejected.rejected(),
                            validateOnly ? "" : RESUME_HINT);
                }
            }
            if (!validateOnly) {
                cluster.awaitSettings(
                        image -> batch.stream().allMatch(change -> isApplied(change, image)));
            }
        }
    }

    private static ProblemException rejection(
            TopicDefinition topic, Rejection rejection, String remedy) {
        int line = topic.lines().first();
        return new ProblemException(
                Cluster.problem(
                        new Rejection(
                                rejection.reason(),
                                "%stopic %s: %s%s"
                                        .formatted(
                                                line == 0 ? "" : "line " + line + ": ",
                                                topic.name(),
                                                rejection.message(),
                                                remedy))));
    }

    /** Adds partitions first, so that the settings stay unchanged if that is rejected. */
    private static CompletableFuture<CallResult<Done>> submit(
            ClusterAdmin admin, TopicChange change, boolean validateOnly) {
        TopicDefinition topic = change.wanted();
        if (change.isNew()) {
            return admin.createTopic(newTopic(topic), validateOnly);
        }
        CompletableFuture<CallResult<Done>> response =
                CompletableFuture.completedFuture(CallResult.of(Done.DONE));
        Integer partitions = topic.partitions();
        if (partitions != null && isGrown(change)) {
            response = admin.createPartitions(topic.name(), partitions, validateOnly);
        }
        List<ConfigChange> settings = settings(change);
        return settings.isEmpty()
                ? response
                : response.thenCompose(soFar ->
                        soFar instanceof CallResult.Failure<Done>
                                ? CompletableFuture.completedFuture(soFar)
                                : admin.alterConfigs(
                                        ConfigResource.topic(topic.name()),
                                        settings,
                                        validateOnly));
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

    private static boolean isApplied(TopicChange change, MetadataImage image) {
        TopicImage topic = image.topic(change.wanted().name());
        Integer partitions = change.wanted().partitions();
        return topic != null
                && (partitions == null || topic.partitions().size() >= partitions)
                && ConfigChanges.areApplied(
                        image.configs(ConfigResource.topic(topic.name())), settings(change));
    }
}
