package io.taffrail.gateway.link;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * In-memory groups, which assign partitions round-robin and reassign one only after its owner has
 * released it.
 */
public final class MemoryGroups implements GroupCalls, GroupAdmin, LocalGroups {

    private static final int INTERVAL_MS = 20;

    private final MemoryCluster cluster;
    private final Map<String, Group> groups = new HashMap<>();

    private static final class Group {
        final TreeMap<String, Member> members = new TreeMap<>();
        final Map<TopicPartition, Long> committed = new HashMap<>();
        final Map<TopicPartition, String> notes = new HashMap<>();
        int epoch;
    }

    private static final class Member {
        List<String> topics = List.of();
        Set<TopicPartition> owned = new HashSet<>();
        @Nullable Set<TopicPartition> told;
    }

    private boolean isLoading;
    private int rejectedCommits;

    public MemoryGroups(MemoryCluster cluster) {
        this.cluster = cluster;
    }

    /** The group's committed offsets. */
    public synchronized Map<TopicPartition, Long> committed(String group) {
        return Map.copyOf(groups.computeIfAbsent(group, _ -> new Group()).committed);
    }

    public synchronized int memberCount(String group) {
        return groups.computeIfAbsent(group, _ -> new Group()).members.size();
    }

    /** Fences all members, as after a session timeout. */
    public synchronized void fence(String group) {
        groups.get(group).members.clear();
    }

    @Override
    public synchronized CompletableFuture<CallResult<HeartbeatResponse>> heartbeat(
            Heartbeat heartbeat) {
        Group group = groups.computeIfAbsent(heartbeat.group(), _ -> new Group());
        if (heartbeat.memberEpoch() == LEAVING) {
            group.members.remove(heartbeat.memberId());
            return done(CallResult.of(new HeartbeatResponse(LEAVING, INTERVAL_MS, null)));
        }
        Member member = group.members.get(heartbeat.memberId());
        if (heartbeat.memberEpoch() == JOINING) {
            member = new Member();

            group.members.put(heartbeat.memberId(), member);
            group.epoch++;
        } else if (member == null) {
            return done(CallResult.failure(ErrorCode.UNKNOWN_MEMBER_ID, "fenced by the test"));
        }
        if (heartbeat.owned() != null) {
            member.owned = new HashSet<>(heartbeat.owned());
        }
        member.topics = heartbeat.topics();
        Set<TopicPartition> assigned = assigned(group, heartbeat.memberId());
        boolean isNews = heartbeat.owned() != null || !assigned.equals(member.told);
        member.told = assigned;
        // An assigned partition counts as owned until it is released.
        member.owned.addAll(assigned);
        return done(
                CallResult.of(
                        new HeartbeatResponse(group.epoch, INTERVAL_MS, isNews ? assigned : null)));
    }

    private Set<TopicPartition> assigned(Group group, String memberId) {
        List<String> ids = new ArrayList<>(group.members.keySet());
        Set<TopicPartition> mine = new HashSet<>();
        for (String topic : group.members.get(memberId).topics) {
            TopicImage image = cluster.image().topic(topic);
            for (PartitionImage partition :
                    image == null ? List.<PartitionImage>of() : image.partitions()) {
                var key = new TopicPartition(topic, partition.partition());
                String owner = ids.get(partition.partition() % ids.size());
                boolean isFree =
                        group.members.entrySet().stream()
                                .noneMatch(other ->
                                        !other.getKey().equals(memberId)
                                                && other.getValue().owned.contains(key));
                if (owner.equals(memberId) && isFree) {
                    mine.add(key);
                }
            }
        }
        return mine;
    }

    /** A loading coordinator rejects commits. */
    public synchronized void load(boolean isLoading) {
        this.isLoading = isLoading;
    }

    /** The number of commits that were rejected because the coordinator was loading. */
    public synchronized int rejectedCommits() {
        return rejectedCommits;
    }

    @Override
    public synchronized CompletableFuture<CallResult<Committed>> commit(
            String group,
            String memberId,
            int memberEpoch,
            Map<TopicPartition, Long> nextOffsets,
            Map<TopicPartition, String> notes) {
        if (isLoading) {
            rejectedCommits++;
            return done(CallResult.failure(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "loading"));
        }
        Group known = groups.computeIfAbsent(group, _ -> new Group());
        boolean isAlone = memberEpoch < 0 && known.members.isEmpty();
        if (!isAlone && !known.members.containsKey(memberId)) {
            return done(
                    CallResult.failure(ErrorCode.UNKNOWN_MEMBER_ID, memberId + " is not a member"));
        }
        nextOffsets.forEach((partition, offset) -> {
            known.committed.put(partition, offset);
            known.notes.put(partition, notes.getOrDefault(partition, ""));
        });
        return done(CallResult.of(Committed.DONE));
    }

    @Override
    public synchronized CompletableFuture<CallResult<Map<TopicPartition, Position>>> positions(
            String group, List<TopicPartition> partitions) {
        Map<TopicPartition, Position> found = new HashMap<>();
        committed(group)
                .forEach((partition, offset) ->
                        found.put(
                                partition,
                                new Position(
                                        offset,
                                        groups.get(group).notes.getOrDefault(partition, ""))));
        found.keySet().retainAll(partitions);
        return done(CallResult.of(found));
    }

    @Override
    public synchronized CompletableFuture<CallResult<List<Listed>>> list() {
        return done(
                CallResult.of(
                        groups.keySet().stream()
                                .map(name -> new Listed(name, state(name), "consumer", "consumer"))
                                .toList()));
    }

    @Override
    public synchronized CompletableFuture<CallResult<Description>> describe(String name) {
        Group group = groups.get(name);
        if (group == null) {
            return done(CallResult.failure(ErrorCode.GROUP_ID_NOT_FOUND, "no group " + name));
        }
        List<GroupAdmin.Member> members = new ArrayList<>();
        group.members.forEach((id, member) ->
                members.add(
                        new GroupAdmin.Member(
                                id, null, "client-" + id, "/127.0.0.1", Set.copyOf(member.owned))));
        return done(
                CallResult.of(
                        new Description(
                                name,
                                state(name),
                                "consumer",
                                "consumer",
                                "uniform",
                                1000,
                                group.epoch,
                                members)));
    }

    @Override
    public synchronized CompletableFuture<List<LocalGroup>> survey() {
        List<LocalGroup> all = new ArrayList<>();
        groups.forEach((name, group) -> {
            Set<TopicPartition> owned = new HashSet<>();
            group.members.values().forEach(member -> owned.addAll(member.owned));
            all.add(
                    new LocalGroup(
                            name,
                            group.members.size(),
                            group.epoch,
                            Map.copyOf(group.committed),
                            owned));
        });
        return CompletableFuture.completedFuture(all);
    }

    @Override
    public synchronized CompletableFuture<Map<String, CallResult<GroupStatus>>> statuses(
            Collection<String> names) {
        Map<String, CallResult<GroupStatus>> all = new HashMap<>();
        for (String name : names) {
            all.put(
                    name,
                    describe(name)
                            .join()
                            .map(group -> new GroupStatus(group, Map.copyOf(committed(name)))));
        }
        return CompletableFuture.completedFuture(all);
    }

    @Override
    public synchronized CompletableFuture<CallResult<Deleted>> delete(String name) {
        Group group = groups.get(name);
        if (group == null) {
            return done(CallResult.failure(ErrorCode.GROUP_ID_NOT_FOUND, "no group " + name));
        }
        if (!group.members.isEmpty()) {
            return done(CallResult.failure(ErrorCode.NON_EMPTY_GROUP, name + " has members"));
        }
        groups.remove(name);
        return done(CallResult.of(Deleted.DONE));
    }

    @Override
    public synchronized CompletableFuture<CallResult<Deleted>> deleteOffsets(
            String name, Collection<TopicPartition> partitions) {
        Group group = groups.get(name);
        boolean isRead =
                group.members.values().stream()
                        .anyMatch(member ->
                                partitions.stream()
                                        .anyMatch(each -> member.topics.contains(each.topic())));
        if (isRead) {
            return done(
                    CallResult.failure(ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC, name + " reads it"));
        }
        group.committed.keySet().removeAll(partitions);
        return done(CallResult.of(Deleted.DONE));
    }

    private String state(String name) {
        return groups.get(name).members.isEmpty() ? "Empty" : "Stable";
    }

    @Override
    public synchronized CompletableFuture<CallResult<Map<TopicPartition, Long>>> offsets(
            String name) {
        return done(CallResult.of(committed(name)));
    }

    private static <T> CompletableFuture<CallResult<T>> done(CallResult<T> response) {
        return CompletableFuture.completedFuture(response);
    }
}
