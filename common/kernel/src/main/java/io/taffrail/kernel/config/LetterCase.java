package io.taffrail.kernel.config;

import io.taffrail.kernel.metadata.CanaryTopic;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** While a broker's file system ignores letter case, topic names must differ in more than that. */
public final class LetterCase {

    /** The setting that such a broker declares in its registration. */
    public static final String IGNORED = "ignores.letter.case";

    private LetterCase() {}

    /** Why no topic of that name can be created, or empty. */
    public static Optional<String> collision(MetadataImage image, String name) {
        List<Integer> brokers =
                image.nodes().stream()
                        .map(NodeImage::id)
                        .filter(id ->
                                image.configs(ClusterSettings.declaredBy(id)).containsKey(IGNORED))
                        .sorted()
                        .toList();
        if (brokers.isEmpty()
                || image.featureLevel(RulesLevels.FEATURE) < RulesLevels.LETTER_CASE) {
            return Optional.empty();
        }
        // Internal topics are created at their first use.
        Stream<String> reserved =
                Stream.concat(StateTopics.names().stream(), Stream.of(CanaryTopic.NAME));
        return Stream.concat(image.topics().stream().map(TopicImage::name), reserved)
                .filter(other -> other.equalsIgnoreCase(name) && !other.equals(name))
                .findFirst()
                .map(other ->
                        "topic name '%s' collides with topic '%s': the file system of broker %d ignores letter case, so choose another name"
                                .formatted(name, other, brokers.getFirst()));
    }
}
