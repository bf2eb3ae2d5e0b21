package io.taffrail.copy.mirror;

import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.InboundChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides how the inbound endpoints of the target must change to match the source's. A copy keeps
 * its URL, and accepts nothing until its topic is promoted. Pure.
 */
final class InboundPlan {

    final List<MetadataEvent> events = new ArrayList<>();
    final List<String> problems = new ArrayList<>();

    /** The {@link Marks} of the copies afterwards, and of those that are removed. */
    final List<String> copied = new ArrayList<>();

    final List<String> removed = new ArrayList<>();

    /**
     * @param topics those that this mirror copies
     * @param onlyRemoves whether nothing is copied, and copies with outdated secrets are deleted
     */
    InboundPlan(
            MetadataImage source,
            MetadataImage target,
            Predicate<String> topics,
            Ownership ownership,
            Trust trust,
            Predicate<String> isCopy,
            boolean onlyRemoves) {
        Map<InboundEndpoint.Id, InboundEndpoint> originals = source.access().inbound();
        Set<InboundEndpoint.Id> all = new TreeSet<>(originals.keySet());
        all.addAll(target.access().inbound().keySet());
        all.removeIf(id -> !topics.test(id.topic()));
        for (InboundEndpoint.Id id : all) {
            InboundEndpoint own = target.access().inbound().get(id);
            // The promotion pauses the original, so that the copy can take over.
            InboundEndpoint wanted =
                    originals.get(id) instanceof InboundEndpoint original
                            ? original.withStandbyPause(false, original.revision())
                            : null;
            boolean isForeign = own != null && !own.equals(wanted) && !isCopy.test(markOf(own));
            boolean isRetired = ownership.isRetired(id.topic(), source);
            // An endpoint of any other topic would accept events at once.
            if (onlyRemoves || !(isRetired || ownership.mirrored().contains(id.topic()))) {
                wanted =
                        own != null
                                        && wanted != null
                                        && own.urlId().equals(wanted.urlId())
                                        && own.secrets().equals(wanted.secrets())
                                ? own
                                : null;
            }
            if (!ownership.isWithSource(id.topic())) {
                if (isRetired && !isForeign && !Objects.equals(own, wanted)) {
                    problems.add(ownership.difference(id.toString(), "--exclude " + id.topic()));
                }
                continue;
            }
            String why =
                    wanted == null
                            ? null
                            : isForeign
                                    ? "the target has another of that name. Delete that"
                                    : trust.objection(wanted.creator().caller().principal());
            if (why != null) {
                problems.add(
                        "The %s is not copied, because %s, or add --without-users."
                                .formatted(id, why));
                wanted = null;
            }
            if (!isForeign) {
                follow(id, own, wanted);
            }
        }
    }

    private void follow(
            InboundEndpoint.Id id,
            @Nullable InboundEndpoint own,
            @Nullable InboundEndpoint wanted) {
        if (wanted != null) {
            copied.add(markOf(wanted));
        }
        if (own != null && (wanted == null || !own.urlId().equals(wanted.urlId()))) {
            removed.add(markOf(own));
        }
        if (!Objects.equals(own, wanted)) {
            events.add(new InboundChanged(id, wanted));
        }
    }

    private static String markOf(InboundEndpoint endpoint) {
        return "inbound " + endpoint.urlId();
    }
}
