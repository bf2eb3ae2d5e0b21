package io.taffrail.gateway.coordinator.group.classic;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a group in one generation. It is written when the generation has its assignments,
 * when the group becomes empty, and when a static member rejoins with a new id.
 *
 * @param value null if the group is deleted
 */
public record ClassicGroupWritten(String groupId, @Nullable Snapshot value)
        implements ClassicEntry {

    /**
     * @param protocolType empty in a group that never had members
     * @param protocolName null in a group without members
     * @param leader a member id; null in a group without members
     * @param stateSinceMs when the group entered this state; -1 in entries from old Kafka versions
     * @param members empty for an empty group
     */
    public record Snapshot(
            String protocolType,
            int generation,
            @Nullable String protocolName,
            @Nullable String leader,
            long stateSinceMs,
            List<WrittenMember> members) {}

    /**
     * @param metadata for the selected protocol; the member's other protocols are not stored
     */
    public record WrittenMember(
            String memberId,
            @Nullable String instanceId,
            String clientId,
            String clientHost,
            int rebalanceTimeoutMs,
            int sessionTimeoutMs,
            OpaqueBytes metadata,
            OpaqueBytes assignment) {}
}
