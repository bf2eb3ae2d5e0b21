package io.taffrail.gateway.coordinator.group.classic;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of a join. */
public sealed interface JoinResult {

    String memberId();

    /** The member must join again with this id: MEMBER_ID_REQUIRED (KIP-394). */
    record MemberIdRequired(String memberId) implements JoinResult {}

    /**
     * The member has joined.
     *
     * @param generation the generation that it belongs to
     * @param protocolName the protocol that the leader assigns with
     * @param leader the member id of the leader
     * @param members all members with their metadata for that protocol; empty except for the leader
     * @param skipAssignment whether the leader must keep the current assignment (KIP-814)
     */
    record Joined(
            String memberId,
            int generation,
            @Nullable String protocolType,
            @Nullable String protocolName,
            String leader,
            List<Participant> members,
            boolean skipAssignment)
            implements JoinResult {}

    /** A member as its leader sees it. */
    record Participant(String memberId, @Nullable String instanceId, OpaqueBytes metadata) {}
}
