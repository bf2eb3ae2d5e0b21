package io.taffrail.gateway.coordinator.group.convert;

import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.classic.ClassicGroupWritten;
import io.taffrail.gateway.coordinator.group.classic.ClassicGroupWritten.Snapshot;
import io.taffrail.gateway.coordinator.group.classic.ClassicGroupWritten.WrittenMember;
import io.taffrail.gateway.coordinator.group.classic.ClassicProtocol;
import io.taffrail.gateway.coordinator.group.classic.OfferedProtocol;
import io.taffrail.gateway.coordinator.group.classic.OpaqueBytes;
import io.taffrail.gateway.coordinator.group.classic.ProtocolVote;
import io.taffrail.gateway.coordinator.group.consumer.ClassicMemberState;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerGroup;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerMember;
import io.taffrail.gateway.coordinator.group.consumer.MemberSubscription;
import io.taffrail.gateway.coordinator.group.embedded.EmbeddedAssignment;
import io.taffrail.gateway.coordinator.group.embedded.EmbeddedSubscription;
import io.taffrail.gateway.coordinator.group.embedded.MalformedConsumerProtocolException;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts a group without KIP-848 members to a classic group: its epoch becomes the generation,
 * and the members rebalance. It is written without a leader, since no generation has agreed on its
 * contents. If that rebalance has not happened, the next owner of the coordinator partition starts
 * it.
 */
final class Downgrade {

    private static final Logger LOG = LoggerFactory.getLogger(Downgrade.class);
    private static final String CONSUMER = "consumer";

    private Downgrade() {}

    static boolean isPossible(List<ConsumerMember> remaining, GroupSettings settings) {
        boolean areClassic =
                remaining.stream().allMatch(member -> member.subscription().classic() != null);
        return areClassic
                && !remaining.isEmpty()
                && settings.migrationPolicy().allowsDowngrade()
                && remaining.size() <= settings.maxSize()
                && ProtocolVote.electAmong(ballots(remaining)) != null;
    }

    private static List<List<OfferedProtocol>> ballots(List<ConsumerMember> members) {
        return members.stream().map(member -> classic(member).protocols()).toList();
    }

    private static ClassicMemberState classic(ConsumerMember member) {
        return Objects.requireNonNull(
                member.subscription().classic(), "only classic members are left");
    }

    static void convert(ConsumerGroup group, ClassicProtocol protocol, Turn<GroupEntry> turn) {
        List<ConsumerMember> members = List.copyOf(group.members());
        String protocolName =
                Objects.requireNonNull(
                        ProtocolVote.electAmong(ballots(members)), "they have one in common");
        List<WrittenMember> written =
                members.stream().map(m -> written(m, protocolName, turn.image())).toList();
        Map<String, List<OfferedProtocol>> offers = new LinkedHashMap<>();
        members.forEach(member -> offers.put(member.id(), classic(member).protocols()));
        int epoch = group.epoch();
        group.erase(turn);
        members.forEach(member -> ConsumerGroup.cancelTimers(group.id(), member.id(), turn));
        LOG.info(
                "group {} with {} members was downgraded to a classic group at generation {}",
                group.id(),
                members.size(),
                epoch);
        protocol.adopt(
                new ClassicGroupWritten(
                        group.id(),
                        new Snapshot(CONSUMER, epoch, protocolName, null, turn.nowMs(), written)),
                offers,
                turn);
    }

    /** Includes the member's current assignment, which it keeps reading until it rejoins. */
    private static WrittenMember written(
            ConsumerMember member, String protocolName, MetadataImage image) {
        MemberSubscription subscription = member.subscription();
        OpaqueBytes metadata =
                classic(member).protocols().stream()
                        .filter(offered -> offered.name().equals(protocolName))
                        .map(OfferedProtocol::metadata)
                        .findFirst()
                        .orElse(OpaqueBytes.EMPTY);
        return new WrittenMember(
                member.id(),
                subscription.instanceId(),
                subscription.clientId(),
                subscription.clientHost(),
                subscription.rebalanceTimeoutMs(),
                classic(member).sessionTimeoutMs(),
                metadata,
                new OpaqueBytes(
                        EmbeddedAssignment.write(
                                member.assignment().assigned().partitions(),
                                versionOf(metadata),
                                image)));
    }

    private static short versionOf(OpaqueBytes metadata) {
        try {
            return EmbeddedSubscription.read(metadata.bytes()).version();
        } catch (MalformedConsumerProtocolException e) {
            // Only its preferred protocol was validated when it joined.
            return 0;
        }
    }
}
