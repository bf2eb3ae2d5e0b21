package io.taffrail.gateway.consume;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Committer;
import io.taffrail.gateway.clusterclient.GroupCalls.Committed;
import io.taffrail.gateway.clusterclient.GroupMember;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.MemberPartitions.Lease;
import io.taffrail.gateway.consume.MemberPartitions.Lease.Mark;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends the commits and transactions of one consumer, one at a time, so that they arrive in order
 * and many acknowledgements share one commit. Owned by the loop.
 */
final class MemberCommits {
    private static final long RETRY_MS = 200;

    /**
     * A waiting client gets the last error after this time. Its acknowledgements are still retried.
     */
    private static final long WAIT_NS = 5_000_000_000L;

    private final GroupServices services;
    private final MemberPartitions partitions;
    private final Owner owner;
    private final Queue<Waiting> waiting = new ArrayDeque<>();

    private boolean isRequested;
    private boolean isBusy;
    private boolean isClosed;

    interface Owner {
        Committer committer();

        /** Why the consumer may not commit offsets of these partitions, or null. */
        @Nullable Rejection rejection(Collection<TopicPartition> partitions);

        /**
         * @param failure an error that is not retried, or null
         */
        void onCommitEnded(@Nullable Rejection failure);
    }

    sealed interface Request {
        /** Commits the acknowledged offsets, which include these marks. */
        record Acknowledged(List<Mark> marks) implements Request {}

        /** Commits offsets that the client specifies. */
        record Chosen(Map<TopicPartition, Long> offsets, Map<TopicPartition, String> offsetMetadata)
                implements Request {}

        /**
         * Runs a transaction that commits these offsets.
         *
         * @param mustAdvance whether it is rejected for a record that has been processed
         */
        record Transaction(
                Map<TopicPartition, Long> offsets,
                boolean mustAdvance,
                Function<Committer, CompletableFuture<CallResult<Committed>>> run)
                implements Request {}
    }

    private record Waiting(
            Request request, long sinceNs, CompletableFuture<CallResult<Committed>> result) {
        boolean isAcknowledgement() {
            return request instanceof Request.Acknowledged;
        }
    }

    MemberCommits(GroupServices services, MemberPartitions partitions, Owner owner) {
        this.services = services;
        this.partitions = partitions;
        this.owner = owner;
    }

    /** Commits the acknowledged offsets, and retries transient errors. */
    void request() {
        isRequested = true;
        next();
    }

    void request(Request request, CompletableFuture<CallResult<Committed>> result) {
        waiting.add(new Waiting(request, services.clock().nanoTime(), result));
        next();
    }

    /** Whether a commit is in flight or will be retried. */
    boolean isBusy() {
        return isBusy;
    }

    /** Stops retrying. */
    void close() {
        isClosed = true;
    }

    private void next() {
        while (!isBusy && (isRequested || !waiting.isEmpty())) {
            switch (waiting.isEmpty() ? null : waiting.element().request()) {
                case Request.Chosen chosen -> sendChosen(chosen);
                case Request.Transaction transaction -> run(transaction);
                case null, default -> sendAcknowledged();
            }
        }
    }

    private void sendAcknowledged() {
        isRequested = false;
        int count = (int) waiting.stream().takeWhile(Waiting::isAcknowledgement).count();
        List<Mark> marks = partitions.uncommitted();
        if (marks.isEmpty()) {
            respond(count, CallResult.of(Committed.DONE));
            return;
        }
        Map<TopicPartition, Long> offsets = new HashMap<>();
        marks.forEach(mark -> offsets.put(mark.lease().partition, mark.offset()));
        send(
                marks,
                offsets,
                Map.of(),
                count,
                mark -> partitions.committed(mark.lease(), mark.offset()));
    }

    private void sendChosen(Request.Chosen chosen) {
        List<Mark> held = held(chosen.offsets());
        Rejection rejection = owner.rejection(chosen.offsets().keySet());
        for (Mark mark : held) {
            if (partitions.isOfDeleted(mark)) {
                rejection =
                        new Rejection(
                                ErrorCode.ILLEGAL_GENERATION,
                                "the topic of "
                                        + mark.lease().partition
                                        + " was deleted and recreated, and offset "
                                        + mark.offset()
                                        + " has not been read from the new one: poll before you commit");
            }
        }
        if (rejection != null) {
            respond(1, CallResult.failure(rejection));
            return;
        }
        send(
                held,
                chosen.offsets(),
                chosen.offsetMetadata(),
                1,
                mark -> partitions.committedByClient(mark.lease(), mark.offset()));
    }

    private List<Mark> held(Map<TopicPartition, Long> offsets) {
        List<Mark> marks = new ArrayList<>();
        offsets.forEach((partition, offset) -> {
            Lease lease = partitions.find(partition);
            if (lease != null) {
                marks.add(new Mark(lease, 0, offset));
            }
        });
        return marks;
    }

    private void send(
            List<Mark> held,
            Map<TopicPartition, Long> offsets,
            Map<TopicPartition, String> offsetMetadata,
            int count,
            Consumer<Mark> onCommitted) {
        Map<String, UUID> topicIds = new HashMap<>();
        for (Mark mark : held) {
            partitions.committing(mark.lease());
            topicIds.put(mark.lease().partition.topic(), mark.lease().topicId);
        }
        await(
                services.calls().commit(owner.committer(), offsets, offsetMetadata, topicIds),
                response -> {
                    Rejection why =
                            response instanceof CallResult.Failure<Committed>(Rejection failure)
                                    ? failure
                                    : null;
                    if (why == null) {
                        held.forEach(onCommitted);
                    } else if (!isClosed && isRetriable(why)) {
                        retry(count, response);
                        return;
                    }
                    respond(count, response);
                    owner.onCommitEnded(why);
                });
    }

    private void run(Request.Transaction transaction) {
        List<Mark> held = held(transaction.offsets());
        Rejection rejection = owner.rejection(transaction.offsets().keySet());
        for (Mark mark : held) {
            if (rejection == null && transaction.mustAdvance()) {
                rejection = partitions.rejectionAfterFailure(mark);
            }
            if (rejection == null && transaction.mustAdvance() && partitions.isProcessed(mark)) {
                rejection =
                        new Rejection(
                                ErrorCode.ILLEGAL_GENERATION,
                                "offset "
                                        + (mark.offset() - 1)
                                        + " of "
                                        + mark.lease().partition
                                        + " is already committed, so the transaction was not run: seek to it to process it again");
            }
        }
        if (rejection != null) {
            if (transaction.mustAdvance()) {
                held.stream()
                        .filter(mark -> !partitions.isProcessed(mark))
                        .forEach(partitions::transactionFailed);
            }

            respond(1, CallResult.failure(rejection));
            return;
        }
        held.forEach(mark -> partitions.joinTransaction(mark.lease()));
        await(
                transaction.run().apply(owner.committer()),
                response -> {
                    if (response instanceof CallResult.Success<Committed>) {
                        held.forEach(mark ->
                                partitions.committedByTransaction(mark.lease(), mark.offset()));
                    } else {
                        held.forEach(partitions::transactionFailed);
                    }
                    respond(1, response);
                    owner.onCommitEnded(null);
                });
    }

    private void await(
            CompletableFuture<CallResult<Committed>> request,
            Consumer<CallResult<Committed>> onResponse) {
        isBusy = true;
        request.thenAccept(response ->
                services.loop()
                        .execute(() -> {
                            isBusy = false;
                            onResponse.accept(response);
                            next();
                        }));
    }

    private void retry(int count, CallResult<Committed> failure) {
        long nowNs = services.clock().nanoTime();
        respond(
                (int)
                        waiting.stream()
                                .limit(count)
                                .takeWhile(each -> nowNs - each.sinceNs() >= WAIT_NS)
                                .count(),
                failure);
        isBusy = true;
        services.loop()
                .schedule(
                        RETRY_MS,
                        () -> {
                            isBusy = false;
                            request();
                            owner.onCommitEnded(null);
                        });
    }

    private void respond(int count, CallResult<Committed> response) {
        for (int i = 0; i < count; i++) {
            Waiting done = waiting.remove();
            CallResult<Committed> result = response;
            if (done.request() instanceof Request.Acknowledged(List<Mark> marks)) {
                for (Mark mark : marks) {
                    if (partitions.isLostBefore(mark)) {
                        result = CallResult.failure(Member.notAssigned(mark.lease().partition));
                    }
                }
            }
            done.result().complete(result);
        }
    }

    /**
     * The next heartbeat gives a member its new epoch, or revokes the partitions of a deleted
     * topic.
     */
    private boolean isRetriable(Rejection why) {
        return switch (why.reason()) {
            case STALE_MEMBER_EPOCH,
                    FENCED_MEMBER_EPOCH,
                    UNKNOWN_MEMBER_ID,
                    GROUP_ID_NOT_FOUND,
                    ILLEGAL_GENERATION,
                    UNKNOWN_TOPIC_ID,
                    UNKNOWN_TOPIC_OR_PARTITION ->
                    owner.committer().isMember();
            default -> GroupMember.isRetriable(why);
        };
    }
}
