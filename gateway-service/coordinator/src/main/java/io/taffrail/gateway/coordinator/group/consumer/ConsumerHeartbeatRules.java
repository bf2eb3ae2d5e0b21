package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.Group;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupMembership;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.Groups;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.MemberSubscribed;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.RegexResolved;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.RegexResolved.Resolution;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles the heartbeat of a member or a joining client. All validation comes first. Then the
 * subscription, the group epoch, the target assignment and the member's own assignment are updated,
 * each only if it has changed.
 */
final class ConsumerHeartbeatRules {

    private final Groups groups;
    private final Supplier<GroupSettings> settings;
    private final GroupEpochs epochs;
    private final MemberTimeouts sessions;
    private final MemberRemoval removal;
    private final Reconciler reconciler;
    private final Conversions conversions;

    ConsumerHeartbeatRules(
            Groups groups,
            Supplier<GroupSettings> settings,
            GroupEpochs epochs,
            MemberTimeouts sessions,
            MemberRemoval removal,
            Reconciler reconciler,
            Conversions conversions) {
        this.groups = groups;
        this.settings = settings;
        this.epochs = epochs;
        this.sessions = sessions;
        this.removal = removal;
        this.reconciler = reconciler;
        this.conversions = conversions;
    }

    void handle(Heartbeat heartbeat, Reply<ConsumerHeartbeatResult> reply, Turn<GroupEntry> turn) {
        Group found = groups.find(heartbeat.groupId());
        GroupMembership membership = found == null ? null : found.membership();
        ConsumerGroup group = membership instanceof ConsumerGroup ours ? ours : null;
        ConsumerMember before = group == null ? null : MemberChecks.find(group, heartbeat);
        Rejection rejection =
                group == null
                        ? validateNewGroup(heartbeat, membership)
                        : MemberChecks.validate(
                                group, heartbeat, before, settings.get().consumerMaxSize());
        if (rejection != null && rejection.reason() == ErrorCode.GROUP_ID_NOT_FOUND) {
            // This error is fatal to the client, so it must not come from a gateway that no longer
            // owns the coordinator partition.
            turn.respondIfCurrent(reply, CallResult.failure(rejection));
            return;
        }
        if (rejection != null) {
            turn.reject(reply, rejection);
            return;
        }
        Resolution resolution;
        try {
            resolution = newResolution(group, after(before, heartbeat).regex(), heartbeat, turn);
        } catch (UnusableRegex e) {
            turn.reject(
                    reply,
                    ErrorCode.INVALID_REGULAR_EXPRESSION,
                    Objects.requireNonNullElse(e.getMessage(), ""));
            return;
        }
        Rejection tooLarge = validateSize(before, heartbeat, resolution, turn);
        if (tooLarge != null) {
            turn.reject(reply, tooLarge);
            return;
        }
        boolean isStable = true;
        if (group == null && membership != null) {
            isStable = takeOver(membership, heartbeat.groupId(), turn);
            group = find(heartbeat.groupId());
            before = group == null ? null : MemberChecks.find(group, heartbeat);
        }
        MemberSubscription wanted = after(before, heartbeat);
        if (group != null && before != null && isReplaced(before, heartbeat)) {
            removal.replace(group, before, heartbeat.memberId(), turn);
        }
        ConsumerGroup joined = subscribe(heartbeat, wanted, resolution, turn);
        String regexBefore = before == null ? null : before.subscription().regex();
        Regexes.dropIfUnused(joined, regexBefore, turn);
        boolean hasChanged = !wanted.hasSameTopicsAs(before == null ? null : before.subscription());
        boolean hasNewTopics = epochs.refreshRegexes(joined, heartbeat.isVisible(), turn);
        epochs.advance(joined, hasChanged || !isStable, hasNewTopics, turn);
        turn.succeed(reply, reconcile(joined, heartbeat, turn));
    }

    /**
     * Checked before any state changes, because a client can name as many topics as fit in a
     * request.
     */
    private static @Nullable Rejection validateSize(
            @Nullable ConsumerMember before,
            Heartbeat heartbeat,
            @Nullable Resolution resolution,
            Turn<GroupEntry> turn) {
        String groupId = heartbeat.groupId();
        MemberSubscription wanted = after(before, heartbeat);
        boolean isSame = before != null && before.subscription().equals(wanted);
        Rejection ofMember =
                isSame
                        ? null
                        : turn.rejection(
                                new MemberSubscribed(groupId, heartbeat.memberId(), wanted));
        String regex = wanted.regex();
        return ofMember != null || regex == null || resolution == null
                ? ofMember
                : turn.rejection(new RegexResolved(groupId, regex, resolution));
    }

    private static MemberSubscription after(@Nullable ConsumerMember before, Heartbeat heartbeat) {
        return MemberSubscription.after(before == null ? null : before.subscription(), heartbeat);
    }

    private @Nullable Rejection validateNewGroup(
            Heartbeat heartbeat, @Nullable GroupMembership other) {
        String groupId = heartbeat.groupId();
        Rejection ofOther =
                other != null && other.hasMembers()
                        ? conversions.validateUpgrade(groupId, other, heartbeat)
                        : null;
        if (heartbeat.isJoin() || ofOther != null) {
            return ofOther;
        }
        // Kafka returns GROUP_ID_NOT_FOUND in both cases, which is fatal to the client. A client
        // that was paused while the group was downgraded to the classic protocol should be able to
        // rejoin.
        return other == null
                ? ConsumerGroupErrors.unknownGroup(groupId)
                : ConsumerGroupErrors.unknownMember(groupId, heartbeat.memberId());
    }

    /**
     * Converts a group of another protocol. Returns whether its members, if any, all have their
     * assignments.
     */
    private boolean takeOver(GroupMembership other, String groupId, Turn<GroupEntry> turn) {
        if (other.hasMembers()) {
            return conversions.upgrade(groupId, other, turn);
        }
        other.erase(turn);
        return true;
    }

    /**
     * Whether the heartbeat replaces a static member that was away, or that used the classic
     * protocol.
     */
    private static boolean isReplaced(ConsumerMember before, Heartbeat heartbeat) {
        boolean isOther = !before.id().equals(heartbeat.memberId());
        return before.assignment().isAway() || (before.usesClassicProtocol() && isOther);
    }

    /** The topics of an expression that the group has not resolved yet, or else null. */
    private static @Nullable Resolution newResolution(
            @Nullable ConsumerGroup group,
            @Nullable String regex,
            Heartbeat heartbeat,
            Turn<GroupEntry> turn)
            throws UnusableRegex {
        if (regex == null
                || (group != null && group.groupSubscriptions().resolution(regex) != null)) {
            return null;
        }
        return Regexes.resolve(regex, heartbeat.isVisible(), turn);
    }

    private ConsumerGroup subscribe(
            Heartbeat heartbeat,
            MemberSubscription wanted,
            @Nullable Resolution resolution,
            Turn<GroupEntry> turn) {
        String groupId = heartbeat.groupId();
        ConsumerGroup group = find(groupId);
        ConsumerMember member = group == null ? null : group.member(heartbeat.memberId());
        if (member == null || !member.subscription().equals(wanted)) {
            turn.write(new MemberSubscribed(groupId, heartbeat.memberId(), wanted));
        }
        String regex = wanted.regex();
        if (regex != null && resolution != null) {
            turn.write(new RegexResolved(groupId, regex, resolution));
        }
        return Objects.requireNonNull(find(groupId), "the member's entry makes the group");
    }

    private @Nullable ConsumerGroup find(String groupId) {
        Group group = groups.find(groupId);
        return group != null && group.membership() instanceof ConsumerGroup ours ? ours : null;
    }

    private ConsumerHeartbeatResult reconcile(
            ConsumerGroup group, Heartbeat heartbeat, Turn<GroupEntry> turn) {
        String memberId = heartbeat.memberId();
        ConsumerMember member =
                Objects.requireNonNull(group.member(memberId), "it has just subscribed");
        PartitionSet before = member.assignment().assigned().partitions();
        CurrentAssignment next = reconciler.step(group, memberId, heartbeat.owned(), turn);
        sessions.renew(group, member, turn);
        PartitionSet assigned = next.assigned().partitions();
        boolean sendsAssignment =
                heartbeat.isJoin() || heartbeat.isFull() || !assigned.equals(before);
        return new ConsumerHeartbeatResult(
                memberId,
                next.epoch(),
                settings.get().timesOf(group.id()).heartbeatIntervalMs(),
                sendsAssignment ? assigned : null);
    }
}
