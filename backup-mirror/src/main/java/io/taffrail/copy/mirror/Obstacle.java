package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A reason not to promote.
 *
 * @param text a sentence
 * @param topic that of a copy which has stopped or stalled; otherwise empty
 */
record Obstacle(Kind kind, String text, String topic) {

    private static final int SHOWN_MAX = 10;

    enum Kind {
        /** The copy of a partition cannot continue. */
        STOPPED,
        /** It could continue, but has not within the timeout. */
        STALLED,
        /** A topic, a group or other state cannot be copied. */
        INCOMPLETE,
        /** Clients still change the source. */
        IN_USE
    }

    static List<Obstacle> of(Kind kind, Collection<String> sentences) {
        return sentences.stream().map(text -> new Obstacle(kind, text, "")).toList();
    }

    static Obstacle of(Kind kind, PartitionRef partition, Problem problem) {
        return new Obstacle(kind, TopicStatus.describe(partition, problem), partition.topic());
    }

    /** Completes "Nothing was promoted, because". */
    static String describe(List<Obstacle> obstacles) {
        List<String> sections = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            List<Obstacle> some =
                    obstacles.stream().filter(each -> each.kind == kind).distinct().toList();
            if (!some.isEmpty()) {
                sections.add(
                        cause(kind, some)
                                + some.stream()
                                        .limit(SHOWN_MAX)
                                        .map(each -> "\n  " + each.text)
                                        .collect(Collectors.joining())
                                + (some.size() > SHOWN_MAX
                                        ? "\n  and " + (some.size() - SHOWN_MAX) + " more"
                                        : ""));
            }
        }
        return String.join("\nAlso, ", sections);
    }

    private static String cause(Kind kind, List<Obstacle> obstacles) {
        String topics =
                obstacles.stream()
                        .map(each -> Companion.ownerOf(each.topic))
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(","));
        return switch (kind) {
            case STOPPED, STALLED ->
                    "these copies are not complete. Leave them out with `--exclude %s`, or promote them as they are with `--force --topics %s`%s."
                            .formatted(
                                    topics,
                                    topics,
                                    kind == Kind.STALLED ? " and without the source" : "");
            case INCOMPLETE ->
                    "the target would be incomplete. Resolve this, or accept it with --force.";
            case IN_USE -> "the source is still in use. Stop its clients and retry.";
        };
    }
}
