package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupType;
import io.taffrail.gateway.coordinator.group.RecentRebalances;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.CurrentAssignment;
import io.taffrail.gateway.coordinator.group.consumer.PartitionOwners;
import io.taffrail.gateway.coordinator.group.consumer.ReconciledGroup;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.GroupEpoch;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.Inputs;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.MemberAssigned;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.MemberJoined;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.MemberTarget;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.TargetEpoch;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.TopologySet;
import io.taffrail.gateway.coordinator.group.topology.TaskRole;
import io.taffrail.gateway.coordinator.group.topology.Topology;
import io.taffrail.gateway.coordinator.group.topology.TopologyPlan;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The state of a streams group. Only {@link #replay} changes the part that is in the log. */
public final class StreamsGroup implements ReconciledGroup<StreamsMember> {
    /** The heap of one copy of a task, in assignments and indexes. */
    private static final int TASK_BYTES = 200;

    private static final TargetEpoch.Value NO_TARGET = new TargetEpoch.Value(EPOCH_BEFORE_FIRST, 0);
    private static final GroupEpoch.Value NO_EPOCH =
            new GroupEpoch.Value(EPOCH_BEFORE_FIRST, new Inputs(0, Inputs.NOT_READY, 0));

    private final String id;
    private final Map<String, StreamsMember> members = new TreeMap<>();
    private final Map<String, String> staticMembers = new HashMap<>();
    private final Map<String, PartitionSet> targets = new HashMap<>();
    // Compaction can leave a member's assignment before its profile.
    private final Map<String, CurrentAssignment> early = new HashMap<>();
    private final PartitionOwners activeOwners = new PartitionOwners();
    private GroupEpoch.Value epoch = NO_EPOCH;
    private TargetEpoch.Value targetEpoch = NO_TARGET;
    private Topology topology = Topology.NONE;
    private int targetedTaskCount;

    // The rest is not in the log.
    private final RecentRebalances recentRebalances = new RecentRebalances();
    private @Nullable TopologyPlan plan;
    private long plannedIndex;
    private @Nullable QueryEndpoints endpoints;
    private @Nullable String shutdownRequester;
    private boolean isDelayed;
    private long memberBytes;

    StreamsGroup(String id) {
        this.id = id;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public GroupType type() {
        return GroupType.STREAMS;
    }

    @Override
    public String protocolType() {
        return "streams";
    }

    @Override
    public String state() {
        if (members.isEmpty()) {
            return "Empty";
        }
        if (inputs().readyTopologyEpoch() == Inputs.NOT_READY) {
            return "NotReady";
        }
        if (epoch() > targetEpoch()) {
            return "Assigning";
        }
        return members().stream().allMatch(each -> each.assignment().isReconciledTo(targetEpoch()))
                ? "Stable"
                : "Reconciling";
    }

    @Override
    public int memberCount() {
        return members.size();
    }

    /** The last member's departure is written as the timestamp of the target assignment. */
    @Override
    public long emptySinceMs() {
        return targetEpoch.timestampMs();
    }

    @Override
    public long rebalances() {
        return targetEpoch() - EPOCH_BEFORE_FIRST;
    }

    @Override
    public RecentRebalances recentRebalances() {
        return recentRebalances;
    }

    @Override
    public Set<TopicPartition> assigned(MetadataImage image) {
        Set<TopicPartition> assigned = new HashSet<>();
        for (StreamsMember member : members()) {
            topology.partitions(member.tasks(), TaskRole.ACTIVE, image)
                    .forEach((topic, numbers) ->
                            numbers.forEach(p -> assigned.add(new TopicPartition(topic, p))));
        }
        return assigned;
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return hasMembers() && topology.reads(topic);
    }

    @Override
    public boolean hasHeldSince(String memberId, int memberEpoch, UUID topicId, int partition) {
        UUID key = plan == null ? null : plan.readerOf(topicId);
        return key != null
                && ReconciledGroup.super.hasHeldSince(memberId, memberEpoch, key, partition);
    }

    @Override
    public void erase(Turn<GroupEntry> turn) {
        turn.write(new TargetEpoch(id, null));
        turn.write(new TopologySet(id, null));
        turn.write(new GroupEpoch(id, null));
    }

    @Override
    public @Nullable StreamsMember member(String memberId) {
        return members.get(memberId);
    }

    @Override
    public @Nullable StreamsMember staticMember(String instanceId) {
        String memberId = staticMembers.get(instanceId);
        return memberId == null ? null : members.get(memberId);
    }

    /** The heap that exceeds the size of the group's log entries. */
    public long unwrittenBytes() {
        return topology.heapBytes() + memberBytes;
    }

    /** The heap of the first assignment, or of one task while its size is unknown; afterwards 0. */
    long awaitedTaskBytes() {
        int taskCount = Math.max(1, plan == null ? 0 : plan.taskCount());
        return targetedTaskCount > 0
                ? 0
                : (long) TASK_BYTES * taskCount * (1L + inputs().standbyCount());
    }

    /** Static members that keep restarting never leave the group empty. */
    void endShutdownIfAllStopped() {
        if (members().stream().allMatch(StreamsMember::isReplaceable)) {
            shutdownRequester = null;
        }
    }

    Collection<StreamsMember> members() {
        return members.values();
    }

    int epoch() {
        return epoch.epoch();
    }

    Inputs inputs() {
        return epoch.inputs();
    }

    int targetEpoch() {
        return targetEpoch.epoch();
    }

    PartitionSet target(String memberId) {
        return targets.getOrDefault(memberId, PartitionSet.EMPTY);
    }

    /** The number of active tasks in all targets. */
    int targetedTaskCount() {
        return targetedTaskCount;
    }

    boolean hasTopology() {
        return topology != Topology.NONE;
    }

    TopologyPlan plan(MetadataImage image) {
        if (plan == null || plannedIndex != image.appliedIndex()) {
            plan = plan == null ? TopologyPlan.of(topology, image) : plan.refreshed(image);
            plannedIndex = image.appliedIndex();
        }
        return plan;
    }

    QueryEndpoints endpoints(Turn<GroupEntry> turn) {
        if (endpoints == null) {
            endpoints = QueryEndpoints.of(members(), topology, turn);
        }
        return endpoints;
    }

    /**
     * The tasks that the member can take. An active task has one owner, and a process has one copy
     * of a task, because its threads share a state directory.
     */
    PartitionSet.Filter freeFor(StreamsMember member) {
        PartitionSet inProcess =
                members().stream()
                        .filter(each ->
                                each.profile().processId().equals(member.profile().processId())
                                        && !each.id().equals(member.id()))
                        .map(each -> each.assignment().held())
                        .reduce(PartitionSet.EMPTY, PartitionSet::plus);
        return (key, p) ->
                activeOwners.isFreeFor(member.id(), key, p) && !TaskRole.hasCopy(inProcess, key, p);
    }

    StreamsRequest.Description describe(MetadataImage image) {
        return new StreamsRequest.Description(
                state(),
                epoch(),
                targetEpoch(),
                plan(image),
                List.copyOf(members()),
                Map.copyOf(targets));
    }

    boolean isDelayed() {
        return isDelayed;
    }

    void delay(boolean waitsForMembers) {
        isDelayed = waitsForMembers;
    }

    @Nullable String shutdownRequester() {
        return shutdownRequester;
    }

    /**
     * Keeps the parts of a heartbeat that are not written. A request to shut down lasts until the
     * group is empty.
     */
    void remember(StreamsHeartbeat beat) {
        if (beat.requestsShutdown() && shutdownRequester == null && hasMembers()) {
            shutdownRequester = beat.memberId();
        }
        StreamsMember before = members.get(beat.memberId());
        if (before != null && !beat.isLeave()) {
            // Offsets are hints, and only a join reserves memory for them.
            int countMax =
                    beat.isJoin()
                            ? Integer.MAX_VALUE
                            : Math.max(before.offsets().size(), 2 * before.tasks().size());
            var now =
                    new StreamsMember(
                            before.id(),
                            before.profile(),
                            before.assignment(),
                            beat.offsets() == null
                                    ? before.offsets()
                                    : beat.offsets().stream().limit(countMax).toList(),
                            beat.endOffsets() == null
                                    ? before.endOffsets()
                                    : beat.endOffsets().stream().limit(countMax).toList());
            members.put(now.id(), now);
            memberBytes += now.unwrittenBytes() - before.unwrittenBytes();
        }
    }

    /** Accepts entries in any order, because compaction leaves only the newest of each key. */
    void replay(StreamsEntry entry) {
        endpoints = null;
        switch (entry) {
            case GroupEpoch e -> epoch = Objects.requireNonNullElse(e.value(), NO_EPOCH);
            case TargetEpoch e -> targetEpoch = Objects.requireNonNullElse(e.value(), NO_TARGET);
            case TopologySet e -> {
                topology = Objects.requireNonNullElse(e.value(), Topology.NONE);
                plan = null;
            }
            case MemberTarget e -> {
                targetedTaskCount -= active(target(e.memberId())).size();
                targets.compute(e.memberId(), (_, _) -> e.value());
                targetedTaskCount += active(target(e.memberId())).size();
            }
            case MemberJoined e -> replayProfile(e.memberId(), e.value());
            case MemberAssigned e -> replayAssignment(e.memberId(), e.value());
        }
    }

    private void replayProfile(String memberId, @Nullable StreamsProfile profile) {
        StreamsMember before = remove(memberId);
        CurrentAssignment first =
                Objects.requireNonNullElse(early.remove(memberId), CurrentAssignment.NEW);
        if (profile != null) {
            add(
                    before == null
                            ? new StreamsMember(memberId, profile, first, List.of(), List.of())
                            : new StreamsMember(
                                    memberId,
                                    profile,
                                    before.assignment(),
                                    before.offsets(),
                                    before.endOffsets()));
        } else if (members.isEmpty()) {
            shutdownRequester = null;
        }
    }

    private void replayAssignment(String memberId, @Nullable CurrentAssignment assignment) {
        StreamsMember before = remove(memberId);
        if (before == null) {
            early.compute(memberId, (_, _) -> assignment);
        } else {
            add(
                    new StreamsMember(
                            memberId,
                            before.profile(),
                            Objects.requireNonNullElse(assignment, CurrentAssignment.NEW),
                            before.offsets(),
                            before.endOffsets()));
        }
    }

    private void add(StreamsMember member) {
        members.put(member.id(), member);
        activeOwners.take(member.id(), active(member.assignment().held()));
        memberBytes += bytesOf(member);
        if (member.instanceId() != null) {
            staticMembers.put(member.instanceId(), member.id());
        }
    }

    private @Nullable StreamsMember remove(String memberId) {
        StreamsMember member = members.remove(memberId);
        if (member != null) {
            activeOwners.release(memberId, member.assignment().held());
            memberBytes -= bytesOf(member);
            staticMembers.remove(member.instanceId(), memberId);
        }
        return member;
    }

    private static long bytesOf(StreamsMember member) {
        return member.unwrittenBytes() + (long) TASK_BYTES * member.assignment().held().size();
    }

    private static PartitionSet active(PartitionSet tasks) {
        return tasks.where((key, _) -> TaskRole.ACTIVE.isOf(key));
    }
}
