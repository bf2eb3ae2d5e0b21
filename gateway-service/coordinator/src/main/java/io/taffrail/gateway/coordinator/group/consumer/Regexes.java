package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.RegexResolved;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.RegexResolved.Resolution;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the regular expressions of a coordinator partition's groups to topics. An expression is
 * resolved when a member subscribes to it, and again at the group's next heartbeat after topics or
 * permissions have changed.
 */
final class Regexes {

    // Incremented on each such change. It is not in the log, so all expressions are resolved again
    // after a load.
    private long topicSet;
    private boolean isAnyUsed;

    /** Starts tracking changes to the set of topics. */
    void used() {
        isAnyUsed = true;
    }

    void onMetadata(MetadataImage before, MetadataImage now) {
        if (isAnyUsed
                && !(haveSameNames(before, now)
                        && haveSamePermissions(before.access(), now.access()))) {
            topicSet++;
        }
    }

    private static boolean haveSamePermissions(AccessImage before, AccessImage now) {
        return before == now
                || (before.acls().equals(now.acls()) && before.accounts().equals(now.accounts()));
    }

    private static boolean haveSameNames(MetadataImage before, MetadataImage now) {
        if (before.topics().size() != now.topics().size()) {
            return false;
        }
        Iterator<TopicImage> others = now.topics().iterator();
        for (TopicImage topic : before.topics()) {
            TopicImage other = others.next();
            if (topic != other && !topic.name().equals(other.name())) {
                return false;
            }
        }
        return true;
    }

    /**
     * @param isVisible whether the requesting client may describe a topic
     */
    static Resolution resolve(String regex, Predicate<String> isVisible, Turn<GroupEntry> turn)
            throws UnusableRegex {
        List<String> names =
                turn.image().topics().stream()
                        .filter(topic -> Companion.of(topic) == null)
                        .map(TopicImage::name)
                        .filter(isVisible)
                        .toList();
        return new Resolution(
                TopicRegex.parse(regex).matching(names), turn.image().appliedIndex(), turn.nowMs());
    }

    /** Writes the resolutions that have changed, and returns whether there were any. */
    boolean refresh(ConsumerGroup group, Predicate<String> isVisible, Turn<GroupEntry> turn) {
        if (!group.takeTopicSetChange(topicSet)) {
            return false;
        }
        boolean hasChanged = false;
        for (String regex : new ArrayList<>(group.groupSubscriptions().regexes())) {
            Resolution now = refreshed(regex, isVisible, turn);
            if (now != null && !now.topics().equals(group.groupSubscriptions().topicsOf(regex))) {
                turn.write(new RegexResolved(group.id(), regex, now));
                hasChanged = true;
            }
        }
        return hasChanged;
    }

    /** Null keeps the current resolution: the expression was valid when its member subscribed. */
    private static @Nullable Resolution refreshed(
            String regex, Predicate<String> isVisible, Turn<GroupEntry> turn) {
        try {
            return resolve(regex, isVisible, turn);
        } catch (UnusableRegex e) {
            return null;
        }
    }

    /** Deletes the resolution of an expression that no member uses any more. */
    static void dropIfUnused(ConsumerGroup group, @Nullable String regex, Turn<GroupEntry> turn) {
        if (regex == null || group.groupSubscriptions().regexes().contains(regex)) {
            return;
        }
        if (group.groupSubscriptions().resolution(regex) != null) {
            turn.write(new RegexResolved(group.id(), regex, null));
        }
    }
}
