package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.CurrentAssignment;
import io.taffrail.gateway.coordinator.group.topology.Topology;
import org.jspecify.annotations.Nullable;

/** A log entry of a streams group. The newest entry of a key applies. */
public sealed interface StreamsEntry extends GroupEntry {
    /** Null for a tombstone. */
    @Nullable Object value();

    /**
     * What a target assignment depends on, besides the members.
     *
     * @param readyTopologyEpoch {@link #NOT_READY} while topics are missing or do not match
     */
    record Inputs(long topicsHash, int readyTopologyEpoch, int standbyCount) {
        static final int NOT_READY = -1;
    }

    /** Type 17. */
    record GroupEpoch(String groupId, @Nullable Value value) implements StreamsEntry {
        public record Value(int epoch, Inputs inputs) {}
    }

    /** Type 19. */
    record MemberJoined(String groupId, String memberId, @Nullable StreamsProfile value)
            implements StreamsEntry {}

    /** The group epoch for which the targets were computed (type 20). */
    record TargetEpoch(String groupId, @Nullable Value value) implements StreamsEntry {
        public record Value(int epoch, long timestampMs) {}
    }

    /** Type 21. */
    record MemberTarget(String groupId, String memberId, @Nullable PartitionSet value)
            implements StreamsEntry {}

    /** Type 22. */
    record MemberAssigned(String groupId, String memberId, @Nullable CurrentAssignment value)
            implements StreamsEntry {}

    /** Type 23. */
    record TopologySet(String groupId, @Nullable Topology value) implements StreamsEntry {}
}
