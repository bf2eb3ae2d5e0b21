package io.taffrail.copy.mirror;

import io.taffrail.copy.Names;
import io.taffrail.kernel.metadata.StateTopics;
import java.util.Collection;
import java.util.List;

/**
 * What a mirror copies. In a pattern, {@code *} stands for any characters.
 *
 * @param topics empty for all
 * @param groups empty for all
 * @param withAcls whether ACLs and quotas are copied
 */
public record MirrorOptions(
        List<String> topics, List<String> excluded, List<String> groups, boolean withAcls) {

    public static final MirrorOptions ALL =
            new MirrorOptions(List.of(), List.of(), List.of(), true);

    /** Records refer to schemas, so their topic is copied with any others. */
    boolean copies(String topic) {
        return selects(topic)
                || (topic.equals(StateTopics.SCHEMAS) && !Names.matches(excluded, topic));
    }

    boolean selects(String topic) {
        return (topics.isEmpty() || Names.matches(topics, topic))
                && !Names.matches(excluded, topic);
    }

    boolean selectsGroup(String group) {
        return groups.isEmpty() || Names.matches(groups, group);
    }

    /** The patterns that match none of the topics, and may be misspelled. */
    List<String> unmatched(Collection<String> names) {
        return topics.stream()
                .filter(pattern ->
                        names.stream().noneMatch(name -> Names.matches(List.of(pattern), name)))
                .toList();
    }
}
