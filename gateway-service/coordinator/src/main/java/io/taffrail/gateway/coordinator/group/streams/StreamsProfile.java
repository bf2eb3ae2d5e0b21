package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.gateway.coordinator.group.consumer.MemberHeartbeat;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a member reports about itself. A member is one thread of an application's instance.
 *
 * @param processId shared by the threads of an instance
 * @param endpoint where the instance serves interactive queries, or null
 */
public record StreamsProfile(
        @Nullable String instanceId,
        @Nullable String rackId,
        String clientId,
        String clientHost,
        int rebalanceTimeoutMs,
        int topologyEpoch,
        String processId,
        @Nullable UserEndpoint endpoint,
        Map<String, String> tags) {
    private static final StreamsProfile UNKNOWN =
            new StreamsProfile(
                    null, null, "", "", MemberHeartbeat.UNCHANGED_MS, 0, "", null, Map.of());

    /** The value of {@code application.server}. */
    public record UserEndpoint(String host, int port) {}

    /**
     * The profile after a heartbeat. Only a joining member, which runs no tasks, can move to
     * another process.
     */
    static StreamsProfile after(@Nullable StreamsMember member, StreamsHeartbeat beat) {
        StreamsProfile before = member == null ? UNKNOWN : member.profile();
        return new StreamsProfile(
                beat.instanceId() == null ? before.instanceId : beat.instanceId(),
                beat.rackId() == null ? before.rackId : beat.rackId(),
                beat.clientId(),
                beat.clientHost(),
                beat.rebalanceTimeoutMs() == MemberHeartbeat.UNCHANGED_MS
                        ? before.rebalanceTimeoutMs
                        : beat.rebalanceTimeoutMs(),
                beat.topology() == null ? before.topologyEpoch : beat.topology().epoch(),
                beat.processId() == null || !beat.isJoin() ? before.processId : beat.processId(),
                beat.endpoint() == null && !beat.isJoin() ? before.endpoint : beat.endpoint(),
                beat.tags() == null ? before.tags : beat.tags());
    }

    /** A static member can return from another address without a rebalance. */
    boolean needsRebalanceAfter(StreamsProfile before) {
        return instanceId == null
                ? !equals(before)
                : topologyEpoch != before.topologyEpoch
                        || !processId.equals(before.processId)
                        || !Objects.equals(rackId, before.rackId)
                        || !tags.equals(before.tags);
    }
}
