package io.taffrail.gateway.coordinator.group.machine;

import io.taffrail.gateway.coordinator.Growth;
import io.taffrail.gateway.coordinator.group.CommittedOffset;
import io.taffrail.gateway.coordinator.group.Group;
import io.taffrail.gateway.coordinator.group.GroupRequest;
import io.taffrail.gateway.coordinator.group.classic.ClassicGroup;
import io.taffrail.gateway.coordinator.group.classic.ClassicMember;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Join;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Sync;
import io.taffrail.gateway.coordinator.group.classic.OfferedProtocol;
import io.taffrail.gateway.coordinator.group.consumer.Heartbeat;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Commit;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.CommitInTransaction;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Offset;
import io.taffrail.gateway.coordinator.group.share.ShareRequest;
import io.taffrail.gateway.coordinator.group.streams.StreamsGroup;
import io.taffrail.gateway.coordinator.group.streams.StreamsHeartbeat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Determines which requests add to a group's state. Members in steady operation never do. */
final class GroupGrowth {

    private static final int MEMBER_BYTES = 512;

    /**
     * Up to this length, the metadata of an offset may always change, as that of Kafka Streams
     * does.
     */
    private static final int METADATA_FREE = 256;

    private GroupGrowth() {}

    static @Nullable Growth of(GroupRequest<?> request, @Nullable Group group) {
        boolean hasHadMembers = group != null && group.membership() != null;
        return switch (request) {
            case Commit commit -> ofCommit(commit, group);
            case CommitInTransaction open -> ofCommit(open.commit(), group);
            case Heartbeat heartbeat
                    when heartbeat.memberEpoch() == Heartbeat.JOIN
                            || heartbeat.topicNames() != null && heartbeat.memberEpoch() > 0 ->
                    new Growth(hasHadMembers, 0);
            case ShareRequest.Heartbeat beat when beat.topicNames() != null ->
                    new Growth(hasHadMembers, 0);
            case StreamsHeartbeat beat -> beat.growth(group == null ? null : group.membership());
            case ShareRequest.Register _ -> new Growth(hasHadMembers, 0);
            case Join join -> new Growth(hasHadMembers, MEMBER_BYTES + bytesOf(join.protocols()));
            case Sync sync when !sync.assignments().isEmpty() ->
                    new Growth(
                            true,
                            sync.assignments().values().stream()
                                    .mapToLong(each -> each.bytes().length)
                                    .sum());
            default -> null;
        };
    }

    /**
     * A classic member is written only when its rebalance completes, and with one protocol only.
     */
    static long unwrittenBytes(@Nullable Group group) {
        if (group != null && group.membership() instanceof StreamsGroup streams) {
            return streams.unwrittenBytes();
        }
        if (group == null || !(group.membership() instanceof ClassicGroup classic)) {
            return 0;
        }
        long bytes = (long) MEMBER_BYTES * (classic.memberCount() + classic.pendingMemberCount());
        for (ClassicMember member : classic.members()) {
            bytes += bytesOf(member.protocols());
        }
        return bytes;
    }

    private static long bytesOf(List<OfferedProtocol> protocols) {
        long bytes = 0;
        for (OfferedProtocol each : protocols) {
            bytes += each.name().length() + each.metadata().bytes().length;
        }
        return bytes;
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
            if (before == null
                    || metadataLength > Math.max(before.metadata().length(), METADATA_FREE)) {
                return Growth.ENTRY;
            }
        }
        return null;
    }
}
