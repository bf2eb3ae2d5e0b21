package io.taffrail.gateway.coordinator.group.offsets;

import io.taffrail.gateway.clusterclient.LocalPositions.Expired;
import io.taffrail.gateway.clusterclient.LossCheckPosition;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.CommittedOffset;
import io.taffrail.gateway.coordinator.group.Group;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupMembership;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.Groups;
import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Deletes unused offsets: those of deleted topics, and those of groups that have been empty for
 * {@code offsets.retention.minutes} (KIP-211). A group with members keeps the offsets of its
 * subscribed topics, however old. So does a group that the topic names in {@code retention.groups}.
 */
public final class OffsetExpiry {

    private static final OffsetTimer CHECK = new OffsetTimer();
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final Groups groups;
    private final Supplier<GroupSettings> settings;
    private final Consumer<Expired> onExpired;

    public OffsetExpiry(
            Groups groups, Supplier<GroupSettings> settings, Consumer<Expired> onExpired) {
        this.groups = groups;
        this.settings = settings;
        this.onExpired = onExpired;
    }

    public void onLoaded(Turn<GroupEntry> turn) {
        groups.all().forEach(group -> removeOfEarlierTopics(group, _ -> true, turn));
        turn.schedule(CHECK, settings.get().offsetsCheckIntervalMs());
    }

    public void expire(Turn<GroupEntry> turn) {
        for (Group group : groups.all()) {
            expire(group, turn);
        }
        turn.schedule(CHECK, settings.get().offsetsCheckIntervalMs());
    }

    private void expire(Group group, Turn<GroupEntry> turn) {
        GroupMembership membership = group.membership();
        if (membership != null && membership.hasUnknownSubscription()) {
            return;
        }
        for (TopicPartition partition : expiredPartitions(group, membership, turn.nowMs())) {
            if (!RetentionHold.names(turn.image(), partition.topic(), group.id())) {
                report(group, partition, turn);
                turn.write(new OffsetCommitted(group.id(), partition, null));
            }
        }
        if (membership != null
                && !membership.hasMembers()
                && group.offsets().isEmpty()
                && isExpired(membership.emptySinceMs(), turn.nowMs())) {
            membership.erase(turn);
        }
    }

    /** The offsets of a group with members expire only in topics that it has left. */
    private void report(Group group, TopicPartition partition, Turn<GroupEntry> turn) {
        CommittedOffset offset = group.offsets().get(partition.topic(), partition.partition());
        TopicImage topic = turn.image().topic(partition.topic());
        if (offset != null
                && topic != null
                && expiresMs(group, offset) != LossCheckPosition.NEVER) {
            onExpired.accept(
                    new Expired(
                            group.id(),
                            topic.id(),
                            partition.partition(),
                            offset.offset(),
                            turn.nowMs()));
        }
    }

    /** When the offset of a group without members expires, unless its topic names the group. */
    long expiresMs(Group group, CommittedOffset offset) {
        GroupMembership membership = group.membership();
        if (membership != null && membership.hasMembers()) {
            return LossCheckPosition.NEVER;
        }
        long emptySinceMs = membership == null ? NEVER : membership.emptySinceMs();
        return offset.expireTimestampMs() >= 0
                ? offset.expireTimestampMs()
                : Math.max(offset.commitTimestampMs(), emptySinceMs)
                        + settings.get().offsetsRetentionMs();
    }

    private List<TopicPartition> expiredPartitions(
            Group group, @Nullable GroupMembership membership, long nowMs) {
        long emptySinceMs =
                membership == null || membership.hasMembers() ? NEVER : membership.emptySinceMs();
        return GroupOffsets.partitions(
                        group, topic -> membership == null || !membership.isSubscribedTo(topic))
                .stream()
                .filter(p ->
                        isExpired(
                                group.offsets().get(p.topic(), p.partition()), emptySinceMs, nowMs))
                .toList();
    }

    private boolean isExpired(@Nullable CommittedOffset offset, long emptySinceMs, long nowMs) {
        if (offset == null) {
            return false;
        }
        return offset.expireTimestampMs() >= 0
                ? nowMs >= offset.expireTimestampMs()
                : isExpired(Math.max(offset.commitTimestampMs(), emptySinceMs), nowMs);
    }

    private boolean isExpired(long sinceMs, long nowMs) {
        return nowMs - sinceMs >= settings.get().offsetsRetentionMs();
    }

    /**
     * Deletes the offsets of a deleted topic, so that a new topic with that name starts without
     * any.
     */
    public void onMetadata(MetadataImage before, Turn<GroupEntry> turn) {
        MetadataImage after = turn.image();
        if (after.hasSameTopics(before)) {
            return;
        }
        for (Group group : groups.all()) {
            GroupOffsets.partitions(group, topic -> isGone(topic, before, after))
                    .forEach(p -> turn.write(new OffsetCommitted(group.id(), p, null)));
            removeOfEarlierTopics(group, topic -> before.topic(topic) == null, turn);
        }
    }

    /** A topic may have been deleted while no coordinator had loaded the group. */
    private static void removeOfEarlierTopics(
            Group group, Predicate<String> topics, Turn<GroupEntry> turn) {
        for (TopicPartition partition : GroupOffsets.partitions(group, topics)) {
            CommittedOffset offset = group.offsets().get(partition.topic(), partition.partition());
            TopicImage now = turn.image().topic(partition.topic());
            if (offset != null
                    && now != null
                    && offset.topicId() != null
                    && !now.id().equals(offset.topicId())) {
                turn.write(new OffsetCommitted(group.id(), partition, null));
            }
        }
    }

    private static boolean isGone(String topic, MetadataImage before, MetadataImage after) {
        var was = before.topic(topic);
        return was != null && after.topic(was.id()) == null;
    }
}
