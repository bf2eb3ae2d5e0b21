package io.taffrail.gateway.coordinator.group.machine;

import io.taffrail.gateway.coordinator.Growth;
import io.taffrail.gateway.coordinator.group.CommittedOffset;
import io.taffrail.gateway.coordinator.group.Group;
import io.taffrail.gateway.coordinator.group.GroupRequest;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Join;
import io.taffrail.gateway.coordinator.group.consumer.Heartbeat;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Commit;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.CommitInTransaction;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Offset;
import org.jspecify.annotations.Nullable;

/** Which requests add to the state of a group. Members that only keep working never do. */
final class GroupGrowth {

    private static final int MEMBER_BYTES = 512;

    /**
     * Metadata may grow by this much from one commit to the next, as that of Kafka Streams does.
     */
    private static final int METADATA_SLACK = 256;

    /** The default of group.max.session.timeout.ms; a join with a longer one is usually invalid. */
    private static final int UNWRITTEN_MS_MAX = 1_800_000;

    private GroupGrowth() {}

    static @Nullable Growth of(GroupRequest<?> request, @Nullable Group group) {
        boolean hasHadMembers = group != null && group.membership() != null;
        return switch (request) {
            case Commit commit -> ofCommit(commit, group);
            case CommitInTransaction open -> ofCommit(open.commit(), group);
            case Heartbeat heartbeat when heartbeat.memberEpoch() == Heartbeat.JOIN ->
                    new Growth(hasHadMembers, 0, 0);
            // A classic member is written only when its rebalance completes.
            case Join join ->
                    new Growth(
                            hasHadMembers,
                            bytesOf(join),
                            Math.min(join.sessionTimeoutMs(), UNWRITTEN_MS_MAX));
            default -> null;
        };
    }

    private static long bytesOf(Join join) {
        return MEMBER_BYTES
                + join.groupId().length()
                + join.protocols().stream()
                        .mapToLong(each -> each.name().length() + each.metadata().bytes().length)
                        .sum();
    }

    private static @Nullable Growth ofCommit(Commit commit, @Nullable Group group) {
        for (Offset offset : commit.offsets()) {
            CommittedOffset before =
                    group == null
                            ? null
                            : group.offsets()
                                    .get(
                                            offset.partition().topic(),
                                            offset.partition().partition());
            int metadataLength = offset.metadata() == null ? 0 : offset.metadata().length();
            if (before == null || metadataLength > before.metadata().length() + METADATA_SLACK) {
                return Growth.ENTRY;
            }
        }
        return null;
    }
}
