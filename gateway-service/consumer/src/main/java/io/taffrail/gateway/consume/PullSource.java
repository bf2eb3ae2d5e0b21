package io.taffrail.gateway.consume;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupCalls.Committed;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.MemberCommits.Request;
import io.taffrail.gateway.consume.MemberPartitions.Lease;
import io.taffrail.gateway.consume.MemberPartitions.Lease.Mark;
import io.taffrail.gateway.consume.MemberPartitions.Lease.Phase;
import io.taffrail.gateway.stream.OnReset;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a pull consumer, from its first subscription or assignment until it
 * unsubscribes. A poll acknowledges what the polls before it have delivered. Any thread may use it.
 */
final class PullSource implements MemberTransport {
    private final GroupServices services;
    private final String group;

    private final Semaphore wake;
    private final MemberPartitions partitions;
    private final Member member;

    /**
     * The start of the records that the current poll has collected, and the client has not received
     * yet.
     */
    private final Map<Lease, Mark> gathered = new HashMap<>();

    private volatile @Nullable PullRejectedException failure;
    private volatile List<TopicPartition> withoutPosition = List.of();

    /**
     * Joins the group, unless there are no topics.
     *
     * @param wake gets a permit when there may be more to read
     */
    PullSource(
            GroupServices services,
            PullOptions options,
            String group,
            List<String> topics,
            FirstOffsets first,
            Semaphore wake) {
        this.services = services;
        this.group = group;

        this.wake = wake;
        this.partitions = new MemberPartitions(options.isAutoCommit());

        this.member =
                new Member(
                        services,
                        group,
                        topics,
                        partitions,
                        new StartOffsets.Policy(first, false, OnReset.EARLIEST),
                        this);
        member.start();
    }

    /** Changes the topics of a member. */
    void subscribe(List<String> topics) {
        member.subscribe(topics);
        // No later poll acknowledges the last batch of a removed topic, so its revocation need not
        // wait.
        partitions
                .positions(lease -> !isSubscribed(lease))
                .forEach(mark -> partitions.rewind(mark.at(0)));
    }

    /** Releases all other partitions of a consumer that is not a member. */
    CompletableFuture<?> retain(Set<TopicPartition> kept) {
        return member.unassign(partitions.where(lease -> !kept.contains(lease.partition)));
    }

    /** False between a change of the subscription and the revocation that follows. */
    private boolean isSubscribed(Lease lease) {
        return !isMember() || topics().contains(lease.partition.topic());
    }

    /** Adds these partitions, independently of the group's members. */
    void assign(Collection<TopicPartition> chosen) {
        MetadataImage image = services.subscriptions().image();
        for (TopicPartition partition : chosen) {
            TopicImage topic = image.topic(partition.topic());
            if (topic != null) {
                partitions.assign(partition, topic.id());
            }
        }
        member.changed();
    }

    /** Whether the group assigns the partitions. */
    boolean isMember() {
        return !topics().isEmpty();
    }

    List<String> topics() {
        return member.topics();
    }

    /** Whether the group has rejected the member permanently. */
    boolean hasFailed() {
        return failure != null;
    }

    /** Why no more records can come, or null. */
    @Nullable PullRejectedException failure() {
        List<TopicPartition> missing = withoutPosition;
        if (failure != null || missing.isEmpty()) {
            return failure;
        }
        List<Lease> open =
                partitions.where(lease ->
                        lease.phase == Phase.LOCATING && missing.contains(lease.partition));
        return open.isEmpty()
                ? null
                : PullRejectedException.of(
                        PullRejectedException.Reason.STATE,
                        "group "
                                + group
                                + " has no valid offset for "
                                + open.stream().map(lease -> lease.partition).toList()
                                + ", and auto.offset.reset is none: POST positions, or use earliest or latest");
    }

    /**
     * The current assignment, in order. A member's start position is committed before its partition
     * is listed.
     */
    Set<TopicPartition> assignment() {
        List<TopicPartition> missing = withoutPosition;
        Set<TopicPartition> all = new LinkedHashSet<>();
        partitions
                .where(lease ->
                        lease.phase == Phase.READING
                                || (lease.phase == Phase.STARTING && lease.isOutOfRange)
                                || lease.phase == Phase.LOCATING
                                        && (!isMember()
                                                || lease.isOutOfRange
                                                || missing.contains(lease.partition)))
                .stream()
                .filter(this::isSubscribed)
                .forEach(lease -> all.add(lease.partition));
        return all;
    }

    /** Whether one of these may still be assigned for the first time. */
    boolean awaits(Collection<TopicPartition> wanted) {
        return member.rejection(wanted) != null && wanted.stream().noneMatch(partitions::hasHeld);
    }

    /** Where to read next. */
    Map<TopicPartition, Mark> readable() {
        if (!isMember()) {
            List<Lease> recreated = partitions.where(this::isRecreated);
            if (!recreated.isEmpty()) {
                assign(recreated.stream().map(lease -> lease.partition).toList());
            }
        }
        Map<TopicPartition, Mark> marks = new LinkedHashMap<>();
        partitions
                .positions(lease ->
                        lease.phase == Phase.READING && !isRecreated(lease) && isSubscribed(lease))
                .forEach(mark -> marks.put(mark.lease().partition, mark));
        return marks;
    }

    /** Reads use the topic name, so this is checked again after each read. */
    private boolean isRecreated(Lease lease) {
        TopicImage topic = services.subscriptions().image().topic(lease.partition.topic());
        return topic != null && !topic.id().equals(lease.topicId);
    }

    /**
     * Accepts a piece that was read at the mark, unless a revocation or a seek has happened since.
     */
    synchronized boolean deliver(Mark from, PullPiece piece) {
        boolean isTaken =
                !isRecreated(from.lease())
                        && partitions.deliver(
                                from,
                                piece.isEmpty() ? Lease.UNKNOWN : piece.nextOffset(),
                                piece.nextOffset());
        if (isTaken && !piece.isEmpty()) {
            gathered.putIfAbsent(from.lease(), from);
        }
        return isTaken;
    }

    synchronized void pollEnded() {
        gathered.clear();
    }

    /** The positions after the records that polls have returned. */
    private synchronized List<Mark> returned() {
        return partitions
                .positions(lease -> lease.isUsed && !isRecreated(lease) && isSubscribed(lease))
                .stream()
                .map(mark -> gathered.getOrDefault(mark.lease(), mark))
                .toList();
    }

    /** Whether the next poll would acknowledge what was delivered from the mark. */
    boolean isRepeatable(Mark from) {
        return partitions.find(from.lease().partition) == from.lease()
                && isSubscribed(from.lease())
                && !isRecreated(from.lease());
    }

    /**
     * Moves the position back, because the records delivered from the mark have not reached the
     * client.
     */
    void rewind(Mark to) {
        partitions.rewind(to);
    }

    /** The position is out of range: resets it according to the options. */
    void restart(Mark at) {
        partitions.relocate(at);
        member.changed();
    }

    void seek(Map<TopicPartition, Long> offsets) {
        partitions
                .where(lease -> offsets.containsKey(lease.partition))
                .forEach(lease ->
                        partitions.seek(
                                lease, Objects.requireNonNull(offsets.get(lease.partition))));
        member.changed();
        wake.release();
    }

    /** The next offset of each partition after everything that was delivered. */
    Map<TopicPartition, Long> delivered() {
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        returned().forEach(mark -> offsets.put(mark.lease().partition, mark.offset()));
        return offsets;
    }

    /** The client has processed the last records. */
    void acknowledge() {
        partitions.acknowledge(returned());
        member.commit();
    }

    /** Commits the offsets of the next records to process. */
    CompletableFuture<CallResult<Committed>> commit(
            Map<TopicPartition, Long> nextOffsets, Map<TopicPartition, String> offsetMetadata) {
        return nextOffsets.isEmpty()
                ? CompletableFuture.completedFuture(CallResult.of(Committed.DONE))
                : member.commit(new Request.Chosen(nextOffsets, offsetMetadata));
    }

    /**
     * Stops reading and leaves the group.
     *
     * @param isRequested whether the client requested it, and so has processed the delivered
     *     records
     */
    CompletableFuture<?> end(boolean isRequested) {
        if (isRequested) {
            acknowledge();
        }
        return member.leave().thenRun(wake::release);
    }

    @Override
    public void assigned(List<Mark> starts) {
        wake.release();
    }

    @Override
    public CompletableFuture<?> revoked(List<Lease> leases) {
        leases.forEach(partitions::stopped);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void needsPosition(List<TopicPartition> missing) {
        withoutPosition = missing;
        wake.release();
    }

    @Override
    public void failed(Rejection why) {
        failure = PullRejectedException.by(why);
        wake.release();
    }
}
