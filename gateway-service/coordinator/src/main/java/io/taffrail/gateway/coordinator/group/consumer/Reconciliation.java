package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import org.jspecify.annotations.Nullable;

/**
 * The next step of one member towards its target assignment (KIP-848). The member first revokes the
 * partitions that are not in the target, and acknowledges that through its owned partitions. It
 * then moves to the target's epoch and gets the partitions that are free. The rest follow as other
 * members revoke them.
 *
 * @param targetEpoch the epoch of the target assignment
 * @param target this member's target assignment
 * @param owned the partitions that the member reports as owned, or null if it reported none
 * @param isFree whether no other member owns a partition, even pending revocation
 */
public record Reconciliation(
        int targetEpoch,
        PartitionSet target,
        @Nullable PartitionSet owned,
        PartitionSet.Filter isFree) {

    /** The member's assignment after this heartbeat; unchanged if there is nothing to do. */
    public CurrentAssignment next(CurrentAssignment now) {
        return switch (now.state()) {
            case STABLE -> now.epoch() == targetEpoch ? now : towards(now, now.epoch());
            case UNREVOKED_PARTITIONS ->
                    // The epoch increases with each acknowledged revocation.
                    stillOwns(now.pendingRevocation().partitions())
                            ? now
                            : towards(now, now.epoch() + 1);
            case UNRELEASED_PARTITIONS -> towards(now, now.epoch());
        };
    }

    private CurrentAssignment towards(CurrentAssignment now, int epoch) {
        PartitionSet had = now.assigned().partitions();
        PartitionSet kept = had.and(target);
        PartitionSet revoked = had.minus(target);
        if (!revoked.isEmpty() && stillOwns(revoked)) {
            return new CurrentAssignment(
                    epoch,
                    now.epoch(),
                    MemberState.UNREVOKED_PARTITIONS,
                    now.assigned().only(kept),
                    now.assigned().only(revoked));
        }
        PartitionSet missing = target.minus(kept);
        PartitionSet given = missing.where(isFree);
        boolean waits = given.size() < missing.size();
        return new CurrentAssignment(
                targetEpoch,
                now.epoch(),
                waits ? MemberState.UNRELEASED_PARTITIONS : MemberState.STABLE,
                now.assigned().only(kept).plus(given, targetEpoch),
                HeldPartitions.NONE);
    }

    /** A member that does not report its partitions may own any of them. */
    private boolean stillOwns(PartitionSet partitions) {
        return owned == null || owned.overlaps(partitions);
    }
}
