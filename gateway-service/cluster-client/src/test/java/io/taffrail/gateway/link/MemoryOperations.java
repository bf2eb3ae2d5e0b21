package io.taffrail.gateway.link;

import io.taffrail.gateway.link.ClusterAdmin.Done;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnregistered;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Cluster operations on an in-memory cluster, in which reassignments never complete. */
public final class MemoryOperations implements ClusterOperations {

    private final MemoryCluster cluster;
    private final List<Voter> voters =
            new CopyOnWriteArrayList<>(
                    List.of(
                            new Voter(2, "controller-2", 9094, 90, 1_000, -1),
                            new Voter(3, "controller-3", 9094, 100, 2_000, 2_000),
                            new Voter(4, null, null, -1, -1, -1)));

    public MemoryOperations(MemoryCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public CompletableFuture<CallResult<List<Outcome>>> reassign(
            List<Move> moves, boolean mayResize, boolean validateOnly) {
        List<Outcome> outcomes = new ArrayList<>();
        moves.forEach(
                move -> outcomes.add(new Outcome(move.partition(), reassign(move, validateOnly))));
        return CompletableFuture.completedFuture(CallResult.of(outcomes));
    }

    private @Nullable Rejection reassign(Move move, boolean validateOnly) {
        TopicImage topic = cluster.image().topic(move.partition().topic());
        if (topic == null) {
            return new Rejection(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "no such topic");
        }
        PartitionImage now = topic.partition(move.partition().partition());
        List<Integer> had = new ArrayList<>(now.replicas());
        had.removeAll(now.addingReplicas());
        List<Integer> target = move.replicas();
        if (target == null && !now.isReassigning()) {
            return new Rejection(
                    ErrorCode.NO_REASSIGNMENT_IN_PROGRESS,
                    "partition " + move.partition() + " is not being reassigned");
        }
        if (validateOnly) {
            return null;
        }
        List<Integer> replicas = new ArrayList<>(target == null ? had : target);
        List<Integer> adding = new ArrayList<>(replicas);
        adding.removeAll(had);
        List<Integer> removing = new ArrayList<>(had);
        removing.removeAll(replicas);
        replicas.addAll(removing);
        cluster.apply(
                new PartitionChanged(
                        topic.id(),
                        now.withReplicas(
                                replicas, adding, removing, now.leader(), now.isr(), now.elr()),
                        ChangeReason.REASSIGNMENT_BEGUN));
        return null;
    }

    @Override
    public CompletableFuture<CallResult<List<Outcome>>> electLeaders(
            boolean unclean, @Nullable List<TopicPartition> partitions, boolean validateOnly) {
        List<Outcome> outcomes = new ArrayList<>();
        for (TopicPartition name : partitions == null ? List.<TopicPartition>of() : partitions) {
            TopicImage topic = cluster.image().topic(name.topic());
            PartitionImage now = topic.partition(name.partition());
            int first = now.replicas().getFirst();
            if (now.leader() == first) {
                outcomes.add(
                        new Outcome(
                                name,
                                new Rejection(ErrorCode.ELECTION_NOT_NEEDED, "it leads already")));
            } else if (validateOnly) {
                outcomes.add(new Outcome(name, null));
            } else {
                cluster.apply(
                        new PartitionChanged(
                                topic.id(),
                                now.withLeader(first, now.isr(), now.elr()),
                                ChangeReason.PREFERRED_LEADER_ELECTED));
                outcomes.add(new Outcome(name, null));
            }
        }
        return CompletableFuture.completedFuture(CallResult.of(outcomes));
    }

    @Override
    public CompletableFuture<CallResult<Done>> unregister(int nodeId) {
        cluster.apply(new NodeUnregistered(nodeId));
        return CompletableFuture.completedFuture(CallResult.of(Done.DONE));
    }

    @Override
    public CompletableFuture<CallResult<Done>> addVoter(int id, String host, int port) {
        if (voters.stream().noneMatch(voter -> voter.id() == id)) {
            voters.add(new Voter(id, host, port, -1, -1, -1));
            return CompletableFuture.completedFuture(CallResult.of(Done.DONE));
        }
        return CompletableFuture.completedFuture(
                CallResult.failure(
                        ErrorCode.DUPLICATE_VOTER, "controller " + id + " is a voter already"));
    }

    @Override
    public CompletableFuture<CallResult<Done>> removeVoter(int id) {
        return CompletableFuture.completedFuture(
                voters.removeIf(voter -> voter.id() == id)
                        ? CallResult.of(Done.DONE)
                        : CallResult.failure(
                                ErrorCode.VOTER_NOT_FOUND, "controller " + id + " is not a voter"));
    }

    @Override
    public CompletableFuture<CallResult<Quorum>> describeQuorum() {
        return CompletableFuture.completedFuture(CallResult.of(new Quorum(3, 7, 100, voters)));
    }
}
