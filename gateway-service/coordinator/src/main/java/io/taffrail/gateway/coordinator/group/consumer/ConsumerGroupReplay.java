package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.Group;
import io.taffrail.gateway.coordinator.group.Groups;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.GroupEpoch;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.MemberAssigned;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.MemberSubscribed;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.MemberTarget;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.OldTopicMetadata;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.RegexResolved;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.TargetEpoch;
import org.jspecify.annotations.Nullable;

/**
 * Applies log entries to groups, and is the only code that modifies one. A compacted log may start
 * anywhere in a group's history, so each entry is self-contained, and a tombstone for missing state
 * creates nothing.
 */
final class ConsumerGroupReplay {

    private final Groups groups;
    private final Regexes regexes;

    ConsumerGroupReplay(Groups groups, Regexes regexes) {
        this.groups = groups;
        this.regexes = regexes;
    }

    void apply(ConsumerEntry entry) {
        switch (entry) {
            case GroupEpoch e -> {
                if (e.value() == null) {
                    drop(e.groupId());
                } else {
                    getOrCreate(e.groupId()).replayEpoch(e.value().epoch(), e.value().topicsHash());
                }
            }
            case OldTopicMetadata _ -> {
                // Superseded by the topics hash.
            }
            case MemberSubscribed e -> {
                ConsumerGroup group = at(e.groupId(), e.subscription());
                if (group != null) {
                    group.replaySubscription(e.memberId(), e.subscription());
                }
            }
            case TargetEpoch e -> {
                ConsumerGroup group = at(e.groupId(), e.value());
                if (group != null) {
                    TargetEpoch.Value value = e.value();
                    group.replayTargetEpoch(
                            value == null ? ConsumerGroup.EPOCH_BEFORE_FIRST : value.epoch(),
                            value == null ? 0 : value.timestampMs());
                }
            }
            case MemberTarget e -> {
                ConsumerGroup group = at(e.groupId(), e.partitions());
                if (group != null) {
                    group.replayTarget(e.memberId(), e.partitions());
                }
            }
            case MemberAssigned e -> {
                ConsumerGroup group = at(e.groupId(), e.assignment());
                if (group != null) {
                    group.replayAssignment(e.memberId(), e.assignment());
                }
            }
            case RegexResolved e -> {
                regexes.used();
                ConsumerGroup group = at(e.groupId(), e.resolution());
                if (group != null) {
                    group.groupSubscriptions().resolve(e.regex(), e.resolution());
                }
            }
        }
    }

    /** The group, or null if it does not exist and the entry is a tombstone. */
    private @Nullable ConsumerGroup at(String groupId, @Nullable Object value) {
        if (value != null) {
            return getOrCreate(groupId);
        }
        Group group = groups.find(groupId);
        return group != null && group.membership() instanceof ConsumerGroup ours ? ours : null;
    }

    private ConsumerGroup getOrCreate(String groupId) {
        Group group = groups.getOrCreate(groupId);
        if (group.membership() instanceof ConsumerGroup ours) {
            return ours;
        }
        var made = new ConsumerGroup(groupId);
        group.membership(made);
        return made;
    }

    private void drop(String groupId) {
        Group group = groups.find(groupId);
        if (group != null && group.membership() instanceof ConsumerGroup) {
            group.membership(null);
            groups.removeIfUnused(groupId);
        }
    }
}
