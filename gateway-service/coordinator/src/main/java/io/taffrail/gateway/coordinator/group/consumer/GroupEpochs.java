package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.assign.AssignmentInput;
import io.taffrail.gateway.coordinator.group.assign.Assignor;
import io.taffrail.gateway.coordinator.group.assign.AssignorMember;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.GroupEpoch;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.MemberTarget;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.TargetEpoch;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.GroupRebalances.Cause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Bumps a group's epoch when its subscriptions or topics have changed, and computes the target
 * assignment for that epoch. The target is computed once per epoch, and only on a member's request,
 * so members that leave together cost one assignment.
 */
final class GroupEpochs {

    private final Supplier<GroupSettings> settings;
    private final Regexes regexes;

    GroupEpochs(Supplier<GroupSettings> settings, Regexes regexes) {
        this.settings = settings;
        this.regexes = regexes;
    }

    /**
     * Resolves the group's regular expressions again if topics were created or deleted.
     *
     * @param isVisible whether the requesting client may describe a topic
     * @return whether any expression now matches different topics
     */
    boolean refreshRegexes(
            ConsumerGroup group, Predicate<String> isVisible, Turn<GroupEntry> turn) {
        return regexes.refresh(group, isVisible, turn);
    }

    /** For a member that has no regular expression. */
    void advance(ConsumerGroup group, boolean hasChanged, Turn<GroupEntry> turn) {
        advance(group, hasChanged, false, turn);
    }

    /**
     * @param hasChanged whether a member has changed its subscription
     * @param hasNewTopics whether a regular expression matches different topics than before
     */
    void advance(
            ConsumerGroup group, boolean hasChanged, boolean hasNewTopics, Turn<GroupEntry> turn) {
        boolean isFirst = group.epoch() == ConsumerGroup.EPOCH_BEFORE_FIRST;
        boolean isNewImage = group.takeImageChange(turn.image());
        boolean mustBump = hasNewTopics || hasChanged || isFirst;
        if (mustBump || isNewImage) {
            long hash = group.topicsHashOf(turn.image());
            if (mustBump || hash != group.topicsHash()) {
                Cause cause = hasChanged ? Cause.JOINED : Cause.OTHER;
                group.recentRebalances().add(turn.now(), cause, "", 0);
                bumpEpoch(group, hash, turn);
            }
        }
        if (group.epoch() > group.targetEpoch()) {
            assign(group, turn);
        }
    }

    /** Bumps the epoch after a member was removed. */
    static void bumpEpoch(ConsumerGroup group, Turn<GroupEntry> turn) {
        bumpEpoch(group, group.topicsHashOf(turn.image()), turn);
        if (!group.hasMembers()) {
            // The retention period of the group's offsets starts now.
            turn.write(
                    new TargetEpoch(
                            group.id(), new TargetEpoch.Value(group.targetEpoch(), turn.nowMs())));
        }
    }

    private static void bumpEpoch(ConsumerGroup group, long topicsHash, Turn<GroupEntry> turn) {
        turn.write(new GroupEpoch(group.id(), new GroupEpoch.Value(group.epoch() + 1, topicsHash)));
    }

    private void assign(ConsumerGroup group, Turn<GroupEntry> turn) {
        Assignor assignor = group.assignor(settings.get().assignors());
        Map<String, PartitionSet> targets = assignor.assign(input(group, turn.image()));
        for (ConsumerMember member : group.members()) {
            PartitionSet target = targets.getOrDefault(member.id(), PartitionSet.EMPTY);
            if (!target.equals(group.target(member.id()))) {
                turn.write(new MemberTarget(group.id(), member.id(), target));
            }
        }
        turn.write(new TargetEpoch(group.id(), new TargetEpoch.Value(group.epoch(), turn.nowMs())));
    }

    private record SubscriptionKey(List<String> names, String regex) {}

    private static AssignmentInput input(ConsumerGroup group, MetadataImage image) {
        Map<UUID, Integer> counts = new HashMap<>();
        Map<SubscriptionKey, Set<UUID>> known = new HashMap<>();
        List<AssignorMember> members = new ArrayList<>(group.size());
        for (ConsumerMember member : group.members()) {
            MemberSubscription subscription = member.subscription();
            String regex = subscription.regex();
            var key = new SubscriptionKey(subscription.topicNames(), regex == null ? "" : regex);
            Set<UUID> topics =
                    known.computeIfAbsent(
                            key, w -> topics(group.groupSubscriptions(), w, image, counts));
            members.add(
                    new AssignorMember(
                            member.id(),
                            subscription.instanceId(),
                            topics,
                            group.target(member.id())));
        }
        return new AssignmentInput(members, counts);
    }

    private static Set<UUID> topics(
            GroupSubscriptions groupSubscriptions,
            SubscriptionKey key,
            MetadataImage image,
            Map<UUID, Integer> counts) {
        Set<String> names = new HashSet<>(key.names());
        names.addAll(groupSubscriptions.topicsOf(key.regex()));
        Set<UUID> topics = new HashSet<>();
        for (String name : names) {
            TopicImage topic = image.topic(name);
            if (topic != null) {
                topics.add(topic.id());
                counts.put(topic.id(), topic.partitions().size());
            }
        }
        return topics;
    }
}
