package io.taffrail.gateway.coordinator.group.machine;

import io.taffrail.gateway.clusterclient.LocalGroups.LocalGroup;
import io.taffrail.gateway.clusterclient.LocalPositions;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.Group;
import io.taffrail.gateway.coordinator.group.GroupMembership;
import io.taffrail.gateway.coordinator.group.Groups;
import io.taffrail.gateway.coordinator.group.share.ShareGroup;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.wire.GroupRebalances;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reports the committed offsets, assignments and rebalances of a coordinator partition's groups. It
 * serves metrics and the dashboard, so it does not query any log.
 */
final class GroupSurvey {

    private GroupSurvey() {}

    static List<LocalGroup> of(Groups groups, MetadataImage image) {
        return groups.all().stream()
                .filter(group -> !(group.membership() instanceof ShareGroup))
                .map(group -> of(group, image))
                .toList();
    }

    static List<LocalPositions.Queue> queues(Groups groups) {
        List<LocalPositions.Queue> queues = new ArrayList<>();
        for (Group group : groups.all()) {
            if (group.membership() instanceof ShareGroup share) {
                share.topicIds()
                        .forEach(id -> queues.add(new LocalPositions.Queue(group.id(), id)));
            }
        }
        return queues;
    }

    static List<GroupRebalances> rebalances(Groups groups, Moment now) {
        List<GroupRebalances> rebalances = new ArrayList<>();
        for (Group group : groups.all()) {
            GroupMembership membership = group.membership();
            GroupRebalances ofGroup =
                    membership == null ? null : membership.recentRebalances().of(group.id(), now);
            if (ofGroup != null) {
                rebalances.add(ofGroup);
            }
        }
        return rebalances;
    }

    private static LocalGroup of(Group group, MetadataImage image) {
        Map<TopicPartition, Long> committed = new HashMap<>();
        group.offsets()
                .all()
                .forEach((topic, partitions) ->
                        partitions.forEach((partition, offset) ->
                                committed.put(
                                        new TopicPartition(topic, partition), offset.offset())));
        GroupMembership membership = group.membership();
        return membership == null
                ? new LocalGroup(group.id(), 0, 0, committed, Set.of())
                : new LocalGroup(
                        group.id(),
                        membership.memberCount(),
                        membership.rebalances(),
                        committed,
                        membership.assigned(image));
    }
}
