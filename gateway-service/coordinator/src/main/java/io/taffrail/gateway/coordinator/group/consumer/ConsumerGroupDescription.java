package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import java.util.List;

/** The description of a KIP-848 group. */
public record ConsumerGroupDescription(
        String groupId,
        String state,
        int groupEpoch,
        int assignmentEpoch,
        String assignor,
        List<Member> members) {

    /**
     * @param assigned the partitions that it owns, including those pending revocation
     * @param target its target assignment
     */
    public record Member(
            String memberId,
            int memberEpoch,
            MemberSubscription subscription,
            PartitionSet assigned,
            PartitionSet target) {}
}
