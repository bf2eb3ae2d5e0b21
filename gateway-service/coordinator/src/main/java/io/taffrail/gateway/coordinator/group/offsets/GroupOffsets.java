package io.taffrail.gateway.coordinator.group.offsets;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.Call;
import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.CommittedOffset;
import io.taffrail.gateway.coordinator.group.Group;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupMembership;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.Groups;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Announce;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Commit;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.CommitInTransaction;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Delete;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.EndTransaction;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Fetch;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Found;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Offset;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Results;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests that commit, fetch and delete a group's offsets (KIP-211, KIP-447, KIP-496,
 * KIP-848).
 */
public final class GroupOffsets {

    private final Groups groups;
    private final CommitChecks checks;
    private final TransactionalOffsets transactional;

    public GroupOffsets(Groups groups, Supplier<GroupSettings> settings) {
        this.groups = groups;
        this.checks = new CommitChecks(groups, settings);
        this.transactional = new TransactionalOffsets(checks);
    }

    public void handle(Call<?> call, OffsetRequest<?> request, Turn<GroupEntry> turn) {
        switch (request) {
            case Commit commit -> commit(commit, call.replyTo(commit), turn);
            case Fetch fetch -> fetch(fetch, call.replyTo(fetch), turn);
            case Delete delete -> delete(delete, call.replyTo(delete), turn);
            case Announce announce ->
                    transactional.announce(announce, call.replyTo(announce), turn);
            case CommitInTransaction commit ->
                    transactional.commit(commit, call.replyTo(commit), turn);
            case EndTransaction end -> transactional.end(end, call.replyTo(end), turn);
        }
    }

    public void replay(OffsetCommitted entry) {
        groups.getOrCreate(entry.groupId()).offsets().put(entry.partition(), entry.value());
        groups.removeIfUnused(entry.groupId());
    }

    public void replay(PendingOffsetChanged entry) {
        transactional.replay(entry);
    }

    private void commit(Commit commit, Reply<Results> reply, Turn<GroupEntry> turn) {
        Rejection rejection = checks.validate(commit, false);
        boolean isAnyGood =
                rejection == null
                        || commit.offsets().stream().anyMatch(o -> checks.isHeld(commit, o));
        if (rejection != null && !isAnyGood) {
            turn.reject(reply, rejection);
            return;
        }
        long nowMs = turn.nowMs();
        List<@Nullable Rejection> results = new ArrayList<>(commit.offsets().size());
        for (Offset offset : commit.offsets()) {
            Rejection error =
                    rejection != null && !checks.isHeld(commit, offset)
                            ? rejection
                            : checks.validateMetadata(offset);
            results.add(error);
            if (error == null) {
                turn.write(
                        new OffsetCommitted(
                                commit.groupId(),
                                offset.partition(),
                                checks.committed(commit, offset, nowMs)));
                transactional.supersede(commit.groupId(), offset.partition(), turn);
            }
        }
        Group group = groups.find(commit.groupId());
        GroupMembership membership = group == null ? null : group.membership();
        if (membership != null) {
            membership.onCommit(commit.memberId(), turn);
        }
        turn.succeed(reply, new Results(results));
    }

    private void fetch(Fetch fetch, Reply<List<Found>> reply, Turn<GroupEntry> turn) {
        Group group = groups.find(fetch.groupId());
        GroupMembership membership = group == null ? null : group.membership();
        Rejection rejection =
                membership == null
                        ? null
                        : membership.validateFetch(fetch.memberId(), fetch.memberEpoch());
        if (rejection != null) {
            turn.reject(reply, rejection);
        } else {
            turn.respondIfCurrent(reply, CallResult.of(found(fetch, group)));
        }
    }

    private List<Found> found(Fetch fetch, @Nullable Group group) {
        List<TopicPartition> partitions = fetch.partitions();
        if (partitions == null) {
            partitions = group == null ? List.of() : partitions(group, _ -> true);
        }
        return partitions.stream()
                .map(p ->
                        new Found(
                                p,
                                group == null
                                        ? null
                                        : group.offsets().get(p.topic(), p.partition()),
                                transactional.isOpen(fetch.groupId(), p)))
                .toList();
    }

    private void delete(Delete delete, Reply<Results> reply, Turn<GroupEntry> turn) {
        Group group = groups.find(delete.groupId());
        if (group == null) {
            turn.reject(
                    reply,
                    ErrorCode.GROUP_ID_NOT_FOUND,
                    "group " + delete.groupId() + " does not exist");
            return;
        }
        GroupMembership membership = group.membership();
        if (membership != null && membership.hasUnknownSubscription()) {
            turn.reject(
                    reply,
                    ErrorCode.NON_EMPTY_GROUP,
                    "group "
                            + delete.groupId()
                            + " has active members whose subscriptions are unknown");
            return;
        }
        List<@Nullable Rejection> results = new ArrayList<>();
        for (TopicPartition partition : delete.partitions()) {
            boolean isRead = membership != null && membership.isSubscribedTo(partition.topic());
            results.add(isRead ? subscribed(delete.groupId(), partition.topic()) : null);
            if (!isRead) {
                transactional.supersede(delete.groupId(), partition, turn);
            }
            if (!isRead && group.offsets().get(partition.topic(), partition.partition()) != null) {
                turn.write(new OffsetCommitted(delete.groupId(), partition, null));
            }
        }
        turn.succeed(reply, new Results(results));
    }

    private static Rejection subscribed(String groupId, String topic) {
        return new Rejection(
                ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC,
                "members of group "
                        + groupId
                        + " are subscribed to "
                        + topic
                        + ": stop them first");
    }

    /** Deletes all of a group's offsets. */
    public void erase(Group group, Turn<GroupEntry> turn) {
        transactional.erase(group.id(), turn);
        partitions(group, _ -> true)
                .forEach(partition -> turn.write(new OffsetCommitted(group.id(), partition, null)));
    }

    static List<TopicPartition> partitions(Group group, Predicate<String> ofTopic) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (Map.Entry<String, Map<Integer, CommittedOffset>> topic :
                group.offsets().all().entrySet()) {
            if (ofTopic.test(topic.getKey())) {
                topic.getValue()
                        .keySet()
                        .forEach(p -> partitions.add(new TopicPartition(topic.getKey(), p)));
            }
        }
        return partitions;
    }
}
