package io.taffrail.gateway.transaction;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.transaction.TransactionEnd.Result;
import io.taffrail.gateway.transaction.TransactionFailure.Kind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one transaction, from its first record to its commit or abort. Retriable errors are retried
 * only briefly, because other clients' writes wait for the same transaction. Confined to its event
 * loop.
 */
final class TransactionRun {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionRun.class);
    private static final int RETRY_WINDOW_MS = 300;
    private static final Backoff BACKOFF = new Backoff(2, 100);

    private final TransactionPorts ports;
    private final String id;
    private final ProducerIdentity producer;
    private final GatheredWrites work;
    private final Last last;
    private final Consumer<TransactionEnd> onEnd;
    private final long retryUntilNs;

    private int pendingResponses;
    private boolean isLastSent;

    /** The commits of offsets for which the records wait. */
    private int pendingOffsets;

    private boolean isDecided;
    private boolean isAbandoned;
    private boolean isEnded;
    private @Nullable TransactionFailure failure;

    /** It holds the records, whose memory is given to others when the transaction ends. */
    private Loop.@Nullable Timer timer;

    /**
     * Supplies the records that are written last, because they contain the positions of all others.
     */
    interface Last {

        /** Null if there are none. */
        @Nullable PartitionRecords records();

        /** See {@link CommitSteps#confirm}. */
        void confirm(Consumer<Boolean> mayCommit);

        /** Why a transaction without such records must not commit after all, or null. */
        default @Nullable Rejection objection() {
            return null;
        }
    }

    TransactionRun(
            TransactionPorts ports,
            String id,
            ProducerIdentity producer,
            GatheredWrites work,
            Last last,
            Consumer<TransactionEnd> onEnd) {
        this.ports = ports;
        this.id = id;
        this.producer = producer;
        this.work = work;
        this.last = last;
        this.onEnd = onEnd;
        this.retryUntilNs = ports.deadlineAfterMs(RETRY_WINDOW_MS);
    }

    /** Handles a rejection that is not retried. */
    @FunctionalInterface
    private interface OnRejected {

        /**
         * @param isRepeated whether the request was sent before, and may therefore have taken
         *     effect
         */
        void accept(Rejection why, boolean isRepeated);
    }

    /**
     * @param lastPartition the partition of the last records, or null
     */
    void start(@Nullable TopicPartition lastPartition) {
        addPartitions(lastPartition);
        runOnLoop(this::write);
    }

    /**
     * Writes the other records only after those of the claim, and if the check has no objection.
     *
     * @param claim a single batch
     * @param check must report exactly once
     */
    void startAfter(PartitionRecords claim, Consumer<Consumer<@Nullable Rejection>> check) {
        addPartitions(claim.partition());
        runOnLoop(() ->
                sendWithRetries(
                        () ->
                                ports.transactions()
                                        .produce(
                                                id,
                                                claim.partition(),
                                                claim.batch(0),
                                                ports.limits().requestTimeoutMs()),
                        retryUntilNs,
                        at -> {
                            claim.written(0, at);
                            check.accept(
                                    objection -> runOnLoop(() -> unless(objection, this::write)));
                        },
                        (why, _) -> abort(new TransactionFailure(why, claim.partition(), null))));
    }

    private void unless(@Nullable Rejection objection, Runnable next) {
        if (objection == null) {
            next.run();
        } else {
            abort(TransactionFailure.ofAll(objection));
        }
    }

    private void addPartitions(@Nullable TopicPartition other) {
        List<TopicPartition> partitions = new ArrayList<>();
        work.partitions().forEach(part -> partitions.add(part.partition()));
        if (other != null) {
            partitions.add(other);
        }
        if (partitions.size() > 1) {
            // Leaders hold the records until their partitions are added, and add them if this
            // fails.
            var _ = ports.transactions().add(id, producer, partitions);
        }
    }

    private void write() {
        pendingResponses = work.partitions().size() + work.nextOffsets().size();
        if (pendingResponses == 0) {
            // An empty batch still stores its idempotency key.
            sendLast();
            return;
        }
        setTimer(RETRY_WINDOW_MS, this::watch);
        // An offset without a member is rejected if its input was processed, which is common.
        boolean mayBeRepeated =
                work.nextOffsets().keySet().stream().anyMatch(each -> !each.isMember());
        if (mayBeRepeated) {
            pendingOffsets = work.nextOffsets().size();
        } else {
            sendRecords();
        }
        work.nextOffsets()
                .forEach((committer, offsets) ->
                        sendWithRetries(
                                () ->
                                        ports.transactions()
                                                .commitOffsets(id, producer, committer, offsets),
                                retryUntilNs,
                                _ -> onOffsets(null),
                                (why, _) ->
                                        onOffsets(new TransactionFailure(why, null, committer))));
    }

    private void sendRecords() {
        work.partitions().forEach(part -> send(part, 0));
    }

    private void onOffsets(@Nullable TransactionFailure cause) {
        failure = failure == null ? cause : failure;
        if (pendingOffsets > 0 && --pendingOffsets == 0) {
            sendRecords();
        }
        onResponse();
    }

    /** A paused or partitioned leader never responds, but the cluster detects its absence. */
    private void watch() {
        if (isLastSent || isEnded || pendingResponses == 0) {
            return;
        }
        for (PartitionRecords part : work.partitions()) {
            if (ports.isUnwritable().test(part.partition())) {
                isAbandoned = true;
                failure = TransactionFailure.ofUnwritable(part.partition());
                abort(failure);
                return;
            }
        }
        setTimer(RETRY_WINDOW_MS, this::watch);
    }

    private void send(PartitionRecords part, int batch) {
        if (batch == part.batchCount() || failure != null) {
            onResponse();
            return;
        }
        sendWithRetries(
                () ->
                        ports.transactions()
                                .produce(
                                        id,
                                        part.partition(),
                                        part.batch(batch),
                                        ports.limits().requestTimeoutMs(),
                                        invalid -> part.onInvalid(batch, invalid)),
                retryUntilNs,
                at -> {
                    part.written(batch, at);
                    send(part, batch + 1);
                },
                (why, _) -> onFailure(new TransactionFailure(why, part.partition(), null)));
    }

    private void onFailure(TransactionFailure cause) {
        // Keep the first error, because later ones may be its consequences.
        failure = failure == null ? cause : failure;
        onResponse();
    }

    private void onResponse() {
        pendingResponses--;
        if (pendingResponses > 0 || isAbandoned) {
            return;
        }
        if (failure != null) {
            abort(failure);
        } else if (isLastSent) {
            confirm();
        } else {
            sendLast();
        }
    }

    private void sendLast() {
        isLastSent = true;
        PartitionRecords part = last.records();
        if (part == null) {
            unless(last.objection(), this::commit);
        } else {
            part.finish();
            pendingResponses = 1;
            send(part, 0);
        }
    }

    private void confirm() {
        last.confirm(this::decide);
        if (!isDecided) {
            setTimer(ports.limits().requestTimeoutMs(), () -> decide(false));
        }
    }

    private void decide(boolean mayCommit) {
        if (isDecided) {
            return;
        }
        isDecided = true;
        if (mayCommit) {
            commit();
        } else {
            abort(
                    TransactionFailure.ofAll(
                            new Rejection(
                                    ErrorCode.TRANSACTION_ABORTABLE,
                                    "another gateway may have written the same idempotency key: retry")));
        }
    }

    private void commit() {
        sendWithRetries(
                () -> ports.transactions().end(id, producer, true),
                ports.deadlineAfterMs(ports.limits().deliveryTimeoutMs()),
                next -> end(new TransactionEnd(Result.COMMITTED, ifUsable(next), null)),
                (why, isRepeated) -> {
                    // A lost response may have reported success.
                    boolean isKnown =
                            why.reason() == ErrorCode.TRANSACTION_ABORTABLE
                                    || !isRepeated
                                            && TransactionFailure.kind(why.reason())
                                                    != Kind.RETRIABLE;
                    end(
                            new TransactionEnd(
                                    isKnown ? Result.ABORTED : Result.UNKNOWN,
                                    null,
                                    TransactionFailure.ofAll(why)));
                });
    }

    private void abort(TransactionFailure why) {
        if (why.kind() == Kind.OF_TRANSACTION) {
            // The next initialization of the id aborts it.
            end(new TransactionEnd(Result.ABORTED, null, why));
            return;
        }
        if (isBlockedBy(why)) {
            // The response would wait for a marker that cannot be written.
            long untilNs = ports.deadlineAfterMs(ports.limits().deliveryTimeoutMs());
            sendWithRetries(
                    () -> ports.transactions().end(id, producer, false),
                    untilNs,
                    _ -> {},
                    (_, _) -> {});
            end(new TransactionEnd(Result.BLOCKED, null, why));
            return;
        }
        sendWithRetries(
                () -> ports.transactions().end(id, producer, false),
                retryUntilNs,
                next -> end(new TransactionEnd(Result.ABORTED, ifUsable(next), why)),
                (_, _) -> end(new TransactionEnd(Result.ABORTED, null, why)));
    }

    /** A marker that cannot be written blocks the id, which its initialization then reveals. */
    private @Nullable ProducerIdentity ifUsable(ProducerIdentity next) {
        return work.partitions().stream()
                        .map(PartitionRecords::partition)
                        .anyMatch(ports.isUnwritable())
                ? null
                : next;
    }

    private boolean isBlockedBy(TransactionFailure cause) {
        TopicPartition partition = cause.partition();
        return partition != null
                && (cause.why().reason() == ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND
                        || ports.isUnwritable().test(partition));
    }

    private <T> void sendWithRetries(
            Supplier<CompletableFuture<CallResult<T>>> request,
            long untilNs,
            Consumer<T> onSuccess,
            OnRejected onFinalError) {
        sendWithRetries(request, untilNs, onSuccess, onFinalError, 0);
    }

    private <T> void sendWithRetries(
            Supplier<CompletableFuture<CallResult<T>>> request,
            long untilNs,
            Consumer<T> onSuccess,
            OnRejected onFinalError,
            int attemptsBefore) {
        Runnable again =
                () ->
                        sendWithRetries(
                                request, untilNs, onSuccess, onFinalError, attemptsBefore + 1);
        Consumer<Rejection> onRejected =
                why -> {
                    if (why.reason().isRetriable() && !ports.hasPassed(untilNs)) {
                        ports.loop().schedule(BACKOFF.delayMs(attemptsBefore + 1), again);
                    } else {
                        onFinalError.accept(why, attemptsBefore > 0);
                    }
                };
        request.get()
                .thenAccept(response -> runOnLoop(() -> response.accept(onSuccess, onRejected)));
    }

    /**
     * Runs a step on the loop. An unexpected exception ends the transaction, because its producer
     * would otherwise stay busy forever.
     */
    private void runOnLoop(Runnable step) {
        ports.loop()
                .execute(() -> {
                    try {
                        step.run();
                    } catch (RuntimeException bug) {
                        LOG.error("unexpected error in a transaction of {}", id, bug);
                        var why =
                                new Rejection(
                                        ErrorCode.UNKNOWN_SERVER_ERROR,
                                        "internal error in the gateway; see its log");
                        end(
                                new TransactionEnd(
                                        Result.UNKNOWN, null, TransactionFailure.ofAll(why)));
                    }
                });
    }

    private void setTimer(long delayMs, Runnable task) {
        cancelTimer();
        timer = ports.loop().schedule(delayMs, task);
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
        }
    }

    private void end(TransactionEnd how) {
        cancelTimer();
        if (!isEnded) {
            isEnded = true;
            onEnd.accept(how);
        }
    }
}
