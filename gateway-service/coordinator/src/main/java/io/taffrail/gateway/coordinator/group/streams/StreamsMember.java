package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.CurrentAssignment;
import io.taffrail.gateway.coordinator.group.consumer.MemberHeartbeat;
import io.taffrail.gateway.coordinator.group.consumer.ReconciledMember;
import io.taffrail.gateway.coordinator.group.topology.TaskOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member's state. Its reported offsets are not in the log: it sends them again to a new
 * coordinator.
 */
public record StreamsMember(
        String id,
        StreamsProfile profile,
        CurrentAssignment assignment,
        List<TaskOffset> offsets,
        List<TaskOffset> endOffsets)
        implements ReconciledMember {
    /** The heap of a task offset or a tag. */
    static final int ELEMENT_BYTES = 128;

    @Override
    public @Nullable String instanceId() {
        return profile.instanceId();
    }

    /** Without the tasks that it must revoke. */
    public PartitionSet tasks() {
        return assignment.assigned().partitions();
    }

    long unwrittenBytes() {
        return (long) ELEMENT_BYTES * (offsets.size() + endOffsets.size() + profile.tags().size());
    }

    /** Epoch 0 remains only if a takeover has interrupted its join or its replacement. */
    @Override
    public boolean isReplaceable() {
        return epoch() <= MemberHeartbeat.JOIN;
    }
}
