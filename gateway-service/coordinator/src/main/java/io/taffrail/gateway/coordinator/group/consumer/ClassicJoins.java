package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.MigrationPolicy;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Join;
import io.taffrail.gateway.coordinator.group.classic.JoinResult;
import io.taffrail.gateway.coordinator.group.classic.JoinResult.Joined;
import io.taffrail.gateway.coordinator.group.classic.JoinResult.MemberIdRequired;
import io.taffrail.gateway.coordinator.group.classic.OfferedProtocol;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.MemberSubscribed;
import io.taffrail.gateway.coordinator.group.embedded.EmbeddedAssignment;
import io.taffrail.gateway.coordinator.group.embedded.EmbeddedSubscription;
import io.taffrail.gateway.coordinator.group.embedded.MalformedConsumerProtocolException;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles JoinGroup in a KIP-848 group, where it takes the place of a heartbeat. No member waits
 * for another, there is no leader, and the member epoch serves as the generation (KIP-848, Online
 * migration).
 */
final class ClassicJoins {

    private static final String CONSUMER = "consumer";

    private final Supplier<GroupSettings> settings;
    private final GroupEpochs epochs;
    private final MemberTimeouts sessions;
    private final MemberRemoval removal;
    private final Reconciler reconciler;
    private final Conversions conversions;

    ClassicJoins(
            Supplier<GroupSettings> settings,
            GroupEpochs epochs,
            MemberTimeouts sessions,
            MemberRemoval removal,
            Reconciler reconciler,
            Conversions conversions) {
        this.settings = settings;
        this.epochs = epochs;
        this.sessions = sessions;
        this.removal = removal;
        this.reconciler = reconciler;
        this.conversions = conversions;
    }

    void handle(ConsumerGroup group, Join join, Reply<JoinResult> reply, Turn<GroupEntry> turn) {
        Rejection rejection = validate(group, join);
        if (rejection != null) {
            turn.reject(reply, rejection);
            return;
        }
        EmbeddedSubscription subscription;
        try {
            subscription = EmbeddedSubscription.read(preferred(join).metadata().bytes());
        } catch (MalformedConsumerProtocolException e) {
            turn.reject(reply, unreadable(group, join, e));
            return;
        }
        if (join.memberId().isEmpty()
                && join.instanceId() == null
                && join.requiresKnownMemberId()) {
            // Only this response makes librdkafka drop the partitions of its earlier membership.
            turn.succeed(reply, new MemberIdRequired(newMemberId(join, turn)));
        } else if (wasRemoved(group, join, subscription)) {
            turn.reject(reply, ConsumerGroupErrors.unknownMember(group.id(), join.memberId()));
        } else if (!join.memberId().isEmpty()) {
            join(group, join, subscription, reply, turn);

        } else {
            join(group, join.withMemberId(newMemberId(join, turn)), subscription, reply, turn);
        }
    }

    /**
     * Issued member ids are not stored, so an unknown id may be new. It is not new if the client
     * reports owned partitions: they may belong to another member by now, and the client could
     * commit for them if it were admitted. Kafka admits it; here it is rejected, so that it drops
     * those partitions.
     */
    private static boolean wasRemoved(
            ConsumerGroup group, Join join, EmbeddedSubscription subscription) {
        return join.instanceId() == null
                && group.member(join.memberId()) == null
                && !subscription.ownsNothing();
    }

    private static String newMemberId(Join join, Turn<GroupEntry> turn) {
        return Objects.requireNonNullElse(join.instanceId(), join.clientId()) + "-" + turn.newId();
    }

    private static OfferedProtocol preferred(Join join) {
        return join.protocols().getFirst();
    }

    private @Nullable Rejection validate(ConsumerGroup group, Join join) {
        if (conversions.policy() == MigrationPolicy.DISABLED) {
            return new Rejection(
                    ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                    ("group %s has members with group.protocol consumer, and group.consumer.migration.policy is"
                                    + " disabled: set group.protocol=consumer, or stop them first")
                            .formatted(group.id()));
        }
        if (settings.get().validateSessionTimeout(join.sessionTimeoutMs())
                instanceof Rejection why) {
            return why;
        }
        int sizeMax = settings.get().consumerMaxSize();
        if (group.size() >= sizeMax && group.member(join.memberId()) == null) {
            return MemberChecks.full(group.type(), sizeMax);
        }
        boolean canTakePart =
                join.protocolType().equals(CONSUMER)
                        && !join.protocols().isEmpty()
                        && group.sharesProtocolWith(join.protocols());
        if (!canTakePart) {
            return new Rejection(
                    ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                    ("group %s is a consumer group and supports none of the protocols %s of protocol type %s: all"
                                    + " members must support a common protocol")
                            .formatted(
                                    group.id(),
                                    join.protocols().stream().map(OfferedProtocol::name).toList(),
                                    join.protocolType()));
        }
        return join.instanceId() == null || join.memberId().isEmpty()
                ? null
                : ClassicMemberRequests.validateInstance(group, join.memberId(), join.instanceId());
    }

    private static Rejection unreadable(
            ConsumerGroup group, Join join, MalformedConsumerProtocolException why) {
        return new Rejection(
                ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                ("cannot parse the subscription of a member of group %s with protocol %s, %s: use one of"
                                + " Kafka's assignors")
                        .formatted(group.id(), preferred(join).name(), why.getMessage()));
    }

    private void join(
            ConsumerGroup group,
            Join join,
            EmbeddedSubscription subscription,
            Reply<JoinResult> reply,
            Turn<GroupEntry> turn) {
        String memberId = join.memberId();
        ConsumerMember before =
                join.instanceId() == null
                        ? group.member(memberId)
                        : group.staticMember(join.instanceId());
        MemberSubscription wanted = wanted(before, join, subscription);
        Rejection tooLarge = turn.rejection(new MemberSubscribed(group.id(), memberId, wanted));
        if (tooLarge != null) {
            turn.reject(reply, tooLarge);
            return;
        }
        boolean isReplaced = before != null && !before.id().equals(memberId);
        if (before != null && isReplaced) {
            removal.replace(group, before, memberId, turn);
        }
        ConsumerMember known = group.member(memberId);
        if (known == null || !known.subscription().equals(wanted)) {
            turn.write(new MemberSubscribed(group.id(), memberId, wanted));
        }
        Regexes.dropIfUnused(group, before == null ? null : before.subscription().regex(), turn);
        if (isReplaced && conversions.canDowngrade(List.copyOf(group.members()))) {
            conversions.downgrade(group, turn);
            conversions.rejoin(join, reply, turn);
            return;
        }
        epochs.advance(
                group,
                !wanted.hasSameTopicsAs(before == null ? null : before.subscription()),
                turn);
        reconciler.step(
                group,
                memberId,
                EmbeddedAssignment.partitionSet(subscription.owned(), turn.image()),
                turn);
        respond(group, memberId, wanted, reply, turn);
    }

    private static MemberSubscription wanted(
            @Nullable ConsumerMember before, Join join, EmbeddedSubscription subscription) {
        MemberSubscription was = before == null ? null : before.subscription();
        String rackId = subscription.rackId();
        String instanceId = join.instanceId();
        return new MemberSubscription(
                instanceId == null && was != null ? was.instanceId() : instanceId,
                rackId == null && was != null ? was.rackId() : rackId,
                join.clientId(),
                join.clientHost(),
                subscription.topics(),
                "",
                join.rebalanceTimeoutMs(),
                was == null ? null : was.assignor(),
                new ClassicMemberState(join.sessionTimeoutMs(), join.protocols()));
    }

    private void respond(
            ConsumerGroup group,
            String memberId,
            MemberSubscription subscription,
            Reply<JoinResult> reply,
            Turn<GroupEntry> turn) {
        ConsumerMember member = Objects.requireNonNull(group.member(memberId), "it has joined");
        sessions.renew(group, member, turn);
        sessions.awaitSync(group, member, turn);
        ClassicMemberState classic =
                Objects.requireNonNull(subscription.classic(), "it has just said");
        turn.succeed(
                reply,
                new Joined(
                        memberId,
                        member.epoch(),
                        CONSUMER,
                        classic.preferred().name(),
                        "",
                        List.of(),
                        false));
    }
}
