package io.taffrail.kernel.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The replicas of a partition and its leader.
 *
 * @param replicas all replicas; the first is the preferred leader
 * @param isr the replicas known to have all acknowledged records
 * @param elr replicas that left the ISR while it was below the minimum, and still have all
 *     committed records (KIP-966)
 * @param lastKnownElr the last such set, for an operator who must choose a leader after a disaster
 * @param leader the leader's ID, or {@link #NO_LEADER}
 * @param leaderEpoch incremented with each change of leader or coordinator; fences their
 *     predecessors
 * @param partitionEpoch incremented with every change; fences stale ISR requests
 * @param addingReplicas replicas that a reassignment is adding
 * @param removingReplicas replicas that a reassignment is removing
 * @param directories the log directory of each replica, in the order of {@code replicas}; {@link
 *     #UNASSIGNED_DIRECTORY} if the broker chooses
 * @param coordinator the gateway that writes to the partition if its topic is one of the {@link
 *     CoordinatedTopics}, or {@link #NO_COORDINATOR}; a change increments the leader epoch, so that
 *     the previous coordinator's writes are rejected
 */
public record PartitionImage(
        int partition,
        List<Integer> replicas,
        List<Integer> isr,
        List<Integer> elr,
        List<Integer> lastKnownElr,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        List<Integer> addingReplicas,
        List<Integer> removingReplicas,
        List<UUID> directories,
        int coordinator) {

    public static final int NO_LEADER = -1;
    public static final int NO_COORDINATOR = -1;
    public static final UUID UNASSIGNED_DIRECTORY = new UUID(0, 0);

    public PartitionImage {
        replicas = List.copyOf(replicas);
        isr = List.copyOf(isr);
        elr = List.copyOf(elr);
        lastKnownElr = List.copyOf(lastKnownElr);
        addingReplicas = List.copyOf(addingReplicas);
        removingReplicas = List.copyOf(removingReplicas);
        directories = List.copyOf(directories);
    }

    /** A new partition. Its replicas start in sync, because there are no records yet. */
    public static PartitionImage created(int partition, List<Integer> replicas, List<Integer> isr) {
        return new PartitionImage(
                partition,
                replicas,
                isr,
                List.of(),
                List.of(),
                isr.isEmpty() ? NO_LEADER : isr.getFirst(),
                0,
                0,
                List.of(),
                List.of(),
                replicas.stream().map(_ -> UNASSIGNED_DIRECTORY).toList(),
                NO_COORDINATOR);
    }

    public boolean hasLeader() {
        return leader != NO_LEADER;
    }

    public boolean hasCoordinator() {
        return coordinator != NO_COORDINATOR;
    }

    public boolean hasReplica(int nodeId) {
        return replicas.contains(nodeId);
    }

    /** Whether that replica is in the ISR or the ELR, so that it can be elected. */
    public boolean isEligible(int nodeId) {
        return isr.contains(nodeId) || elr.contains(nodeId);
    }

    /** Whether a reassignment is in progress (KIP-455). */
    public boolean isReassigning() {
        return !addingReplicas.isEmpty() || !removingReplicas.isEmpty();
    }

    /**
     * How many replicas must be in sync to commit. Replicas that are being added do not raise that
     * number, except that nothing may be committed while the ELR is expected to be complete.
     */
    public int effectiveMinIsr(int minInSyncReplicas) {
        return Math.min(
                minInSyncReplicas, replicas.size() - (elr.isEmpty() ? addingReplicas.size() : 0));
    }

    /** The replicas after any reassignment in progress has completed. */
    public List<Integer> targetReplicas() {
        return replicas.stream().filter(id -> !removingReplicas.contains(id)).toList();
    }

    /** A replica that is being added is not a missing one (KIP-352). */
    public int replicationFactor() {
        return replicas.size() - addingReplicas.size();
    }

    /**
     * A copy with different replicas. If a replica is removed, the leader epoch is incremented even
     * under the same leader, so that its old fetches cannot count for it if it is later added again
     * with an empty log.
     *
     * @param adding the new replicas that a reassignment is adding
     * @param removing the new replicas that a reassignment will finally remove
     */
    public PartitionImage withReplicas(
            List<Integer> newReplicas,
            List<Integer> adding,
            List<Integer> removing,
            int newLeader,
            List<Integer> newIsr,
            List<Integer> newElr) {
        boolean isFenced = newLeader != leader || !newReplicas.containsAll(replicas);
        return new PartitionImage(
                partition,
                newReplicas,
                newIsr,
                newElr,
                lastKnownElr(newIsr, newElr),
                newLeader,
                isFenced ? leaderEpoch + 1 : leaderEpoch,
                partitionEpoch + 1,
                adding,
                removing,
                newReplicas.stream().map(this::directoryOf).toList(),
                coordinator);
    }

    private UUID directoryOf(int nodeId) {
        int at = replicas.indexOf(nodeId);
        return at < 0 ? UNASSIGNED_DIRECTORY : directories.get(at);
    }

    /** A copy with a new leader. The incremented leader epoch fences the previous one. */
    public PartitionImage withLeader(int newLeader, List<Integer> newIsr, List<Integer> newElr) {
        return withLeader(newLeader, newIsr, newElr, leaderEpoch);
    }

    /**
     * @param usedEpoch an epoch that a log contains; the new epoch is higher
     */
    public PartitionImage withLeader(
            int newLeader, List<Integer> newIsr, List<Integer> newElr, int usedEpoch) {
        return new PartitionImage(
                partition,
                replicas,
                newIsr,
                newElr,
                lastKnownElr(newIsr, newElr),
                newLeader,
                Math.max(leaderEpoch, usedEpoch) + 1,
                partitionEpoch + 1,
                addingReplicas,
                removingReplicas,
                directories,
                coordinator);
    }

    /** A copy with a new ISR. The leader and its epoch are unchanged. */
    public PartitionImage withIsr(List<Integer> newIsr, List<Integer> newElr) {
        return new PartitionImage(
                partition,
                replicas,
                newIsr,
                newElr,
                lastKnownElr(newIsr, newElr),
                leader,
                leaderEpoch,
                partitionEpoch + 1,
                addingReplicas,
                removingReplicas,
                directories,
                coordinator);
    }

    /**
     * A copy with a new coordinator, or none. The leader is unchanged, and the new leader epoch
     * fences the previous coordinator.
     */
    public PartitionImage withCoordinator(int gatewayId) {
        return new PartitionImage(
                partition,
                replicas,
                isr,
                elr,
                lastKnownElr,
                leader,
                leaderEpoch + 1,
                partitionEpoch + 1,
                addingReplicas,
                removingReplicas,
                directories,
                gatewayId);
    }

    /** Records the last complete replicas when both the ISR and the ELR become empty. */
    private List<Integer> lastKnownElr(List<Integer> newIsr, List<Integer> newElr) {
        boolean isAnybodyLeft = !newIsr.isEmpty() || !newElr.isEmpty();
        if (isAnybodyLeft) {
            return List.of();
        }
        List<Integer> had = new ArrayList<>(isr);
        elr.stream().filter(id -> !isr.contains(id)).forEach(had::add);
        return had.isEmpty() ? lastKnownElr : had;
    }
}
