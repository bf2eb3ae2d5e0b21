package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupType;
import io.taffrail.gateway.coordinator.group.RecentRebalances;
import io.taffrail.gateway.coordinator.group.assign.Assignor;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.classic.OfferedProtocol;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of a group with server-side assignment (KIP-848). It is stored in the log, and only
 * {@link ConsumerGroupReplay} changes it. The exceptions are the record of which topics were last
 * checked, and the causes of the latest rebalances.
 */
public final class ConsumerGroup implements ReconciledGroup<ConsumerMember> {

    private final String id;
    private final TreeMap<String, ConsumerMember> members = new TreeMap<>();
    private final Map<String, String> staticMembers = new HashMap<>();
    private final Map<String, PartitionSet> targets = new HashMap<>();
    private final GroupSubscriptions groupSubscriptions = new GroupSubscriptions();
    private final PartitionOwners partitionOwners = new PartitionOwners();
    // Compaction can leave a member's assignment before its subscription entry.
    private final Map<String, CurrentAssignment> early = new HashMap<>();
    private final RecentRebalances recentRebalances = new RecentRebalances();
    private int epoch = EPOCH_BEFORE_FIRST;
    private int targetEpoch = EPOCH_BEFORE_FIRST;
    private long targetTimeMs;
    private long topicsHash;
    private @Nullable MetadataImage checkedImage;
    private long regexesCheckedAt = -1;
    // Classic members that were instructed to rejoin. Like their timers, this is not in the log.
    private final Set<String> awaitedJoins = new HashSet<>();

    ConsumerGroup(String id) {
        this.id = id;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public GroupType type() {
        return GroupType.CONSUMER;
    }

    @Override
    public String protocolType() {
        return "consumer";
    }

    @Override
    public String state() {
        if (members.isEmpty()) {
            return "Empty";
        }
        if (epoch > targetEpoch) {
            return "Assigning";
        }
        boolean isReconciled =
                members.values().stream().allMatch(m -> m.assignment().isReconciledTo(targetEpoch));
        return isReconciled ? "Stable" : "Reconciling";
    }

    @Override
    public int memberCount() {
        return members.size();
    }

    /** The last member's departure is written as the timestamp of the target assignment. */
    @Override
    public long emptySinceMs() {
        return targetTimeMs > 0 ? targetTimeMs : ReconciledGroup.super.emptySinceMs();
    }

    /** The target is computed once for each epoch. */
    @Override
    public long rebalances() {
        return targetEpoch - EPOCH_BEFORE_FIRST;
    }

    @Override
    public RecentRebalances recentRebalances() {
        return recentRebalances;
    }

    /** A deleted topic has no name, and is omitted. */
    @Override
    public Set<TopicPartition> assigned(MetadataImage image) {
        Set<TopicPartition> assigned = new HashSet<>();
        for (ConsumerMember member : members.values()) {
            member.assignment()
                    .assigned()
                    .partitions()
                    .forEach((topicId, partition) -> {
                        TopicImage topic = image.topic(topicId);
                        if (topic != null) {
                            assigned.add(new TopicPartition(topic.name(), partition));
                        }
                    });
        }
        return assigned;
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return groupSubscriptions.includes(topic);
    }

    @Override
    public boolean mayMeanDeletedTopic(
            String memberId, UUID topicId, int partition, MetadataImage image) {
        ConsumerMember member = members.get(memberId);
        PartitionSet held = member == null ? PartitionSet.EMPTY : member.assignment().held();
        return !held.contains(topicId, partition)
                && held.topics().stream().anyMatch(id -> image.topic(id) == null);
    }

    /**
     * Uses the order that Kafka expects on replay: a member is deleted after all its other entries.
     */
    @Override
    public void erase(Turn<GroupEntry> turn) {
        List<String> memberIds = List.copyOf(members.keySet());
        memberIds.forEach(m -> turn.write(new ConsumerEntry.MemberAssigned(id, m, null)));
        memberIds.forEach(m -> turn.write(new ConsumerEntry.MemberTarget(id, m, null)));
        memberIds.forEach(m -> turn.write(new ConsumerEntry.MemberSubscribed(id, m, null)));
        for (String regex : groupSubscriptions.resolvedRegexes()) {
            turn.write(new ConsumerEntry.RegexResolved(id, regex, null));
        }
        turn.write(new ConsumerEntry.TargetEpoch(id, null));
        turn.write(new ConsumerEntry.GroupEpoch(id, null));
    }

    /** The group epoch, which increases when subscriptions or their topics change. */
    public int epoch() {
        return epoch;
    }

    /** The group epoch that the target was computed for. */
    int targetEpoch() {
        return targetEpoch;
    }

    /** The hash of the topics when the epoch was set; see {@link TopicsHash}. */
    long topicsHash() {
        return topicsHash;
    }

    /** The value that {@link #topicsHash} would have for this image. */
    public long topicsHashOf(MetadataImage image) {
        return TopicsHash.of(groupSubscriptions.topics(), image);
    }

    int size() {
        return members.size();
    }

    public Collection<ConsumerMember> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    @Override
    public @Nullable ConsumerMember member(String memberId) {
        return members.get(memberId);
    }

    @Override
    public @Nullable ConsumerMember staticMember(String instanceId) {
        String memberId = staticMembers.get(instanceId);
        return memberId == null ? null : members.get(memberId);
    }

    /** Whether one of these protocols is supported by all current classic members. */
    boolean sharesProtocolWith(List<OfferedProtocol> offers) {
        List<ClassicMemberState> others =
                members.values().stream()
                        .map(member -> member.subscription().classic())
                        .filter(Objects::nonNull)
                        .toList();
        return offers.stream()
                .anyMatch(offer -> others.stream().allMatch(each -> each.offers(offer.name())));
    }

    /** Whether another member still owns a partition of this member's target assignment. */
    boolean mustWait(ConsumerMember member) {
        PartitionSet missing =
                target(member.id()).minus(member.assignment().assigned().partitions());
        return !missing.where((topicId, p) -> !isFreeFor(member.id(), topicId, p)).isEmpty();
    }

    /** Cancels all timers of that member. */
    public static void cancelTimers(String groupId, String memberId, Turn<GroupEntry> turn) {
        turn.cancel(new ConsumerTimer.SessionTimer(groupId, memberId));
        turn.cancel(new ConsumerTimer.RevocationTimer(groupId, memberId));
        turn.cancel(new ConsumerTimer.JoinTimer(groupId, memberId));
        turn.cancel(new ConsumerTimer.SyncTimer(groupId, memberId));
    }

    /** Returns false if it was already instructed to rejoin, and has not. */
    boolean beginAwaitingJoin(String memberId) {
        return awaitedJoins.add(memberId);
    }

    void endAwaitingJoin(String memberId) {
        awaitedJoins.remove(memberId);
    }

    PartitionSet target(String memberId) {
        return targets.getOrDefault(memberId, PartitionSet.EMPTY);
    }

    GroupSubscriptions groupSubscriptions() {
        return groupSubscriptions;
    }

    /** Whether no other member owns the partition, so that it can be assigned to this one. */
    boolean isFreeFor(String memberId, UUID topicId, int partition) {
        return partitionOwners.isFreeFor(memberId, topicId, partition);
    }

    /**
     * The assignor with the most votes, or else the first.
     *
     * @param offered the assignors that the coordinator is configured with
     */
    Assignor assignor(List<Assignor> offered) {
        Assignor chosen = offered.getFirst();
        for (Assignor candidate : offered) {
            if (groupSubscriptions.votesFor(candidate.name())
                    > groupSubscriptions.votesFor(chosen.name())) {
                chosen = candidate;
            }
        }
        return chosen;
    }

    /** Whether the topics may have changed since the last check. Returns true once per image. */
    boolean takeImageChange(MetadataImage image) {
        boolean isNew = checkedImage != image;
        checkedImage = image;
        return isNew;
    }

    /**
     * Whether topics were created or deleted since regular expressions were resolved. Returns true
     * once per change.
     */
    boolean takeTopicSetChange(long topicSet) {
        boolean isNew = regexesCheckedAt != topicSet;
        regexesCheckedAt = topicSet;
        return isNew;
    }

    void replayEpoch(int newEpoch, long newTopicsHash) {
        epoch = newEpoch;
        topicsHash = newTopicsHash;
    }

    void replayTargetEpoch(int newEpoch, long timeMs) {
        targetTimeMs = timeMs;
        targetEpoch = newEpoch;
    }

    void replayTarget(String memberId, @Nullable PartitionSet target) {
        if (target == null || target.isEmpty()) {
            targets.remove(memberId);
        } else {
            targets.put(memberId, target);
        }
    }

    /** A null subscription removes the member. */
    void replaySubscription(String memberId, @Nullable MemberSubscription subscription) {
        ConsumerMember before = members.get(memberId);
        if (before != null) {
            groupSubscriptions.remove(before.subscription());
            String instanceId = before.subscription().instanceId();
            if (instanceId != null) {
                staticMembers.remove(instanceId, memberId);
            }
        }
        if (subscription == null) {
            replayAssignment(memberId, null);
            members.remove(memberId);
            early.remove(memberId);
            awaitedJoins.remove(memberId);
            return;
        }
        CurrentAssignment assignment =
                before == null
                        ? early.getOrDefault(memberId, CurrentAssignment.NEW)
                        : before.assignment();
        early.remove(memberId);
        members.put(memberId, new ConsumerMember(memberId, subscription, assignment));
        partitionOwners.take(memberId, assignment.held());
        groupSubscriptions.add(subscription);
        if (subscription.instanceId() != null) {
            staticMembers.put(subscription.instanceId(), memberId);
        }
    }

    void replayAssignment(String memberId, @Nullable CurrentAssignment assignment) {
        ConsumerMember before = members.get(memberId);
        CurrentAssignment now = assignment == null ? CurrentAssignment.NEW : assignment;
        if (before == null) {
            early.put(memberId, now);
            return;
        }
        partitionOwners.release(memberId, before.assignment().held());
        partitionOwners.take(memberId, now.held());
        members.put(memberId, new ConsumerMember(memberId, before.subscription(), now));
    }
}
