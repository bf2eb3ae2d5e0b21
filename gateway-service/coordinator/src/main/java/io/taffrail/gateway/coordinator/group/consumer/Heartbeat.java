package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A member's heartbeat, with which it also joins, leaves and reports changes (KIP-848). A null
 * field is unchanged since its last heartbeat.
 *
 * @param memberId empty if the coordinator must generate one (version 0)
 * @param memberEpoch {@link #JOIN}, {@link #LEAVE}, {@link #LEAVE_STATIC}, or the member's epoch
 * @param rebalanceTimeoutMs how long it may take to revoke partitions; -1 if unchanged
 * @param owned the partitions that it currently owns
 * @param hasClientGeneratedId whether the request version requires a client-generated member id
 *     (version 1)
 * @param isVisible whether the client may describe the topic with that name; a regular expression
 *     matches only such topics
 */
public record Heartbeat(
        String groupId,
        String memberId,
        int memberEpoch,
        @Nullable String instanceId,
        @Nullable String rackId,
        int rebalanceTimeoutMs,
        @Nullable List<String> topicNames,
        @Nullable String topicRegex,
        @Nullable String assignor,
        @Nullable PartitionSet owned,
        String clientId,
        String clientHost,
        boolean hasClientGeneratedId,
        Predicate<String> isVisible)
        implements ConsumerRequest<ConsumerHeartbeatResult>, MemberHeartbeat {

    /** For a client that may describe every topic. */
    public Heartbeat(
            String groupId,
            String memberId,
            int memberEpoch,
            @Nullable String instanceId,
            @Nullable String rackId,
            int rebalanceTimeoutMs,
            @Nullable List<String> topicNames,
            @Nullable String topicRegex,
            @Nullable String assignor,
            @Nullable PartitionSet owned,
            String clientId,
            String clientHost,
            boolean hasClientGeneratedId) {
        this(
                groupId,
                memberId,
                memberEpoch,
                instanceId,
                rackId,
                rebalanceTimeoutMs,
                topicNames,
                topicRegex,
                assignor,
                owned,
                clientId,
                clientHost,
                hasClientGeneratedId,
                _ -> true);
    }

    /** Whether all fields are set, as after an error. The response is then a full one too. */
    boolean isFull() {
        return rebalanceTimeoutMs != UNCHANGED_MS
                && (topicNames != null || topicRegex != null)
                && owned != null;
    }

    Heartbeat withMemberId(String id) {
        return new Heartbeat(
                groupId,
                id,
                memberEpoch,
                instanceId,
                rackId,
                rebalanceTimeoutMs,
                topicNames,
                topicRegex,
                assignor,
                owned,
                clientId,
                clientHost,
                hasClientGeneratedId,
                isVisible);
    }
}
