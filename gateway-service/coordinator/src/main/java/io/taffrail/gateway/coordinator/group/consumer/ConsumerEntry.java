package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A log entry of a KIP-848 group. The newest entry of a key applies, and one without a value is a
 * tombstone.
 */
public sealed interface ConsumerEntry extends GroupEntry {

    /** The group epoch, and the hash of the topics at that epoch (type 3). */
    record GroupEpoch(String groupId, @Nullable Value value) implements ConsumerEntry {
        public record Value(int epoch, long topicsHash) {}
    }

    /** The topic metadata that Kafka stored before 4.1 (type 4). It is read and ignored. */
    record OldTopicMetadata(String groupId) implements ConsumerEntry {}

    /** A member's identity and subscription (type 5). */
    record MemberSubscribed(
            String groupId, String memberId, @Nullable MemberSubscription subscription)
            implements ConsumerEntry {}

    /** The group epoch for which the target was computed (type 6). */
    record TargetEpoch(String groupId, @Nullable Value value) implements ConsumerEntry {
        public record Value(int epoch, long timestampMs) {}
    }

    /** A member's target assignment (type 7). */
    record MemberTarget(String groupId, String memberId, @Nullable PartitionSet partitions)
            implements ConsumerEntry {}

    /** A member's current assignment (type 8). */
    record MemberAssigned(String groupId, String memberId, @Nullable CurrentAssignment assignment)
            implements ConsumerEntry {}

    /** The topics that a regular expression matches (type 16). */
    record RegexResolved(String groupId, String regex, @Nullable Resolution resolution)
            implements ConsumerEntry {

        /**
         * @param topics in order
         * @param imageIndex the index of the metadata image that it was resolved against
         */
        public record Resolution(List<String> topics, long imageIndex, long timestampMs) {
            public Resolution {
                topics = List.copyOf(topics);
            }
        }
    }
}
