package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupMembership;
import io.taffrail.gateway.coordinator.group.GroupType;
import io.taffrail.gateway.coordinator.group.RecentRebalances;
import io.taffrail.gateway.coordinator.group.classic.ClassicGroupWritten.Snapshot;
import io.taffrail.gateway.coordinator.group.classic.ClassicGroupWritten.WrittenMember;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The members of one classic group, and the progress of its rebalance. This class holds the state,
 * and the rules for each request decide the transitions. The contents of a {@link Snapshot} survive
 * a failover; waiting requests and pending member ids do not.
 */
public final class ClassicGroup implements GroupMembership {

    private final String id;

    /** In join order, which is also the order in which they succeed the leader. */
    private final Map<String, ClassicMember> members = new LinkedHashMap<>();

    private final Map<String, String> memberIdsByInstance = new LinkedHashMap<>();

    /** Member ids that were given to clients that have not rejoined with them yet (KIP-394). */
    private final Set<String> pendingMemberIds = new HashSet<>();

    /** Members of this generation that have not sent SyncGroup. */
    private final Set<String> unsynced = new HashSet<>();

    private final RecentRebalances recentRebalances = new RecentRebalances();

    private ClassicState state = ClassicState.EMPTY;
    private long stateSinceMs;
    private String protocolType = "";
    private int generation;
    private @Nullable String protocolName;
    private @Nullable String leader;

    /** Whether the group has been written to the log. */
    private boolean isWritten;

    /** The remaining delay of an initial rebalance, or null for any other rebalance. */
    private @Nullable InitialRebalance firstRebalance;

    ClassicGroup(String id, long nowMs) {
        this.id = id;
        this.stateSinceMs = nowMs;
    }

    public String id() {
        return id;
    }

    @Override
    public GroupType type() {
        return GroupType.CLASSIC;
    }

    @Override
    public String state() {
        return state.wireName();
    }

    @Override
    public String protocolType() {
        return protocolType;
    }

    @Override
    public int memberCount() {
        return members.size();
    }

    /** Each generation counts as one rebalance, including one without members. */
    @Override
    public long rebalances() {
        return generation;
    }

    @Override
    public RecentRebalances recentRebalances() {
        return recentRebalances;
    }

    @Override
    public Set<TopicPartition> assigned(MetadataImage image) {
        return AssignedPartitions.of(protocolType, members.values());
    }

    /** The wall-clock time at which the group entered its state; negative if unknown. */
    long stateSinceMs() {
        return stateSinceMs;
    }

    @Override
    public long emptySinceMs() {
        return stateSinceMs >= 0 ? stateSinceMs : GroupMembership.super.emptySinceMs();
    }

    boolean is(ClassicState expected) {
        return state == expected;
    }

    public int generation() {
        return generation;
    }

    public @Nullable String protocolName() {
        return protocolName;
    }

    @Nullable String leader() {
        return leader;
    }

    boolean isLeader(String memberId) {
        return memberId.equals(leader);
    }

    public Collection<ClassicMember> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    boolean has(String memberId) {
        return members.containsKey(memberId);
    }

    public @Nullable ClassicMember find(String memberId) {
        return members.get(memberId);
    }

    @Nullable ClassicMember findStatic(@Nullable String instanceId) {
        String memberId = instanceId == null ? null : memberIdsByInstance.get(instanceId);
        return memberId == null ? null : members.get(memberId);
    }

    /** The maximum over all members, since they are awaited together. */
    int rebalanceTimeoutMs() {
        return members.values().stream()
                .mapToInt(ClassicMember::rebalanceTimeoutMs)
                .max()
                .orElse(0);
    }

    int awaitingJoin() {
        return (int) members.values().stream().filter(ClassicMember::isAwaitingJoin).count();
    }

    boolean haveAllJoined() {
        return pendingMemberIds.isEmpty()
                && members.values().stream().allMatch(ClassicMember::isAwaitingJoin);
    }

    /** Whether the joining member's protocols are compatible with those of the current members. */
    boolean supportsProtocols(ClassicRequest.Join join) {
        if (state == ClassicState.EMPTY) {
            return !join.protocolType().isEmpty() && !join.protocols().isEmpty();
        }
        return protocolType.equals(join.protocolType())
                && join.protocols().stream()
                        .anyMatch(offer -> ProtocolVote.allOffer(members.values(), offer.name()));
    }

    // Members.

    void addPendingMember(String memberId) {
        pendingMemberIds.add(memberId);
    }

    public int pendingMemberCount() {
        return pendingMemberIds.size();
    }

    boolean isPendingMember(String memberId) {
        return pendingMemberIds.contains(memberId);
    }

    void removePendingMember(String memberId) {
        pendingMemberIds.remove(memberId);
    }

    void add(ClassicMember member, String itsProtocolType) {
        if (members.isEmpty()) {
            protocolType = itsProtocolType;
        }
        pendingMemberIds.remove(member.id());
        put(member);
        if (leader == null) {
            leader = member.id();
        }
    }

    /** If the leader is removed, the longest-standing member replaces it. */
    void remove(String memberId) {
        ClassicMember removed = members.remove(memberId);
        unsynced.remove(memberId);
        if (removed != null && removed.instanceId() != null) {
            memberIdsByInstance.remove(removed.instanceId());
        }
        if (memberId.equals(leader)) {
            leader = members.isEmpty() ? null : members.keySet().iterator().next();
        }
    }

    /** Gives a member a new id. A leader remains the leader. */
    ClassicMember rename(ClassicMember member, String otherId) {
        boolean leads = isLeader(member.id());
        ClassicMember renamed = member.withId(otherId);
        members.remove(member.id());
        unsynced.remove(member.id());
        put(renamed);
        if (leads) {
            leader = otherId;
        }
        return renamed;
    }

    private void put(ClassicMember member) {
        members.put(member.id(), member);
        if (member.instanceId() != null) {
            memberIdsByInstance.put(member.instanceId(), member.id());
        }
    }

    // Rebalance state.

    void beginPreparing(@Nullable InitialRebalance first, long nowMs) {
        firstRebalance = first;
        unsynced.clear();
        enter(ClassicState.PREPARING_REBALANCE, nowMs);
    }

    @Nullable InitialRebalance firstRebalance() {
        return firstRebalance;
    }

    void firstRebalance(@Nullable InitialRebalance now) {
        firstRebalance = now;
    }

    void lead(String memberId) {
        leader = memberId;
    }

    /** Starts the next generation with the current members, of which there is at least one. */
    void beginGeneration(long nowMs) {
        generation++;
        protocolName = ProtocolVote.elect(members.values());
        firstRebalance = null;
        unsynced.addAll(members.keySet());
        enter(ClassicState.COMPLETING_REBALANCE, nowMs);
    }

    void markSynced(String memberId) {
        unsynced.remove(memberId);
    }

    Set<String> unsynced() {
        return Collections.unmodifiableSet(unsynced);
    }

    private void enter(ClassicState next, long nowMs) {
        state = next;
        stateSinceMs = nowMs;
    }

    /** Whether every member has, or can fetch, its assignment from the last generation. */
    public boolean isStable() {
        return state == ClassicState.STABLE && leader != null;
    }

    /**
     * Clears the in-memory state of a group whose members continue under another protocol. Waiting
     * members are instructed to rejoin, and a client with a pending member id may still use it.
     */
    public void dissolve(Turn<GroupEntry> turn) {
        turn.cancel(new ClassicTimer.JoinPhaseEnds(id));
        turn.cancel(new ClassicTimer.SyncPhaseEnds(id));
        pendingMemberIds.forEach(promised -> MemberSessions.end(this, promised, turn));
        for (ClassicMember member : members.values()) {
            PendingReplies.rejectAll(member, MemberValidation.rebalancing(this), turn);
            MemberSessions.end(this, member.id(), turn);
        }
    }

    // Log entries.

    /** The entry for this generation with these assignments. */
    ClassicGroupWritten written(Function<ClassicMember, OpaqueBytes> assignments, long nowMs) {
        List<WrittenMember> all =
                members.values().stream()
                        .map(member -> member.toWritten(protocolName, assignments.apply(member)))
                        .toList();
        return new ClassicGroupWritten(
                id, new Snapshot(protocolType, generation, protocolName, leader, nowMs, all));
    }

    /** The entry for the next generation, without members. */
    ClassicGroupWritten writtenEmpty(long nowMs) {
        return new ClassicGroupWritten(
                id, new Snapshot(protocolType, generation + 1, null, null, nowMs, List.of()));
    }

    /**
     * Applies a snapshot from the log. Unchanged members are kept, with their pending requests; all
     * others are replaced by those of the snapshot.
     */
    void applySnapshot(Snapshot written) {
        Map<String, ClassicMember> before = new LinkedHashMap<>(members);
        members.clear();
        memberIdsByInstance.clear();
        for (WrittenMember one : written.members()) {
            ClassicMember known = before.get(one.memberId());
            ClassicMember member =
                    known != null && known.wasWrittenAs(one, written.protocolName())
                            ? known
                            : ClassicMember.written(one, written.protocolName());
            member.assign(one.assignment());
            put(member);
        }
        unsynced.retainAll(members.keySet());
        protocolType = written.protocolType();
        generation = written.generation();
        protocolName = written.protocolName();
        leader = written.leader();
        firstRebalance = null;
        isWritten = true;
        enter(members.isEmpty() ? ClassicState.EMPTY : ClassicState.STABLE, written.stateSinceMs());
    }

    /**
     * Whether no member completed a join, so that nothing of the group would survive a failover.
     */
    boolean isUnused() {
        return members.isEmpty()
                && pendingMemberIds.isEmpty()
                && state == ClassicState.EMPTY
                && !isWritten;
    }

    // Operations common to all memberships.

    @Override
    public @Nullable Rejection validateCommit(
            String memberId, @Nullable String instanceId, int ofGeneration, boolean isTxn) {
        return MemberValidation.ofCommit(this, memberId, instanceId, ofGeneration, isTxn);
    }

    /** Any client may fetch the offsets of a classic group. */
    @Override
    public @Nullable Rejection validateFetch(@Nullable String memberId, int memberEpoch) {
        return null;
    }

    @Override
    public void onCommit(String memberId, Turn<GroupEntry> turn) {
        ClassicMember member = members.get(memberId);
        if (member != null) {
            MemberSessions.renew(this, member, turn);
        }
    }

    /** Consumers with an unknown subscription count as subscribed to every topic. */
    @Override
    public boolean isSubscribedTo(String topic) {
        Optional<Set<String>> topics =
                SubscribedTopics.of(protocolType, protocolName, members.values());
        return topics.map(known -> known.contains(topic))
                .orElseGet(() -> protocolType.equals(SubscribedTopics.CONSUMER));
    }

    /**
     * While a client with a pending member id is awaited, the log still has the previous members.
     * An empty generation is written first, as it would be at the end of the wait.
     */
    @Override
    public void erase(Turn<GroupEntry> turn) {
        if (isWritten && members.isEmpty() && state != ClassicState.EMPTY) {
            dissolve(turn);
            turn.write(writtenEmpty(turn.nowMs()));
        }
        turn.write(new ClassicGroupWritten(id, null));
    }
}
