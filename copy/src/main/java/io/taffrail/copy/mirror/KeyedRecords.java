package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds records of the source that no copy will reach. An idempotency key does not name its topics,
 * so any such record holds back all keys. The caller refreshes the metadata.
 */
final class KeyedRecords {

    private KeyedRecords() {}

    /** The mirrored and promoted topics to which new keys of the source can refer. */
    static List<MirroredTopic> topics(Clusters clusters) {
        Layout source = clusters.source().layout();
        return MirroredTopic.allIn(new Router.Metadata(clusters.router().image(), Map.of()))
                .stream()
                .filter(topic ->
                        topic.isFrom(source)
                                && topic.in(source) != null
                                && !topic.name().equals(StateTopics.SCHEMAS))
                .toList();
    }

    /**
     * Why the keys that were read before this call must not be copied; null if waiting for the
     * copies of the topics is enough.
     *
     * @param views what this process knows, and may not have reported yet
     */
    static @Nullable String obstacle(
            Clusters clusters, Map<UUID, MirrorStatus> statuses, List<PartitionCopies.View> views) {
        for (MirroredTopic topic : topics(clusters)) {
            MirrorStatus status = statuses.get(topic.image().id());
            if (hasDiverged(topic, status, views)) {
                return problem("the copy of topic %s has stopped".formatted(topic.name()))
                        + (topic.isPromoted()
                                ? ""
                                : " Delete that topic in the target to copy it again.");
            }
            if (topic.isPromoted() && hasLaterRecords(clusters, topic, status)) {
                return problem(
                        "topic %s is promoted, and may lack records of the source"
                                .formatted(topic.name()));
            }
        }
        return null;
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

    private static boolean hasDiverged(
            MirroredTopic topic, @Nullable MirrorStatus status, List<PartitionCopies.View> views) {
        return Stream.concat(
                        Stream.ofNullable(status)
                                .flatMap(each -> each.partitions().stream())
                                .flatMap(each -> Stream.ofNullable(each.problem())),
                        views.stream()
                                .filter(each -> each.target().topicId().equals(topic.image().id()))
                                .flatMap(each -> Stream.ofNullable(each.problem())))
                .anyMatch(problem -> problem.kind() == Problem.Kind.DIVERGENCE);
    }

    private static boolean hasLaterRecords(
            Clusters clusters, MirroredTopic topic, @Nullable MirrorStatus status) {
        PublicCluster.Topic original = topic.in(clusters.source().layout());
        if (original == null) {
            return false;
        }
        List<PartitionRef> partitions =
                IntStream.range(0, original.partitions()).mapToObj(original::partition).toList();
        return clusters.source().offsets(partitions, Logs.LATEST).entrySet().stream()
                .anyMatch(end ->
                        end.getValue()
                                > Math.max(
                                        0,
                                        PartitionCopies.statusOf(end.getKey(), status)
                                                .copiedEndOffset()));
    }
}
