package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerTimer.JoinTimer;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerTimer.RevocationTimer;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerTimer.SessionTimer;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerTimer.SyncTimer;
import io.taffrail.protocol.wire.GroupRebalances.Cause;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The session, revocation, rejoin and sync timeouts of members. Timers are not in the log, so every
 * member gets its full timeout again after a load.
 */
final class MemberTimeouts {

    private static final Logger LOG = LoggerFactory.getLogger(MemberTimeouts.class);

    private final Supplier<GroupSettings> settings;
    private final MemberRemoval removal;

    MemberTimeouts(Supplier<GroupSettings> settings, MemberRemoval removal) {
        this.settings = settings;
        this.removal = removal;
    }

    void renew(ConsumerGroup group, ConsumerMember member, Turn<GroupEntry> turn) {
        turn.schedule(new SessionTimer(group.id(), member.id()), sessionTimeoutMs(group, member));
    }

    private int sessionTimeoutMs(ConsumerGroup group, ConsumerMember member) {
        ClassicMemberState classic = member.subscription().classic();
        return classic == null
                ? settings.get().timesOf(group.id()).sessionTimeoutMs()
                : classic.sessionTimeoutMs();
    }

    void awaitRevocation(ConsumerGroup group, ConsumerMember member, Turn<GroupEntry> turn) {
        turn.schedule(new RevocationTimer(group.id(), member.id()), rebalanceTimeoutMs(member));
    }

    /** The timeout runs from the first instruction to rejoin, however many requests follow. */
    void awaitJoin(ConsumerGroup group, ConsumerMember member, Turn<GroupEntry> turn) {
        if (group.beginAwaitingJoin(member.id())) {
            turn.schedule(new JoinTimer(group.id(), member.id()), rebalanceTimeoutMs(member));
        }
    }

    void awaitSync(ConsumerGroup group, ConsumerMember member, Turn<GroupEntry> turn) {
        group.endAwaitingJoin(member.id());
        turn.cancel(new JoinTimer(group.id(), member.id()));
        turn.schedule(new SyncTimer(group.id(), member.id()), rebalanceTimeoutMs(member));
    }

    static void onSynced(ConsumerGroup group, ConsumerMember member, Turn<GroupEntry> turn) {
        turn.cancel(new SyncTimer(group.id(), member.id()));
    }

    static void cancelAll(ConsumerGroup group, ConsumerMember member, Turn<GroupEntry> turn) {
        ConsumerGroup.cancelTimers(group.id(), member.id(), turn);
    }

    private static int rebalanceTimeoutMs(ConsumerMember member) {
        return Math.max(0, member.subscription().rebalanceTimeoutMs());
    }

    void onLoaded(ConsumerGroup group, Turn<GroupEntry> turn) {
        for (ConsumerMember member : group.members()) {
            renew(group, member, turn);
            if (member.assignment().state() == MemberState.UNREVOKED_PARTITIONS) {
                awaitRevocation(group, member, turn);
            }
        }
    }

    void expire(ConsumerGroup group, ConsumerTimer timer, Turn<GroupEntry> turn) {
        ConsumerMember member = group.member(timer.memberId());
        if (member == null) {
            return;
        }
        boolean isGone =
                switch (timer) {
                    case SessionTimer _ -> true;
                    case RevocationTimer _ ->
                            member.assignment().state() == MemberState.UNREVOKED_PARTITIONS;
                    case JoinTimer _, SyncTimer _ -> member.usesClassicProtocol();
                };
        if (isGone) {
            LOG.info(
                    "group {} removed member {} with epoch {}: {}",
                    group.id(),
                    member.id(),
                    member.epoch(),
                    switch (timer) {
                        case SessionTimer _ -> "its session timed out";
                        case RevocationTimer _ -> "it did not revoke its partitions in time";
                        case JoinTimer _ -> "it did not rejoin in time";
                        case SyncTimer _ -> "it did not sync in time";
                    });
            boolean isSilent = timer instanceof SessionTimer;
            group.recentRebalances()
                    .add(
                            turn.now(),
                            isSilent ? Cause.SESSION_TIMEOUT : Cause.REBALANCE_TIMEOUT,
                            member.subscription().clientId(),
                            isSilent
                                    ? sessionTimeoutMs(group, member)
                                    : rebalanceTimeoutMs(member));
            removal.remove(group, List.of(member), turn);
        }
    }
}
