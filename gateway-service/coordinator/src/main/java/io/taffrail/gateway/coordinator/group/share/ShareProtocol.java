package io.taffrail.gateway.coordinator.group.share;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.Call;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.Group;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.Groups;
import io.taffrail.gateway.coordinator.group.share.ShareEntry.Member;
import io.taffrail.gateway.coordinator.group.share.ShareEntry.Topic;
import io.taffrail.gateway.coordinator.group.share.ShareRequest.Assigned;
import io.taffrail.gateway.coordinator.group.share.ShareRequest.Description;
import io.taffrail.gateway.coordinator.group.share.ShareRequest.Heartbeat;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The share groups of one coordinator partition. Every member is assigned all partitions of its
 * topics, so no assignment is stored and nothing is revoked. A member with an older epoch is sent
 * its assignment.
 */
public final class ShareProtocol {

    private static final int JOIN = 0;
    private static final int LEAVE = -1;

    /** The timer that removes a member whose session has expired. */
    public record SessionEnds(String groupId, String memberId) {}

    private final Groups groups;
    private final Function<String, ShareLimits> limits;

    public ShareProtocol(Groups groups, Function<String, ShareLimits> limits) {
        this.groups = groups;
        this.limits = limits;
    }

    public @Nullable ShareGroup find(String groupId) {
        Group group = groups.find(groupId);
        return group != null && group.membership() instanceof ShareGroup ours ? ours : null;
    }

    public void handle(Call<?> call, ShareRequest<?> request, Turn<GroupEntry> turn) {
        switch (request) {
            case Heartbeat beat -> turn.respond(call.replyTo(beat), heartbeat(beat, turn));
            case ShareRequest.Describe requested ->
                    turn.respondIfCurrent(
                            call.replyTo(requested),
                            existing(requested.groupId()).map(ShareGroup::describe));
            case ShareRequest.Register requested ->
                    turn.respondIfCurrent(call.replyTo(requested), register(requested, turn));
            case ShareRequest.RemoveTopics requested ->
                    turn.respondIfCurrent(
                            call.replyTo(requested),
                            existing(requested.groupId())
                                    .flatMap(ShareProtocol::empty)
                                    .map(group -> removeTopics(group, requested, turn)));
        }
    }

    private ShareRequest.Description removeTopics(
            ShareGroup group, ShareRequest.RemoveTopics request, Turn<GroupEntry> turn) {
        var kept = group.topics.stream().filter(each -> !request.topicIds().contains(each.id()));
        setTopics(group, kept.toList(), turn);
        return group.describe();
    }

    /** Returns a rejection if a share group with that id cannot exist, or else null. */
    private @Nullable Rejection validate(String groupId) {
        if (groupId.isEmpty()) {
            return new Rejection(ErrorCode.INVALID_GROUP_ID, "the group id is empty: set group.id");
        }
        return groups.find(groupId) != null && find(groupId) == null
                ? new Rejection(
                        ErrorCode.GROUP_ID_NOT_FOUND,
                        "group "
                                + groupId
                                + " is a consumer group, not a share group: use another group id")
                : null;
    }

    private CallResult<ShareGroup> existing(String groupId) {
        Rejection rejection = validate(groupId);
        ShareGroup group = find(groupId);
        if (rejection != null) {
            return CallResult.failure(rejection);
        }
        return group == null
                ? CallResult.failure(
                        ErrorCode.GROUP_ID_NOT_FOUND, "share group " + groupId + " does not exist")
                : CallResult.of(group);
    }

    private static CallResult<ShareGroup> empty(ShareGroup group) {
        return group.hasMembers()
                ? CallResult.failure(
                        ErrorCode.NON_EMPTY_GROUP,
                        "group " + group.id + " has active members: stop them first")
                : CallResult.of(group);
    }

    private CallResult<Description> register(
            ShareRequest.Register requested, Turn<GroupEntry> turn) {
        ShareGroup before = find(requested.groupId());
        if (before != null && requested.mustBeEmpty() && before.hasMembers()) {
            return empty(before).map(ShareGroup::describe);
        }
        List<Topic> topics = merged(before, requested.topics(), turn.image());
        Rejection rejection = validate(requested.groupId());
        rejection =
                rejection != null
                        ? rejection
                        : turn.rejection(new ShareEntry.Topics(requested.groupId(), topics));
        if (rejection != null) {
            return CallResult.failure(rejection);
        }
        ShareGroup group = before != null ? before : advance(requested.groupId(), turn);
        setTopics(group, topics, turn);
        return CallResult.of(group.describe());
    }

    private static List<Topic> merged(
            @Nullable ShareGroup group, List<Topic> added, MetadataImage image) {
        Map<UUID, Topic> all = new LinkedHashMap<>();
        if (group != null) {
            group.topics.stream()
                    .filter(each -> image.topic(each.id()) != null)
                    .forEach(each -> all.put(each.id(), each));
        }
        added.forEach(each -> all.put(each.id(), each));
        return List.copyOf(all.values());
    }

    private void setTopics(ShareGroup group, List<Topic> topics, Turn<GroupEntry> turn) {
        if (!topics.equals(group.topics)) {
            turn.write(new ShareEntry.Topics(group.id, topics));
            advance(group.id, turn);
        }
    }

    private ShareGroup advance(String groupId, Turn<GroupEntry> turn) {
        ShareGroup before = find(groupId);
        turn.write(new ShareEntry.Epoch(groupId, before == null ? 1 : before.epoch + 1));
        return Objects.requireNonNull(find(groupId));
    }

    private CallResult<Assigned> heartbeat(Heartbeat beat, Turn<GroupEntry> turn) {
        ShareGroup group = find(beat.groupId());
        Member before = group == null ? null : group.members.get(beat.memberId());
        ShareLimits allowed = limits.apply(beat.groupId());
        Rejection rejection = validate(beat.groupId());
        rejection = rejection != null ? rejection : validate(beat, group, before, allowed);
        if (rejection != null) {
            return CallResult.failure(rejection);
        }
        var session = new SessionEnds(beat.groupId(), beat.memberId());
        if (beat.memberEpoch() == LEAVE) {
            turn.cancel(session);
            expire(session, turn);
            return CallResult.of(new Assigned(LEAVE, 0, null));
        }
        List<String> names =
                beat.topicNames() != null
                        ? beat.topicNames().stream().distinct().sorted().toList()
                        : Objects.requireNonNull(before).topicNames();
        var member =
                new Member(
                        beat.rackId() != null || before == null ? beat.rackId() : before.rackId(),
                        beat.clientId(),
                        beat.clientHost(),
                        names);
        var joined = new ShareEntry.Joined(beat.groupId(), beat.memberId(), member);
        List<Topic> assigned = assigned(member, turn.image());
        List<Topic> topics = merged(group, assigned, turn.image());
        if (!member.equals(before) || group == null || !topics.equals(group.topics)) {
            Rejection tooLarge = turn.rejection(joined);
            tooLarge =
                    tooLarge != null
                            ? tooLarge
                            : turn.rejection(new ShareEntry.Topics(beat.groupId(), topics));
            if (tooLarge != null) {
                return CallResult.failure(tooLarge);
            }
            group = advance(beat.groupId(), turn);
            turn.write(joined);
            turn.write(new ShareEntry.Topics(group.id, topics));
        }
        turn.schedule(session, allowed.sessionTimeoutMs());
        return CallResult.of(
                new Assigned(
                        group.epoch,
                        allowed.heartbeatIntervalMs(),
                        beat.memberEpoch() != group.epoch || beat.topicNames() != null
                                ? assigned
                                : null));
    }

    public static List<Topic> assigned(Member member, MetadataImage image) {
        return member.topicNames().stream()
                .map(image::topic)
                .filter(Objects::nonNull)
                .map(Topic::of)
                .toList();
    }

    private static @Nullable Rejection validate(
            Heartbeat beat,
            @Nullable ShareGroup group,
            @Nullable Member member,
            ShareLimits allowed) {
        boolean isJoin = beat.memberEpoch() == JOIN;
        if (beat.memberId().isEmpty()
                || beat.memberEpoch() < LEAVE
                || (isJoin && (beat.topicNames() == null || beat.topicNames().isEmpty()))) {
            return new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "the heartbeat is invalid: send a member id, an epoch of at least -1, and topics when joining");
        }
        if (allowed.isFiltered() && beat.memberEpoch() != LEAVE) {
            return ShareConfigs.filteredGroup(beat.groupId());
        }
        if (isJoin) {
            return group == null || member != null || group.memberCount() < allowed.maxSize()
                    ? null
                    : new Rejection(
                            ErrorCode.GROUP_MAX_SIZE_REACHED,
                            "group %s has %d members, the limit of group.share.max.size: increase it"
                                    .formatted(group.id, group.memberCount()));
        }
        if (group == null || member == null) {
            return new Rejection(
                    ErrorCode.UNKNOWN_MEMBER_ID,
                    "group %s has no member %s: join again"
                            .formatted(beat.groupId(), beat.memberId()));
        }
        return beat.memberEpoch() <= group.epoch
                ? null
                : new Rejection(
                        ErrorCode.FENCED_MEMBER_EPOCH,
                        "member epoch %d is above the group epoch %d: join again"
                                .formatted(beat.memberEpoch(), group.epoch));
    }

    public void expire(SessionEnds session, Turn<GroupEntry> turn) {
        ShareGroup group = find(session.groupId);
        if (group != null && group.members.containsKey(session.memberId)) {
            turn.write(new ShareEntry.Joined(group.id, session.memberId, null));
            advance(group.id, turn);
        }
    }

    public void onLoaded(Turn<GroupEntry> turn) {
        for (Group each : groups.all()) {
            if (each.membership() instanceof ShareGroup group) {
                group.members
                        .keySet()
                        .forEach(member ->
                                turn.schedule(
                                        new SessionEnds(group.id, member),
                                        limits.apply(group.id).sessionTimeoutMs()));
            }
        }
    }

    /** After compaction, entries come in any order, and a tombstone may be all that is left. */
    public void replay(ShareEntry entry) {
        ShareGroup known = find(entry.groupId());
        switch (entry) {
            case ShareEntry.Epoch(String id, Integer epoch) when epoch != null ->
                    getOrCreate(id).setEpoch(epoch);
            case ShareEntry.Joined(String id, String memberId, Member member) when member != null ->
                    getOrCreate(id).members.put(memberId, member);
            case ShareEntry.Topics(String id, List<Topic> topics) when topics != null ->
                    getOrCreate(id).setTopics(topics);
            case ShareEntry.Joined left when known != null -> known.members.remove(left.memberId());
            case ShareEntry.Topics _ when known != null -> known.setTopics(List.of());
            case ShareEntry.Epoch _ when known != null -> {
                groups.getOrCreate(known.id).membership(null);
                groups.removeIfUnused(known.id);
            }
            default -> {}
        }
    }

    private ShareGroup getOrCreate(String groupId) {
        ShareGroup group = find(groupId);
        if (group == null) {
            group = new ShareGroup(groupId);
            groups.getOrCreate(groupId).membership(group);
        }
        return group;
    }
}
