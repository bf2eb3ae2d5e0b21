package io.taffrail.gateway.coordinator.group.share;

import io.taffrail.gateway.coordinator.group.GroupRequest;
import io.taffrail.gateway.coordinator.group.share.ShareEntry.Member;
import io.taffrail.gateway.coordinator.group.share.ShareEntry.Topic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The requests of share groups. */
public sealed interface ShareRequest<R> extends GroupRequest<R> {

    /**
     * @param topicNames null if unchanged
     */
    record Heartbeat(
            String groupId,
            String memberId,
            int memberEpoch,
            @Nullable String rackId,
            @Nullable List<String> topicNames,
            String clientId,
            String clientHost)
            implements ShareRequest<Assigned> {}

    /**
     * @param topics all their partitions are assigned; null if unchanged
     */
    record Assigned(int memberEpoch, int heartbeatIntervalMs, @Nullable List<Topic> topics) {}

    record Describe(String groupId) implements ShareRequest<Description> {}

    record Description(String state, int epoch, Map<String, Member> members, List<Topic> topics) {}

    /** Adds topics to the group, which is created if necessary. */
    record Register(String groupId, List<Topic> topics, boolean mustBeEmpty)
            implements ShareRequest<Description> {}

    /**
     * Removes topics from a group without members. With no topics, it only checks that the group is
     * empty.
     */
    record RemoveTopics(String groupId, Set<UUID> topicIds) implements ShareRequest<Description> {}
}
