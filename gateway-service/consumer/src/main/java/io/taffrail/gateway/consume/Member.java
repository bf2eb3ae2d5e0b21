package io.taffrail.gateway.consume;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Committer;
import io.taffrail.gateway.clusterclient.GroupCalls.Committed;
import io.taffrail.gateway.clusterclient.GroupMember;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.MemberPartitions.Lease;
import io.taffrail.gateway.consume.MemberPartitions.Lease.Mark;
import io.taffrail.gateway.consume.MemberPartitions.Lease.Phase;
import io.taffrail.gateway.consume.StartOffsets.Start;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the partitions of a consumer to its group: looks up positions, commits, and releases
 * revoked partitions. It never waits for the transport, which may be blocked by its client. Any
 * thread may call; the work is done on the loop.
 */
final class Member implements GroupMember.Listener, MemberCommits.Owner {
    /** How long a client may still acknowledge after it has read a revocation. */
    static final long GRACE_MS = 5_000;

    /**
     * How long a client may take to read a revocation. Together with the grace period, it is below
     * the rebalance timeout.
     */
    private static final long NOTICE_MS = 20_000;

    private static final long COMMIT_MS = 500;
    private static final long RETRY_MS = 200;
    private static final long LEAVE_MS = 2_000;

    private final GroupServices services;
    private final String group;
    private volatile List<String> topics;
    private final MemberPartitions partitions;
    private final StartOffsets starts;
    private final MemberCommits commits;
    private final MemberTransport transport;
    private final @Nullable GroupMember membership;

    // Owned by the loop.
    private final List<Revocation> revocations = new ArrayList<>();
    private final Set<Lease> announced = new HashSet<>();
    private final Set<Lease> withoutStart = new HashSet<>();
    private final Map<TopicPartition, Lease> suspended = new HashMap<>();
    private CompletableFuture<Void> lookup = CompletableFuture.completedFuture(null);
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private boolean isLocating;
    private boolean isLeaving;

    private static final class Revocation {
        final List<Lease> leases;
        final CompletableFuture<Void> released = new CompletableFuture<>();
        boolean isGraceOver;
        boolean isCommitRequested;

        Revocation(List<Lease> leases) {
            this.leases = leases;
        }
    }

    /**
     * @param topics what it subscribes to; empty for a consumer that chooses its partitions
     */
    Member(
            GroupServices services,
            String group,
            List<String> topics,
            MemberPartitions partitions,
            StartOffsets.Policy policy,
            MemberTransport transport) {
        this.services = services;
        this.group = group;
        this.topics = topics;
        this.partitions = partitions;
        this.transport = transport;
        this.starts = new StartOffsets(services, group, policy, !topics.isEmpty());
        this.commits = new MemberCommits(services, partitions, this);
        this.membership =
                topics.isEmpty()
                        ? null
                        : new GroupMember(
                                services.calls(),
                                services.loop(),
                                group,
                                services.newMemberId(),
                                topics,
                                this);
        if (membership == null || !policy.first().hasOffsets()) {
            started.complete(null);
        }
    }

    void start() {
        if (membership != null) {
            membership.start();
        }
    }

    List<String> topics() {
        return topics;
    }

    /** Changes the topics of a member, which keeps its leases in the topics that remain. */
    void subscribe(List<String> newTopics) {
        topics = newTopics;
        Objects.requireNonNull(membership).subscribe(newTopics);
    }

    /**
     * Commits and releases partitions that the consumer chose itself. Completes within a bounded
     * time.
     */
    CompletableFuture<Void> unassign(List<Lease> leases) {
        var released = new CompletableFuture<Void>();
        services.loop()
                .execute(() -> {
                    Revocation revocation = revoke(leases);
                    revocation.isGraceOver = true;
                    revocation.released.thenRun(() -> released.complete(null));
                    services.loop().schedule(LEAVE_MS, () -> release(revocation));
                    notifyRevoked(leases);
                    advance();
                });
        return released;
    }

    /** Also commits acknowledged offsets periodically, without a request. */
    void commitPeriodically() {
        services.loop()
                .schedule(
                        COMMIT_MS,
                        () -> {
                            if (!isLeaving) {
                                commits.request();
                                commitPeriodically();
                            }
                        });
    }

    @Override
    public Committer committer() {
        return membership == null
                ? Committer.outside(group)
                : new Committer(group, membership.id(), membership.epoch());
    }

    /** Call it on the loop. */
    void preferCommitted() {
        starts.preferCommitted();
    }

    /** The transport has changed the partitions in a way that may end a wait. */
    void changed() {
        services.loop().execute(this::advance);
    }

    /** Commits the acknowledged offsets. */
    void commit() {
        services.loop()
                .execute(() -> {
                    commits.request();
                    releaseSettled();
                });
    }

    CompletableFuture<CallResult<Committed>> commit(MemberCommits.Request request) {
        var result = new CompletableFuture<CallResult<Committed>>();
        services.loop()
                .execute(() -> {
                    commits.request(request, result);
                    releaseSettled();
                });
        return result;
    }

    @Override
    public @Nullable Rejection rejection(Collection<TopicPartition> wanted) {
        for (TopicPartition partition : wanted) {
            if (topics.contains(partition.topic()) && partitions.find(partition) == null) {
                return notAssigned(partition);
            }
        }
        return null;
    }

    static Rejection notAssigned(TopicPartition partition) {
        return new Rejection(
                ErrorCode.ILLEGAL_GENERATION,
                partition
                        + " is not currently assigned to this member, so its offset was not committed; its next owner"
                        + " receives the uncommitted records");
    }

    @Override
    public void onCommitEnded(@Nullable Rejection failure) {
        List<Lease> starting = partitions.where(lease -> lease.phase == Phase.STARTING);
        if (failure != null && !starting.isEmpty() && !isLeaving) {
            starting.forEach(partitions::release);
            transport.failed(failure);
        }
        advance();
    }

    /**
     * Leaves the group while the transport is blocked.
     *
     * @param flush completes when all delivered records count as acknowledged
     */
    void suspend(Supplier<CompletableFuture<?>> flush) {
        services.loop()
                .execute(() -> {
                    announced.forEach(lease -> suspended.put(lease.partition, lease));
                    var flushed = new CompletableFuture<Void>();
                    Objects.requireNonNull(membership).suspendUntil(flushed);
                    // After the leases are released, no more records can follow the flush.
                    flush.get().thenRun(() -> flushed.complete(null));
                });
    }

    /** Commits the acknowledged offsets and leaves the group. Completes within a bounded time. */
    CompletableFuture<Void> leave() {
        var left = new CompletableFuture<Void>();
        afterStart(() -> {
            isLeaving = true;
            Revocation all = revoke(partitions.where(_ -> true));
            revocations.forEach(each -> each.isGraceOver = true);
            services.loop().schedule(LEAVE_MS, () -> release(all));
            all.released.thenRun(() -> {
                commits.close();
                services.loop().schedule(LEAVE_MS, () -> left.complete(null));
                if (membership == null) {
                    left.complete(null);
                } else {
                    membership.leave().thenRun(() -> left.complete(null));
                }
            });
            advance();
        });
        return left;
    }

    /**
     * Runs the task on the loop once the first start positions are committed, or after {@link
     * #LEAVE_MS}. Without that commit, the next member would resolve {@code latest} again.
     */
    private void afterStart(Runnable task) {
        services.loop()
                .execute(() -> {
                    if (!started.isDone()) {
                        services.loop().schedule(LEAVE_MS, () -> started.complete(null));
                    }
                    started.thenRun(task);
                });
    }

    /** Takes no more records, and completes when the delivered ones are acknowledged. */
    CompletableFuture<Void> drain() {
        var drained = new CompletableFuture<Void>();
        afterStart(() -> {
            isLeaving = true;
            revoke(partitions.where(_ -> true)).released.thenRun(() -> drained.complete(null));
            partitions.where(_ -> true).forEach(partitions::stopped);
            advance();
        });
        return drained;
    }

    @Override
    public void onAssigned(Set<TopicPartition> assigned) {
        for (TopicPartition partition : assigned) {
            UUID topicId = Objects.requireNonNull(membership).topicId(partition.topic());
            TopicImage topic = services.subscriptions().image().topic(partition.topic());
            if (topicId == null && topic != null) {
                topicId = topic.id();
            }
            if (!isLeaving && topicId != null && transport.accepts(partition, topicId)) {
                partitions.assign(partition, topicId);
            }
        }
        advance();
    }

    @Override
    public CompletableFuture<?> onRevoked(Set<TopicPartition> revoked) {
        List<Lease> leases = partitions.where(lease -> revoked.contains(lease.partition));
        // Their start offsets are committed first, or the next owner would treat them as added
        // partitions.
        return lookup.thenCompose(_ -> {
            Revocation revocation = revoke(leases);
            notifyRevoked(leases)
                    .thenRun(() -> services.loop().execute(() -> endGrace(revocation, GRACE_MS)));
            endGrace(revocation, NOTICE_MS + GRACE_MS);
            advance();
            return revocation.released;
        });
    }

    private void endGrace(Revocation revocation, long delayMs) {
        services.loop()
                .schedule(
                        delayMs,
                        () -> {
                            revocation.isGraceOver = true;
                            advance();
                        });
    }

    private Revocation revoke(List<Lease> leases) {
        leases.forEach(partitions::revoke);
        var revocation = new Revocation(leases);
        revocations.add(revocation);
        return revocation;
    }

    @Override
    public void onLost(Set<TopicPartition> lost) {
        List<Lease> leases = partitions.where(lease -> lost.contains(lease.partition));
        leases.forEach(partitions::release);
        notifyRevoked(leases);
        advance();
    }

    /** The transport is notified only of leases that were announced to it. */
    private CompletableFuture<?> notifyRevoked(List<Lease> leases) {
        List<Lease> known = new ArrayList<>();
        for (Lease lease : leases) {
            withoutStart.remove(lease);
            if (announced.remove(lease)) {
                known.add(lease);
            } else {
                partitions.stopped(lease);
            }
        }
        return known.isEmpty() ? CompletableFuture.completedFuture(null) : transport.revoked(known);
    }

    @Override
    public void onUnassigned() {
        started.complete(null);
    }

    @Override
    public void onFailed(Rejection why) {
        started.complete(null);
        transport.failed(why);
    }

    private void advance() {
        if (!isLeaving) {
            locate();
            announce();
        }
        releaseSettled();
    }

    private void releaseSettled() {
        for (Revocation revocation : List.copyOf(revocations)) {
            if (revocation.isGraceOver
                    || revocation.leases.stream().allMatch(partitions::isSettled)) {
                releaseWhenCommitted(revocation);
            }
        }
    }

    /** The next owner starts at the committed offsets, so the last commit is awaited. */
    private void releaseWhenCommitted(Revocation revocation) {
        if (!revocation.isCommitRequested) {
            revocation.isCommitRequested = true;
            commits.request();
        }
        if (!commits.isBusy() || revocation.leases.stream().allMatch(partitions::isCommitted)) {
            release(revocation);
        }
    }

    private void release(Revocation revocation) {
        revocation.leases.forEach(partitions::release);
        revocations.remove(revocation);
        revocation.released.complete(null);
    }

    private void announce() {
        if (!commits.isBusy()
                && !partitions.where(lease -> lease.phase == Phase.STARTING).isEmpty()) {
            commits.request();
        }
        List<Mark> ready =
                partitions.positions(
                        lease -> lease.phase == Phase.READING && !announced.contains(lease));
        for (Mark mark : ready) {
            announced.add(mark.lease());
            starts.used(mark.lease());
        }
        if (!ready.isEmpty()) {
            transport.assigned(ready);
            started.complete(null);
        }
    }

    private void locate() {
        withoutStart.removeIf(partitions::isReading);
        List<Lease> leases =
                partitions.where(
                        lease -> lease.phase == Phase.LOCATING && !withoutStart.contains(lease));
        if (isLocating || leases.isEmpty()) {
            return;
        }
        isLocating = true;
        var ended = new CompletableFuture<Void>();
        lookup = ended;

        starts.find(leases, partitions.where(lease -> lease.isOutOfRange))
                .thenAccept(response ->
                        services.loop().execute(() -> onLocated(leases, response, ended)));
    }

    private void onLocated(
            List<Lease> leases, CallResult<List<Start>> response, CompletableFuture<Void> ended) {
        if (response instanceof CallResult.Failure<List<Start>>(Rejection why)
                && StartOffsets.isPermanent(why)) {
            onFailed(why);
        }
        List<Start> found = response.fold(all -> all, _ -> List.of());
        applyStarts(found);
        isLocating = found.size() < leases.size();
        if (isLocating) {
            services.loop()
                    .schedule(
                            RETRY_MS,
                            () -> {
                                isLocating = false;
                                advance();
                            });
        }
        ended.complete(null);
        advance();
    }

    private void applyStarts(List<Start> found) {
        boolean isMissing = false;
        for (Start start : found) {
            Lease lease = start.lease();
            if (start.position() != Lease.UNKNOWN) {
                announced.remove(lease);
                Lease before = suspended.remove(lease.partition);
                long position =
                        before != null && before.topicId.equals(lease.topicId)
                                ? partitions.continueAfter(before, start.position())
                                : start.position();
                // The coordinator may reject the commits of a consumer that is not a member.
                partitions.locate(lease, position, start.committed(), membership != null);
            } else {
                isMissing |= withoutStart.add(lease);
            }
        }
        if (isMissing) {
            transport.needsPosition(withoutStart.stream().map(lease -> lease.partition).toList());
        }
    }
}
