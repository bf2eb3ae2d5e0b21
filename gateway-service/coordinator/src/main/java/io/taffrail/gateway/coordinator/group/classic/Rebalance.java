package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.classic.ClassicTimer.JoinPhaseEnds;
import io.taffrail.gateway.coordinator.group.classic.ClassicTimer.SyncPhaseEnds;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a group to its next generation: all members must rejoin, and when they have or the timeout
 * expires, the remaining members form the generation.
 */
final class Rebalance {

    private static final Logger LOG = LoggerFactory.getLogger(Rebalance.class);

    private final Supplier<GroupSettings> settings;

    Rebalance(Supplier<GroupSettings> settings) {
        this.settings = settings;
    }

    /** Starts a rebalance, or completes the one in progress if all members have joined. */
    void startOrContinue(ClassicGroup group, Trigger trigger, Turn<GroupEntry> turn) {
        if (group.is(ClassicState.PREPARING_REBALANCE)) {
            if (trigger.cause().isTimeout()) {
                onMemberLost(group, trigger, turn);
            }
            endIfComplete(group, turn);
        } else {
            group.recentRebalances()
                    .add(turn.now(), trigger.cause(), trigger.client(), trigger.timeoutMs());
            begin(group, trigger.description(), turn);
        }
    }

    private static void onMemberLost(ClassicGroup group, Trigger trigger, Turn<GroupEntry> turn) {
        group.recentRebalances()
                .onMemberLost(turn.now(), trigger.cause(), trigger.client(), trigger.timeoutMs());
    }

    private void begin(ClassicGroup group, String reason, Turn<GroupEntry> turn) {
        LOG.info(
                "group {} is rebalancing after generation {}: {}",
                group.id(),
                group.generation(),
                reason);
        for (ClassicMember member : group.members()) {
            if (member.isAwaitingSync()) {
                PendingReplies.rejectSync(member, MemberValidation.rebalancing(group), turn);
                // Its session was not renewed while it waited, and may have expired or be about to.
                MemberSessions.renew(group, member, turn);
            }
        }
        turn.cancel(new SyncPhaseEnds(group.id()));
        if (group.is(ClassicState.EMPTY)) {
            int delayMs = settings.get().initialRebalanceDelayMs();
            group.beginPreparing(
                    InitialRebalance.begin(delayMs, group.rebalanceTimeoutMs()), turn.nowMs());
            turn.schedule(new JoinPhaseEnds(group.id()), delayMs);
            return;
        }
        group.beginPreparing(null, turn.nowMs());
        if (group.haveAllJoined()) {
            end(group, turn);
        } else {
            turn.schedule(new JoinPhaseEnds(group.id()), group.rebalanceTimeoutMs());
        }
    }

    /** An initial rebalance waits for its whole delay, since more members may join. */
    void endIfComplete(ClassicGroup group, Turn<GroupEntry> turn) {
        boolean canEnd =
                group.is(ClassicState.PREPARING_REBALANCE) && group.firstRebalance() == null;
        if (canEnd && group.haveAllJoined()) {
            end(group, turn);
        }
    }

    void onJoinPhaseEnds(ClassicGroup group, Turn<GroupEntry> turn) {
        if (!group.is(ClassicState.PREPARING_REBALANCE)) {
            return;
        }
        InitialRebalance first = group.firstRebalance();
        if (first != null && first.continues()) {
            InitialRebalance next = first.next(settings.get().initialRebalanceDelayMs());
            group.firstRebalance(next);
            turn.schedule(new JoinPhaseEnds(group.id()), next.delayMs());
        } else {
            end(group, turn);
        }
    }

    private void end(ClassicGroup group, Turn<GroupEntry> turn) {
        turn.cancel(new JoinPhaseEnds(group.id()));
        removeUnjoinedMembers(group, turn);
        if (!group.hasMembers()) {
            LOG.info("group {} is empty after generation {}", group.id(), group.generation());
            turn.write(group.writtenEmpty(turn.nowMs()));
            return;
        }
        if (!electLeader(group)) {
            // Only static members are left, and none has rejoined. Wait until they do or their
            // sessions expire.
            turn.schedule(new JoinPhaseEnds(group.id()), group.rebalanceTimeoutMs());
            return;
        }
        group.beginGeneration(turn.nowMs());
        LOG.info(
                "group {} started generation {} with {} members and leader {}",
                group.id(),
                group.generation(),
                group.members().size(),
                group.leader());
        for (ClassicMember member : group.members()) {
            PendingReplies.completeJoin(member, JoinResponses.to(group, member), turn);
            member.markKnown();
            MemberSessions.renew(group, member, turn);
        }
        turn.schedule(new SyncPhaseEnds(group.id()), group.rebalanceTimeoutMs());
    }

    /** Static members are kept until their sessions expire, because they may only be restarting. */
    private static void removeUnjoinedMembers(ClassicGroup group, Turn<GroupEntry> turn) {
        for (ClassicMember member : List.copyOf(group.members())) {
            if (!member.isAwaitingJoin() && !member.isStatic()) {
                LOG.info("group {} removed {}, which did not rejoin", group.id(), member.id());
                onMemberLost(group, Trigger.rebalanceTimeout(member, "it did not rejoin"), turn);
                group.remove(member.id());
                MemberSessions.end(group, member.id(), turn);
            }
        }
    }

    /**
     * The leader must be a member that awaits a join response. Returns false if none has joined.
     */
    private static boolean electLeader(ClassicGroup group) {
        String leader = group.leader();
        ClassicMember current = leader == null ? null : group.find(leader);
        if (current != null && current.isAwaitingJoin()) {
            return true;
        }
        for (ClassicMember member : group.members()) {
            if (member.isAwaitingJoin()) {
                group.lead(member.id());
                return true;
            }
        }
        return false;
    }
}
