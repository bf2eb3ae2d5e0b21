package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A topic of the target that is or was mirrored.
 *
 * @param sourceTopicId empty if the source had no topic ids
 */
record MirroredTopic(
        TopicImage image,
        String sourceClusterId,
        String sourceTopicId,
        boolean isPromoted,
        boolean isCompacted) {

    static final String SCHEMAS_REMEDY =
            "The schemas cannot be deleted in the target. Keep them with `taffrail mirror promote --force --topics _schemas`, or mirror into a new cluster.";

    /** In the order of their names. */
    static List<MirroredTopic> allIn(Router.Metadata target) {
        return target.image().topics().stream()
                .flatMap(topic -> Stream.ofNullable(of(target, topic)))
                .sorted(Comparator.comparing(MirroredTopic::name))
                .toList();
    }

    static @Nullable MirroredTopic of(Router.Metadata target, TopicImage topic) {
        Map<String, String> own = target.image().configs(ConfigResource.topic(topic.name()));
        String source = own.getOrDefault(MirrorConfigs.SOURCE, "");
        if (source.isEmpty() && !MirrorConfigs.isMirrored(own)) {
            return null;
        }
        String policy =
                own.getOrDefault(
                        TopicConfigs.CLEANUP_POLICY,
                        TopicPlan.defaultOf(target, TopicConfigs.CLEANUP_POLICY));
        int slash = source.lastIndexOf('/');
        return new MirroredTopic(
                topic,
                slash < 0 ? source : source.substring(0, slash),
                slash < 0 ? "" : source.substring(slash + 1),
                !MirrorConfigs.isMirrored(own),
                policy.contains("compact"));
    }

    static boolean hasStopped(@Nullable MirrorStatus status) {
        return status != null
                && status.partitions().stream().anyMatch(each -> stops(each.problem()));
    }

    static boolean stops(@Nullable Problem problem) {
        return problem != null
                && switch (problem.kind()) {
                    case DIVERGENCE, SOURCE_RECREATED, SOURCE_DELETED -> true;
                    case GAP, OTHER -> false;
                };
    }

    /** The value of {@link MirrorConfigs#SOURCE}. */
    static String sourceText(Layout source, PublicCluster.Topic topic) {
        return source.clusterId() + "/" + idOf(topic);
    }

    static String idOf(PublicCluster.Topic topic) {
        return topic.partition(0).hasTopicId() ? topic.id().toString() : "";
    }

    String name() {
        return image.name();
    }

    boolean isFrom(Layout source) {
        return sourceClusterId.equals(source.clusterId());
    }

    /** Null if the source has deleted or recreated the topic. */
    PublicCluster.@Nullable Topic in(Layout source) {
        PublicCluster.Topic topic = source.topics().get(name());
        // An upgrade of the source can give a topic its first id.
        return topic != null && (sourceTopicId.isEmpty() || sourceTopicId.equals(idOf(topic)))
                ? topic
                : null;
    }

    /** Null if the source still has the topic. */
    @Nullable Problem problemIn(Layout source) {
        if (in(source) != null) {
            return null;
        }
        return source.topics().containsKey(name())
                ? new Problem(
                        Problem.Kind.SOURCE_RECREATED,
                        "The source has deleted the topic and created it again. "
                                + remedy(
                                        "Delete it in the target to copy the new one.",
                                        "Delete it in the target to copy the new one, which discards the pending records of this copy. Promoting topic %s with --force delivers those instead of the new ones."))
                : new Problem(
                        Problem.Kind.SOURCE_DELETED,
                        "The source has deleted the topic, or no longer lets this user describe it. "
                                + remedy(
                                        "Delete it in the target, or keep it with `taffrail mirror promote --force --topics %s`."
                                                .formatted(name()),
                                        "Delete it in the target to discard the pending records of this copy. Promoting topic %s with --force delivers them, even if the source has cancelled them."));
    }

    private String remedy(String ofOrdinaryTopic, String formatOfSchedule) {
        if (ScheduleTopics.is(image)) {
            return formatOfSchedule.formatted(ScheduleTopics.targetOf(name()));
        }
        return name().equals(StateTopics.SCHEMAS) ? SCHEMAS_REMEDY : ofOrdinaryTopic;
    }
}
