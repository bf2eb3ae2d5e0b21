package io.taffrail.copy.mirror;

import io.taffrail.copy.Names;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.metadata.Companion;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The topics to which a promotion applies. Pure.
 *
 * @param selected including those that an earlier command has promoted
 * @param topics those that are still mirrored
 * @param isPartial whether the operator has named some topics, and others stay mirrored
 */
record PromotionPlan(List<MirroredTopic> selected, List<MirroredTopic> topics, boolean isPartial) {

    /**
     * @param source null for the topics of any source
     */
    static PromotionPlan of(
            Router.Metadata target, MirrorOptions options, @Nullable Layout source) {
        List<MirroredTopic> all = MirroredTopic.allIn(target);
        List<MirroredTopic> selected = select(target, options, source);
        requireCompanionsWithOwners(all, options);
        return new PromotionPlan(
                selected,
                selected.stream().filter(topic -> !topic.isPromoted()).toList(),
                !options.topics().isEmpty()
                        && !namesOf(all, false).stream().allMatch(options::copies));
    }

    /** Fails if there is none, or if a pattern matches none. */
    static List<MirroredTopic> select(
            Router.Metadata target, MirrorOptions options, @Nullable Layout source) {
        List<MirroredTopic> topics =
                MirroredTopic.allIn(target).stream()
                        .filter(topic ->
                                (source == null || topic.isFrom(source))
                                        && options.selects(topic.name()))
                        .toList();
        List<String> unmatched =
                options.unmatched(topics.stream().map(MirroredTopic::name).toList());
        if (topics.isEmpty() || !unmatched.isEmpty()) {
            throw new CopyException(
                    "The target has no topic%s that is mirrored from %s. List them with `taffrail mirror status`.",
                    unmatched.isEmpty() ? "" : " " + Names.listed(unmatched),
                    source == null ? "any cluster" : "cluster " + source.clusterId());
        }
        return topics;
    }

    Set<String> names() {
        return namesOf(selected, false);
    }

    /** Begins each error. An operator must not take promoted topics for mirrored ones. */
    String outcome() {
        Set<String> earlier = namesOf(selected, true);
        return earlier.isEmpty()
                ? "Nothing was promoted"
                : "An earlier command promoted %s. Nothing more was promoted"
                        .formatted(Names.listed(earlier));
    }

    /**
     * A promoted companion would hide that of the source while the topic is still mirrored, and a
     * mirrored one would reject the writes that a promoted topic needs.
     */
    private static void requireCompanionsWithOwners(
            List<MirroredTopic> all, MirrorOptions options) {
        Set<String> mirrored = namesOf(all, false);
        for (MirroredTopic companion : all) {
            String topic = Companion.ownerOf(companion.name());
            if (Companion.of(companion.image()) != null
                    && mirrored.containsAll(List.of(topic, companion.name()))
                    && options.selects(topic) != options.selects(companion.name())) {
                throw new CopyException(
                        "Nothing was promoted, because %s can be promoted only together with its topic. Select or exclude %s instead.",
                        companion.name(), topic);
            }
        }
    }

    private static Set<String> namesOf(List<MirroredTopic> topics, boolean arePromoted) {
        return topics.stream()
                .filter(topic -> topic.isPromoted() == arePromoted)
                .map(MirroredTopic::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
