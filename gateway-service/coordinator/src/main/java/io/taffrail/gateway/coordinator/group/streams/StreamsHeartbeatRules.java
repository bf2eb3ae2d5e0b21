package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.CurrentAssignment;
import io.taffrail.gateway.coordinator.group.consumer.MemberChecks;
import io.taffrail.gateway.coordinator.group.consumer.MemberState;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.MemberJoined;
import io.taffrail.gateway.coordinator.group.topology.StreamsStatus;
import io.taffrail.gateway.coordinator.group.topology.StreamsStatus.Code;
import io.taffrail.gateway.coordinator.group.topology.TopologyPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Applies a valid heartbeat: updates the group epoch, the member, the targets and the member's
 * tasks, each only if it has changed.
 */
final class StreamsHeartbeatRules {
    private StreamsHeartbeatRules() {}

    static StreamsHeartbeatResult apply(
            StreamsGroup group,
            StreamsHeartbeat beat,
            StreamsSettings settings,
            Turn<GroupEntry> turn) {
        StreamsMember before = MemberChecks.find(group, beat);
        if (beat.isLeave()) {
            group.remember(beat);
            StreamsSessions.leave(group, Objects.requireNonNull(before), beat.memberEpoch(), turn);
            return new StreamsHeartbeatResult(
                    beat.memberEpoch(), 0, null, List.of(), 0, null, null);
        }
        if (!group.hasMembers() && !group.isDelayed() && settings.initialDelayMs() > 0) {
            group.delay(true);
            turn.schedule(new StreamsTimer.InitialDelay(group.id()), settings.initialDelayMs());
        }
        StreamsProfile profile = StreamsProfile.after(before, beat);
        boolean needsRebalance = before == null || profile.needsRebalanceAfter(before.profile());
        StreamsTargets.advance(group, needsRebalance ? profile : null, settings, turn);
        var joined = new MemberJoined(group.id(), beat.memberId(), profile);
        if (before != null && before.isReplaceable()) {
            StreamsSessions.replace(group, before, joined, turn);
        } else if (before == null || !before.profile().equals(profile)) {
            turn.write(joined);
        }
        group.remember(beat);
        StreamsTargets.assignIfDue(group, turn);
        StreamsSessions.renew(group, beat.memberId(), settings, turn);
        return reconcile(group, beat, settings, turn);
    }

    private static StreamsHeartbeatResult reconcile(
            StreamsGroup group,
            StreamsHeartbeat beat,
            StreamsSettings settings,
            Turn<GroupEntry> turn) {
        StreamsMember member =
                Objects.requireNonNull(group.member(beat.memberId()), "it has joined");
        CurrentAssignment next = TaskReconciliation.next(group, member, beat);
        if (!next.equals(member.assignment())) {
            StreamsSessions.assign(group, member, next, turn);
        }
        PartitionSet tasks = next.assigned().partitions();
        // A client reports its tasks after every error, which may have been a lost response.
        boolean sendsTasks = beat.owned() != null || !tasks.equals(member.tasks());
        TopologyPlan plan = group.plan(turn.image());
        // Kafka Streams waits only two intervals for a missing source topic.
        boolean isWaiting =
                plan.problem() == null
                        && (group.isDelayed() || next.state() == MemberState.UNRELEASED_PARTITIONS);
        int intervalMs = settings.heartbeatIntervalMs();
        QueryEndpoints endpoints = group.endpoints(turn);
        return new StreamsHeartbeatResult(
                next.epoch(),
                isWaiting
                        ? Math.min(intervalMs, StreamsHeartbeatResult.WAITING_INTERVAL_MS)
                        : intervalMs,
                sendsTasks ? tasks : null,
                statuses(group, member.profile(), plan, settings),
                endpoints.epoch(),
                endpoints.epoch() == beat.endpointsEpoch() ? null : endpoints.served(),
                plan);
    }

    private static List<StreamsStatus> statuses(
            StreamsGroup group,
            StreamsProfile member,
            TopologyPlan plan,
            StreamsSettings settings) {
        List<StreamsStatus> statuses = new ArrayList<>();
        if (member.topologyEpoch() < plan.topology().epoch()) {
            statuses.add(
                    new StreamsStatus(
                            Code.STALE_TOPOLOGY,
                            "The member has topology epoch %d, but the group has %d: update the instance."
                                    .formatted(member.topologyEpoch(), plan.topology().epoch())));
        }
        if (group.isDelayed()) {
            statuses.add(
                    new StreamsStatus(
                            Code.ASSIGNMENT_DELAYED,
                            "The group waits for more members (streams.initial.rebalance.delay.ms)."));
        }
        if (plan.problem() != null) {
            statuses.add(plan.problem());
        }
        if (group.shutdownRequester() != null) {
            statuses.add(
                    new StreamsStatus(
                            Code.SHUTDOWN_APPLICATION,
                            "Member "
                                    + group.shutdownRequester()
                                    + " failed, and requested a shutdown of all instances."));
        }
        List<String> missing =
                settings.requiredTags().stream()
                        .filter(tag -> !member.tags().containsKey(tag))
                        .toList();
        if (!missing.isEmpty()) {
            statuses.add(
                    new StreamsStatus(
                            Code.MISSING_CLIENT_TAGS,
                            "The member lacks the tags "
                                    + missing
                                    + ": set client.tag.NAME for each."));
        }
        return statuses;
    }
}
