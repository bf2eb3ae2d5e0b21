package io.taffrail.copy.mirror;

import io.taffrail.copy.CopiedHolds;
import io.taffrail.copy.CopiedHolds.Hold;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.QueueDefaults;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.WebhookChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicQueues;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides how the settings of the target's queues and its webhooks must change. A group whose
 * settings have {@link MirrorConfigs#SOURCE} is a copy, which delivers no jobs until the promotion.
 * Pure.
 */
final class QueuePlan {

    /** Applied before the progress is copied. */
    final List<MetadataEvent> settings = new ArrayList<>();

    final List<String> problems = new ArrayList<>();
    final List<String> notes = new ArrayList<>();

    /** The groups of the target's own webhooks, which stay as they are. */
    final Set<String> foreign = new HashSet<>();

    private final List<WebhookChanged> webhooks = new ArrayList<>();
    private final MetadataImage target;
    private final String sourceClusterId;

    /**
     * @param wanted the source's settings, by group
     */
    QueuePlan(
            MetadataImage target, String sourceClusterId, Map<String, Map<String, String>> wanted) {
        this.target = target;
        this.sourceClusterId = sourceClusterId;
        target.access().webhooks().keySet().stream()
                .map(Webhook.Id::group)
                .filter(group -> !isCopy(group))
                .forEach(foreign::add);
        wanted.forEach((group, values) -> {
            Map<String, String> marked = new TreeMap<>(values);
            marked.put(MirrorConfigs.SOURCE, sourceClusterId);
            if (!foreign.contains(group)) {
                settings.addAll(changes(group, marked));
            }
        });
    }

    boolean isCopy(String group) {
        return sourceClusterId.equals(
                target.configs(ConfigResource.group(group)).get(MirrorConfigs.SOURCE));
    }

    /** The events after which the group has exactly these settings. */
    List<MetadataEvent> changes(String group, Map<String, String> wanted) {
        ConfigResource resource = ConfigResource.group(group);
        Map<String, String> own = target.configs(resource);
        return Stream.concat(own.keySet().stream(), wanted.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(own.get(name), wanted.get(name)))
                .<MetadataEvent>map(name -> new ConfigChanged(resource, name, wanted.get(name)))
                .toList();
    }

    /**
     * @param isSelected whether this mirror copies the webhook
     * @param objections why a webhook's secrets must not be copied, or null
     */
    void planWebhooks(
            Map<Webhook.Id, Webhook> source,
            Predicate<Webhook.Id> isSelected,
            Function<Webhook, @Nullable String> objections) {
        Map<Webhook.Id, Webhook> own = target.access().webhooks();
        Set<Webhook.Id> all = new TreeSet<>(source.keySet());
        all.addAll(own.keySet());
        all.removeIf(isSelected.negate());
        for (Webhook.Id id : all) {
            Webhook original = source.get(id);
            boolean isForeign = foreign.contains(id.group());
            String why =
                    original == null
                            ? null
                            : isForeign
                                    ? "the target has another of that name. Delete that"
                                    : objections.apply(original);
            if (why != null) {
                problems.add(
                        "The %s is not copied, because %s, or add --exclude-groups %s."
                                .formatted(id, why, id.group()));
            }
            Webhook wanted = why == null ? original : null;
            if (!isForeign && !Objects.equals(wanted, own.get(id))) {
                webhooks.add(new WebhookChanged(id, wanted));
            }
        }
    }

    /**
     * Removes the copies of webhooks that the source has deleted, even if no webhooks are copied.
     *
     * @param source null if the source's webhooks cannot be read
     * @param isUpdated whether {@link #planWebhooks} applies to the webhook
     */
    void planRemovals(
            @Nullable Map<Webhook.Id, Webhook> source,
            Predicate<Webhook.Id> isSelected,
            Predicate<Webhook.Id> isUpdated) {
        for (Webhook own : target.access().webhooks().values()) {
            Webhook.Id id = own.id();
            if (!isCopy(id.group()) || !isSelected.test(id) || isUpdated.test(id)) {
                continue;
            }
            Webhook original = source == null ? null : source.get(id);
            if (source == null) {
                problems.add(
                        "The copy of %s starts with the promotion, even if the source has deleted it. Make the mirror's user a super user of the source, or delete the copy."
                                .formatted(id));
            } else if (original == null) {
                webhooks.add(new WebhookChanged(id, null));
            } else if (!original.url().equals(own.url())
                    || (own.hasTargets() && !original.secrets().equals(own.secrets()))) {
                // The source may have deleted the webhook, and reused its name.
                webhooks.add(new WebhookChanged(id, null));
                notes.add(
                        "The copy of %s is deleted, because its %s changed in the source."
                                .formatted(id, own.hasTargets() ? "targets have" : "URL has"));
            }
        }
    }

    /**
     * Follows the settings of the queues that have no progress yet, which decide where they start.
     *
     * @param isWithSource false once the target may have workers of its own
     */
    void planUnstarted(MetadataImage source, boolean isWithSource, Predicate<String> isUnstarted) {
        Set<String> groups = new TreeSet<>(source.configuredNames(ConfigResource.Type.GROUP));
        groups.addAll(target.configuredNames(ConfigResource.Type.GROUP));
        groups.removeIf(isUnstarted.negate().or(Webhook.Id::isGroup));
        for (String group : groups) {
            Map<String, String> wanted = new TreeMap<>(source.configs(ConfigResource.group(group)));
            Map<String, String> own = new TreeMap<>(target.configs(ConfigResource.group(group)));
            boolean isQueue =
                    wanted.keySet().stream()
                            .anyMatch(name ->
                                    name.startsWith("share.")
                                            || name.equals(ShareConfigs.DEAD_LETTER_TOPIC));
            boolean isFollowed = isWithSource && (isCopy(group) || own.isEmpty());
            wanted.put(MirrorConfigs.SOURCE, sourceClusterId);
            own.put(MirrorConfigs.SOURCE, sourceClusterId);
            if (isFollowed) {
                settings.addAll(changes(group, isQueue ? wanted : Map.of()));
            } else if (isQueue && !own.equals(wanted)) {
                problems.add(
                        "Queue %s has other settings in the target, which owns them. Make them equal to the source's, or add --exclude-groups %s."
                                .formatted(group, group));
            }
        }
    }

    /**
     * After a promotion, the default retention must wait for sinks whose workers are still down,
     * and for the letters in a queue's former dead-letter topics.
     *
     * @param isMirrored the holds on other topics belong to the target
     */
    void planHolds(
            MetadataImage source, Predicate<String> isSelectedGroup, Predicate<String> isMirrored) {
        // A copy gets its settings whole.
        List<Hold> holds =
                CopiedHolds.of(source).stream()
                        .filter(hold -> isSelectedGroup.test(hold.group()) && !isCopy(hold.group()))
                        .toList();
        settings.addAll(CopiedHolds.additions(target, holds, isMirrored));
        for (String group : target.configuredNames(ConfigResource.Type.GROUP)) {
            ConfigResource former = QueueDefaults.formerTopics(group);
            if (isCopy(group) && TopicQueues.areRecorded(target)) {
                source.configs(former)
                        .forEach((topic, value) -> {
                            if (isMirrored.test(topic)
                                    && !target.configs(former).containsKey(topic)) {
                                settings.add(new ConfigChanged(former, topic, value));
                            }
                        });
            }
        }
    }

    /** A rejected job is kept, and can be redriven, only where its dead letter is. */
    void noteLetters(MetadataImage source, Set<String> groups, Predicate<String> isSelectedTopic) {
        groups.stream()
                .flatMap(group -> QueueDefaults.redrivenTopics(source, group).stream())
                .map(TopicImage::name)
                .filter(isSelectedTopic.negate())
                .distinct()
                .sorted()
                .forEach(topic ->
                        notes.add(
                                "Topic %s is not mirrored, so the target neither keeps nor redrives the jobs that have dead letters there. Select that topic too, or redrive them before a promotion."
                                        .formatted(topic)));
    }

    /** The copies that differ from their original, and optionally the originals without a copy. */
    Set<Webhook.Id> differing(Map<Webhook.Id, Webhook> source, boolean withMissing) {
        Map<Webhook.Id, Webhook> own = target.access().webhooks();
        Set<Webhook.Id> ids = new TreeSet<>(own.keySet());
        if (withMissing) {
            ids.addAll(source.keySet());
        }
        ids.removeIf(
                id -> foreign.contains(id.group()) || Objects.equals(own.get(id), source.get(id)));
        return ids;
    }

    /** Leaves a queue that is no longer copied to the target's workers. A webhook keeps waiting. */
    void planRelease(String group) {
        if (isCopy(group)
                && target.access().webhooks().keySet().stream()
                        .noneMatch(id -> id.group().equals(group))) {
            settings.add(
                    new ConfigChanged(ConfigResource.group(group), MirrorConfigs.SOURCE, null));
        }
    }

    /**
     * Applied after the progress is copied, because a webhook without it could skip records.
     *
     * @param failed the groups whose progress is not copied
     */
    List<MetadataEvent> webhooks(Set<String> failed) {
        return webhooks.stream()
                .filter(each ->
                        each.webhook() == null
                                || target.access().webhooks().containsKey(each.id())
                                || !failed.contains(each.id().group()))
                .map(MetadataEvent.class::cast)
                .toList();
    }
}
