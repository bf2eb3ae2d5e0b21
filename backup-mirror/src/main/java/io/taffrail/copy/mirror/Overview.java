package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.mirror.MirrorCoverage;
import io.taffrail.kernel.mirror.MirrorStatus;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of the topics that are or were mirrored, and of everything that is copied with them.
 *
 * @param kinds for those of the topics that are not promoted
 * @param problems sentences about the state that is not in topics
 */
public record Overview(List<TopicStatus> topics, List<KindStatus> kinds, List<String> problems) {

    /**
     * How complete the copy of one kind of state is.
     *
     * @param state {@code problem}, {@code behind}, {@code unknown}, {@code not_copied} or {@code
     *     current}
     */
    public record KindStatus(
            String id,
            String name,
            String state,
            @Nullable Long copiedUpToMs,
            List<String> problems,
            boolean needsAttention) {

        static KindStatus of(MirrorCoverage.Row row) {
            return new KindStatus(
                    row.kind().id(),
                    row.kind().text(),
                    row.state().id(),
                    row.copiedUpToMs() < 0 ? null : row.copiedUpToMs(),
                    row.problems(),
                    row.needsAttention());
        }
    }

    /** It does not need the source. */
    public static Overview read(Connections target, MirrorOptions options, Run run) {
        var router = new Router(target, run);
        List<MirroredTopic> topics =
                MirroredTopic.allIn(router.metadata()).stream()
                        .filter(topic -> options.selects(topic.name()))
                        .toList();
        var log = new StatusLog(router, run);
        Map<UUID, MirrorStatus> reported = log.read();
        long nowMs = run.nowMs();
        List<MirrorCoverage.Row> rows =
                MirrorCoverage.of(
                                topics.stream()
                                        .filter(topic -> !topic.isPromoted())
                                        .map(MirroredTopic::image)
                                        .toList(),
                                reported::get,
                                log.reports().values(),
                                nowMs)
                        .rows();
        return new Overview(
                topics.stream()
                        .map(topic ->
                                TopicStatus.of(
                                        topic, reported.get(topic.image().id()), Map.of(), nowMs))
                        .toList(),
                rows.stream().map(KindStatus::of).toList(),
                rows.stream()
                        .filter(row -> row.hasOwnCause() && !row.kind().isInTopics())
                        .flatMap(row -> problemsOf(row).stream())
                        .toList());
    }

    private static List<String> problemsOf(MirrorCoverage.Row row) {
        return row.problems().isEmpty()
                ? List.of(
                        "The copy of %s is more than a minute behind.".formatted(row.kind().text()))
                : row.problems();
    }

    /** Whether the cluster has, or is about to have, an alert about the mirror. */
    public boolean needsAttention() {
        return topics.stream().anyMatch(TopicStatus::needsAttention)
                || kinds.stream().anyMatch(KindStatus::needsAttention);
    }
}
