package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.Call;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.Group;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupMembership;
import io.taffrail.gateway.coordinator.group.Groups;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.GroupEpoch;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.TopologySet;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.wire.GroupRebalances.Cause;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the streams group of each request, timer and log entry of one coordinator partition. */
public final class StreamsProtocol {
    private final Groups groups;
    private final Function<String, StreamsSettings> settings;

    public StreamsProtocol(Groups groups, Function<String, StreamsSettings> settings) {
        this.groups = groups;
        this.settings = settings;
    }

    /** Whether the group has members of this protocol, so that it cannot change its type. */
    public boolean serves(String groupId) {
        return membership(groupId) instanceof StreamsGroup group && group.hasMembers();
    }

    public void handle(Call<?> call, StreamsRequest<?> request, Turn<GroupEntry> turn) {
        GroupMembership found = membership(request.groupId());
        switch (request) {
            case StreamsHeartbeat beat ->
                    turn.respond(call.replyTo(beat), heartbeat(beat, found, turn));
            case StreamsRequest.Describe describe -> {
                if (found instanceof StreamsGroup group) {
                    turn.succeed(call.replyTo(describe), group.describe(turn.image()));
                } else {
                    turn.reject(
                            call.replyTo(describe),
                            StreamsChecks.notFound(request.groupId(), found));
                }
            }
        }
    }

    private CallResult<StreamsHeartbeatResult> heartbeat(
            StreamsHeartbeat beat, @Nullable GroupMembership found, Turn<GroupEntry> turn) {
        StreamsSettings own = settings.apply(beat.groupId());
        Rejection rejection = StreamsChecks.validate(beat, found, own, turn);
        if (rejection != null) {
            return CallResult.failure(rejection);
        }
        if (found != null && !(found instanceof StreamsGroup)) {
            found.erase(turn);
        }
        StreamsGroup group = getOrCreate(beat.groupId());
        if (beat.isJoin() && !group.hasTopology()) {
            turn.write(new TopologySet(group.id(), beat.topology()));
        }
        return CallResult.of(StreamsHeartbeatRules.apply(group, beat, own, turn));
    }

    public void expire(StreamsTimer timer, Turn<GroupEntry> turn) {
        if (!(membership(timer.groupId()) instanceof StreamsGroup group)) {
            return;
        }
        StreamsSettings own = settings.apply(group.id());
        switch (timer) {
            case StreamsTimer.Session ended ->
                    StreamsSessions.expire(
                            group, ended.memberId(), Cause.SESSION_TIMEOUT, own, turn);
            case StreamsTimer.Revocation late ->
                    StreamsSessions.expire(
                            group, late.memberId(), Cause.REBALANCE_TIMEOUT, own, turn);
            case StreamsTimer.InitialDelay _ -> group.delay(false);
        }
    }

    /** A tombstone may be all that is left of a group, and then creates nothing. */
    public void replay(StreamsEntry entry) {
        String groupId = entry.groupId();
        if (entry.value() == null && !(membership(groupId) instanceof StreamsGroup)) {
            return;
        }
        if (entry instanceof GroupEpoch && entry.value() == null) {
            groups.getOrCreate(groupId).membership(null);
            groups.removeIfUnused(groupId);
        } else {
            getOrCreate(groupId).replay(entry);
        }
    }

    public void onLoaded(Turn<GroupEntry> turn) {
        for (Group each : groups.all()) {
            if (each.membership() instanceof StreamsGroup group && group.hasMembers()) {
                // A commit needs the plan, and can arrive before the first heartbeat.
                group.plan(turn.image());
                StreamsSessions.onLoaded(group, settings.apply(group.id()), turn);
            }
        }
    }

    private @Nullable GroupMembership membership(String groupId) {
        Group group = groups.find(groupId);
        return group == null ? null : group.membership();
    }

    private StreamsGroup getOrCreate(String groupId) {
        if (membership(groupId) instanceof StreamsGroup group) {
            return group;
        }
        var group = new StreamsGroup(groupId);
        groups.getOrCreate(groupId).membership(group);
        return group;
    }
}
