package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.mirror.MirrorStatus;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Remembers promotions beyond the deletion of their topics, so that a mirror does not create those
 * again. Used by one thread at a time.
 */
final class PromotedTopics {

    private final Router router;
    private final Notes notes;
    private final StatusLog log;

    /** A topic can be stored as promoted without a mark. */
    private final Set<UUID> seen = new HashSet<>();

    /** The marks have been read since the target applied this index of its metadata log. */
    private long checkedIndex = -1;

    PromotedTopics(Router router, StatusLog log, Notes notes) {
        this.router = router;
        this.notes = notes;
        this.log = log;
    }

    /**
     * Follows the fence, so a failure does not fail the promotion.
     *
     * @param statuses those that this command has seen to be final, by topic id
     */
    void remember(List<MirroredTopic> topics, Map<UUID, MirrorStatus> statuses) {
        try {
            if (router.image().topic(MirrorStatus.TOPIC) != null) {
                log.writeFinal(statuses);
                log.writeMarks(topics.stream().map(PromotedTopics::markOf).toList(), 0L);
            }
        } catch (CopyException e) {
            notes.add(
                    "The topics are promoted, but a mirror can copy them again if you delete them. Stop it, or repeat this command. "
                            + e.getMessage());
        }
    }

    /**
     * Precedes the fence. Without the marks, a mirror reports differences instead of copying them.
     */
    void markDrill(List<MirroredTopic> topics, boolean isDrill) {
        List<UUID> marks =
                topics.stream()
                        .filter(topic -> isDrill(log, topic) != isDrill)
                        .map(PromotedTopics::drillMarkOf)
                        .toList();
        try {
            if (!marks.isEmpty()) {
                log.writeMarks(marks, isDrill ? Long.valueOf(0) : null);
            }
        } catch (CopyException e) {
            notes.add("Cannot record whether this is a drill. " + e.getMessage());
        }
    }

    static boolean isDrill(StatusLog log, MirroredTopic topic) {
        return log.mark(drillMarkOf(topic)) != null;
    }

    private static UUID drillMarkOf(MirroredTopic topic) {
        return UUID.nameUUIDFromBytes(
                (topic.sourceClusterId() + "/drill " + topic.image().id())
                        .getBytes(StandardCharsets.UTF_8));
    }

    /** Those of the source's topics that the target lacks can be copied again. */
    void forget(Layout source, Collection<String> names) {
        List<UUID> marks =
                names.stream()
                        .filter(name ->
                                router.image().topic(name) == null && contains(source, name))
                        .flatMap(name -> Stream.ofNullable(source.topics().get(name)))
                        .map(topic -> markOf(source, topic))
                        .toList();
        if (!marks.isEmpty()) {
            log.writeMarks(marks, null);
        }
    }

    /** Whether that topic of the source was promoted, and its copy has been deleted since. */
    boolean contains(Layout source, String name) {
        MetadataImage image = router.image();
        TopicImage existing = image.topic(name);
        MirroredTopic copy =
                existing == null
                        ? null
                        : MirroredTopic.of(new Router.Metadata(image, Map.of()), existing);
        if (copy != null && copy.isPromoted()) {
            seen.add(markOf(copy));
        }
        PublicCluster.Topic original = source.topics().get(name);
        if (copy != null || original == null) {
            return false;
        }
        if (checkedIndex != image.appliedIndex()) {
            log.read();
            checkedIndex = image.appliedIndex();
        }
        UUID mark = markOf(source, original);
        return seen.contains(mark) || log.mark(mark) != null;
    }

    private static UUID markOf(MirroredTopic copy) {
        return markOf(copy.sourceClusterId(), copy.name(), copy.sourceTopicId());
    }

    private static UUID markOf(Layout source, PublicCluster.Topic topic) {
        return markOf(source.clusterId(), topic.name(), MirroredTopic.idOf(topic));
    }

    private static UUID markOf(String clusterId, String name, String topicId) {
        return UUID.nameUUIDFromBytes(
                "%s/promoted %s %s"
                        .formatted(clusterId, name, topicId)
                        .getBytes(StandardCharsets.UTF_8));
    }
}
