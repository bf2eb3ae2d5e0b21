package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.Call;
import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.Group;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.Groups;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The KIP-848 protocol for the groups of one coordinator partition. Single-threaded, like its state
 * machine.
 */
public final class ConsumerProtocol {

    private final Groups groups;
    private final Supplier<GroupSettings> settings;
    private final ConsumerHeartbeatRules heartbeats;
    private final MemberTimeouts sessions;
    private final MemberRemoval removal;
    private final GatewayMembers gatewayMembers;
    private final ClassicJoins classicJoins;
    private final ClassicMemberRequests classicRequests;
    private final ConsumerGroupReplay replay;
    private final Regexes regexes = new Regexes();

    /**
     * @param groups the partition's groups, shared with the classic protocol
     */
    public ConsumerProtocol(Groups groups, Supplier<GroupSettings> settings) {
        this(groups, settings, Conversions.NONE);
    }

    /**
     * @param groups the partition's groups, shared with the classic protocol
     * @param conversions converts groups from and to the classic protocol
     */
    public ConsumerProtocol(
            Groups groups, Supplier<GroupSettings> settings, Conversions conversions) {
        this.groups = groups;
        this.settings = settings;
        this.removal = new MemberRemoval(conversions);
        this.gatewayMembers = new GatewayMembers(removal);
        this.sessions = new MemberTimeouts(settings, removal);
        var epochs = new GroupEpochs(settings, regexes);
        var reconciler = new Reconciler(sessions);
        this.heartbeats =
                new ConsumerHeartbeatRules(
                        groups, settings, epochs, sessions, removal, reconciler, conversions);
        this.classicJoins =
                new ClassicJoins(settings, epochs, sessions, removal, reconciler, conversions);
        this.classicRequests = new ClassicMemberRequests(epochs, sessions, removal);
        this.replay = new ConsumerGroupReplay(groups, regexes);
    }

    /** Whether this protocol handles classic members' requests for that group. */
    public boolean serves(String groupId) {
        ConsumerGroup group = find(groupId);
        return group != null && group.hasMembers();
    }

    /**
     * Handles a request from a member that uses the classic protocol.
     *
     * @param request for a group for which {@link #serves} is true
     */
    public void handleClassic(Call<?> call, ClassicRequest<?> request, Turn<GroupEntry> turn) {
        ConsumerGroup group =
                Objects.requireNonNull(find(request.groupId()), "a group that is served");
        switch (request) {
            case ClassicRequest.Join join ->
                    classicJoins.handle(group, join, call.replyTo(join), turn);
            case ClassicRequest.Sync sync ->
                    classicRequests.sync(group, sync, call.replyTo(sync), turn);
            case ClassicRequest.Heartbeat beat ->
                    classicRequests.heartbeat(group, beat, call.replyTo(beat), turn);
            case ClassicRequest.Leave leave ->
                    classicRequests.leave(group, leave, call.replyTo(leave), turn);
            case ClassicRequest.Describe describe ->
                    turn.reject(
                            call.replyTo(describe),
                            ErrorCode.GROUP_ID_NOT_FOUND,
                            "Group " + describe.groupId() + " is not a classic group.");
        }
    }

    public void handle(Call<? extends ConsumerRequest<?>> call, Turn<GroupEntry> turn) {
        switch (call.request()) {
            case Heartbeat heartbeat -> handle(heartbeat, call.replyTo(heartbeat), turn);
            case DescribeConsumerGroup requested -> {
                Reply<ConsumerGroupDescription> reply = call.replyTo(requested);
                ConsumerGroup group = find(requested.groupId());
                if (group == null) {
                    turn.reject(reply, notFoundError(requested.groupId()));
                } else {
                    turn.succeed(
                            reply, ConsumerGroupDescriber.of(group, settings.get().assignors()));
                }
            }
        }
    }

    private void handle(
            Heartbeat requested, Reply<ConsumerHeartbeatResult> reply, Turn<GroupEntry> turn) {
        Rejection rejection = HeartbeatChecks.validate(requested, settings.get().assignors());
        if (rejection == null) {
            rejection = GatewayMembers.validate(requested, turn.image());
        }
        if (rejection != null) {
            turn.reject(reply, rejection);
            return;
        }
        Heartbeat heartbeat =
                requested.memberId().isEmpty()
                        ? requested.withMemberId(newMemberId(turn.newId()))
                        : requested;
        if (!heartbeat.isLeave()) {
            heartbeats.handle(heartbeat, reply, turn);
            return;
        }
        ConsumerGroup group = find(heartbeat.groupId());
        if (group == null) {
            turn.reject(reply, notFoundError(heartbeat.groupId()));
        } else {
            removal.leave(group, heartbeat, reply, turn);
        }
    }

    /** In the format of Kafka's ids: URL-safe base64 without padding. */
    private static String newMemberId(UUID id) {
        ByteBuffer bytes =
                ByteBuffer.allocate(16)
                        .putLong(id.getMostSignificantBits())
                        .putLong(id.getLeastSignificantBits());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }

    public void expire(ConsumerTimer timer, Turn<GroupEntry> turn) {
        ConsumerGroup group = find(timer.groupId());
        if (group != null) {
            sessions.expire(group, timer, turn);
        }
    }

    public void replay(ConsumerEntry entry) {
        replay.apply(entry);
    }

    public void onLoaded(Turn<GroupEntry> turn) {
        for (Group group : groups.all()) {
            if (group.membership() instanceof ConsumerGroup ours) {
                sessions.onLoaded(ours, turn);
                gatewayMembers.onLoaded(ours, turn);
            }
        }
    }

    /**
     * A group's epoch advances at its next heartbeat, which then gets the new assignment. Members
     * whose gateway has ended are removed at once.
     */
    public void onMetadata(MetadataImage before, Turn<GroupEntry> turn) {
        regexes.onMetadata(before, turn.image());
        gatewayMembers.onMetadata(groups, before, turn);
    }

    private @Nullable ConsumerGroup find(String groupId) {
        Group group = groups.find(groupId);
        return group != null && group.membership() instanceof ConsumerGroup ours ? ours : null;
    }

    private Rejection notFoundError(String groupId) {
        Group group = groups.find(groupId);
        return group == null || group.membership() == null
                ? ConsumerGroupErrors.unknownGroup(groupId)
                : ConsumerGroupErrors.otherProtocol(groupId);
    }
}
