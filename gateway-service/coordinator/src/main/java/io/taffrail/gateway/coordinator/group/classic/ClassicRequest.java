package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.group.GroupRequest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request from a member of the classic protocol, or from an admin tool.
 *
 * @param <R> the response type
 */
public sealed interface ClassicRequest<R> extends GroupRequest<R> {

    /**
     * A member requests to join the next generation. Fails with INVALID_GROUP_ID,
     * INVALID_SESSION_TIMEOUT, INCONSISTENT_GROUP_PROTOCOL, UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID
     * or GROUP_MAX_SIZE_REACHED.
     *
     * @param memberId empty for a member without an id
     * @param instanceId the instance id of a static member (KIP-345), or null
     * @param clientId from the request header
     * @param clientHost the address of the client, with a leading slash as in Kafka
     * @param sessionTimeoutMs how long the member may go without a heartbeat before it is removed
     * @param rebalanceTimeoutMs how long it may take to rejoin
     * @param protocolType {@code consumer}, {@code connect}, or anything that members agree on
     * @param protocols its supported protocols, in order of preference
     * @param requiresKnownMemberId whether a member without an id can be given one and required to
     *     join again (KIP-394, version 4)
     * @param canSkipAssignment whether a leader can be instructed to skip the assignment (KIP-814,
     *     version 9)
     */
    record Join(
            String groupId,
            String memberId,
            @Nullable String instanceId,
            String clientId,
            String clientHost,
            int sessionTimeoutMs,
            int rebalanceTimeoutMs,
            String protocolType,
            List<OfferedProtocol> protocols,
            boolean requiresKnownMemberId,
            boolean canSkipAssignment)
            implements ClassicRequest<JoinResult> {

        /** The same request with a member id. */
        public Join withMemberId(String id) {
            return new Join(
                    groupId,
                    id,
                    instanceId,
                    clientId,
                    clientHost,
                    sessionTimeoutMs,
                    rebalanceTimeoutMs,
                    protocolType,
                    protocols,
                    requiresKnownMemberId,
                    canSkipAssignment);
        }
    }

    /**
     * A member requests its assignment, and the leader supplies all assignments. Fails with
     * INVALID_GROUP_ID, UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, ILLEGAL_GENERATION,
     * INCONSISTENT_GROUP_PROTOCOL or REBALANCE_IN_PROGRESS.
     *
     * @param protocolType the type that the member expects (KIP-559), or null if it sent none
     * @param protocolName likewise
     * @param assignments by member id; empty unless the leader sent the request
     */
    record Sync(
            String groupId,
            String memberId,
            @Nullable String instanceId,
            int generation,
            @Nullable String protocolType,
            @Nullable String protocolName,
            Map<String, OpaqueBytes> assignments)
            implements ClassicRequest<SyncResult> {}

    /**
     * Keeps a member's session alive, and checks for a rebalance. Fails with INVALID_GROUP_ID,
     * UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, ILLEGAL_GENERATION or REBALANCE_IN_PROGRESS. The last
     * still renews the session, and instructs the member to rejoin.
     */
    record Heartbeat(String groupId, String memberId, @Nullable String instanceId, int generation)
            implements ClassicRequest<ClassicHeartbeatResult> {}

    /** Members leave, or an admin removes them. Fails with INVALID_GROUP_ID. */
    record Leave(String groupId, List<LeavingMember> leavers)
            implements ClassicRequest<List<LeaveResult>> {}

    /**
     * Describes a group. Fails with GROUP_ID_NOT_FOUND, also if the group uses another protocol.
     */
    record Describe(String groupId) implements ClassicRequest<GroupDescription> {}
}
