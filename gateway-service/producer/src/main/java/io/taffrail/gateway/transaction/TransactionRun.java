package io.taffrail.gateway.transaction;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.transaction.Ended.Result;
import io.taffrail.gateway.transaction.Trouble.Kind;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Backoff;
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
    private static final int PATIENCE_MS = 300;
    private static final Backoff BACKOFF = new Backoff(2, 100);

    private final TransactionPorts ports;
    private final String id;
    private final ProducerIdentity producer;
    private final GatheredWrites work;
    private final Last last;
    private final Consumer<Ended> onEnd;
    private final long patientUntilNs;

    private int unanswered;
    private boolean isLastSent;
    private boolean isDecided;
    private boolean isAbandoned;
    private boolean isOver;
    private @Nullable Trouble trouble;

    /**
     * Supplies the records that are written last, because they contain the positions of all others.
     */
    interface Last {

        /** Null if there are none. */
        @Nullable PartitionRecords records();

        /** See {@link CommitSteps#confirm}. */
        void confirm(Consumer<Boolean> mayCommit);
    }

    TransactionRun(
            TransactionPorts ports,
            String id,
            ProducerIdentity producer,
            GatheredWrites work,
            Last last,
            Consumer<Ended> onEnd) {
        this.ports = ports;
        this.id = id;
        this.producer = producer;
        this.work = work;
        this.last = last;
        this.onEnd = onEnd;
        this.patientUntilNs = ports.inMs(PATIENCE_MS);
    }

    /** Handles a rejection that is not retried. */
    @FunctionalInterface
    private interface OnRefused {

        /**
         * @param isRepeated whether the request was sent before, and may therefore have taken
         * effect
         */
        void accept(Rejected why, boolean isRepeated);
    }

    /**
     * @param lastPartition the partition of the last records, or null
     */
    void start(@Nullable TopicPartition lastPartition) {
        List<TopicPartition> partitions = new ArrayList<>();
        work.partitions().forEach(part -> partitions.add(part.partition()));
        if (lastPartition != null) {
            partitions.add(lastPartition);
        }
        if (partitions.size() < 2) {
            write();
            return;
        }
        ports.transactions().add(id, producer, partitions).thenAccept(_ -> goOn(this::write));
    }

    private void write() {
        unanswered = work.partitions().size() + work.nextOffsets().size();
        if (unanswered == 0) {
            // An empty batch still stores its idempotency key.
            sendLast();
            return;
        }
        ports.loop().schedule(PATIENCE_MS, this::watch);
        work.partitions().forEach(part -> send(part, 0));
        work.nextOffsets()
                .forEach((committer, offsets) ->
                        ask(
                                () ->
                                        ports.transactions()
                                                .commitOffsets(id, producer, committer, offsets),
                                patientUntilNs,
                                _ -> onAnswered(),
                                (why, _) -> onTrouble(new Trouble(why, null, committer))));
    }

    /** A paused or partitioned leader never responds, but the cluster detects its absence. */
    private void watch() {
        if (isLastSent || isOver || unanswered == 0) {
            return;
        }
        for (PartitionRecords part : work.partitions()) {
            if (ports.isUnwritable().test(part.partition())) {
                isAbandoned = true;
                trouble = Trouble.ofUnwritable(part.partition());
                abort(trouble);
                return;
            }
        }
        ports.loop().schedule(PATIENCE_MS, this::watch);
    }

    private void send(PartitionRecords part, int batch) {
        if (batch == part.batchCount() || trouble != null) {
            onAnswered();
            return;
        }
        ask(
                () ->
                        ports.transactions()
                                .produce(
                                        id,
                                        part.partition(),
                                        part.batch(batch),
                                        ports.limits().requestTimeoutMs()),
                patientUntilNs,
                at -> {
                    part.written(batch, at);
                    send(part, batch + 1);
                },
                (why, _) -> onTrouble(new Trouble(why, part.partition(), null)));
    }

    private void onTrouble(Trouble met) {
        // Keep the first error, because later ones may be its consequences.
        trouble = trouble == null ? met : trouble;
        onAnswered();
    }

    private void onAnswered() {
        unanswered--;
        if (unanswered > 0 || isAbandoned) {
            return;
        }
        if (trouble != null) {
            abort(trouble);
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
            commit();
        } else {
            part.finish();
            unanswered = 1;
            send(part, 0);
        }
    }

    private void confirm() {
        last.confirm(this::decide);
        if (!isDecided) {
            ports.loop().schedule(ports.limits().requestTimeoutMs(), () -> decide(false));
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
                    Trouble.ofAll(
                            new Rejected(
                                    ErrorCode.TRANSACTION_ABORTABLE,
                                    "another gateway may have written the same idempotency key: retry")));
        }
    }

    private void commit() {
        ask(
                () -> ports.transactions().end(id, producer, true),
                ports.inMs(ports.limits().deliveryTimeoutMs()),
                next -> end(new Ended(Result.COMMITTED, next, null)),
                (why, isRepeated) -> {
                    // A lost response may have reported success.
                    boolean isKnown =
                            why.reason() == ErrorCode.TRANSACTION_ABORTABLE
                                    || !isRepeated && Trouble.kind(why.reason()) != Kind.RETRIABLE;
                    end(
                            new Ended(
                                    isKnown ? Result.ABORTED : Result.UNKNOWN,
                                    null,
                                    Trouble.ofAll(why)));
                });
    }

    private void abort(Trouble why) {
        if (why.kind() == Kind.OF_TRANSACTION) {
            // The next initialization of the id aborts it.
            end(new Ended(Result.ABORTED, null, why));
            return;
        }
        if (isBlockedBy(why)) {
            // The response would wait for a marker that cannot be written.
            long untilNs = ports.inMs(ports.limits().deliveryTimeoutMs());
            ask(
                    () -> ports.transactions().end(id, producer, false),
                    untilNs,
                    _ -> {},
                    (_, _) -> {});
            end(new Ended(Result.BLOCKED, null, why));
            return;
        }
        ask(
                () -> ports.transactions().end(id, producer, false),
                patientUntilNs,
                next -> end(new Ended(Result.ABORTED, next, why)),
                (_, _) -> end(new Ended(Result.ABORTED, null, why)));
    }

    private boolean isBlockedBy(Trouble met) {
        TopicPartition partition = met.partition();
        return partition != null
                && (met.why().reason() == ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND
                        || ports.isUnwritable().test(partition));
    }

    private <T> void ask(
            Supplier<CompletableFuture<Answer<T>>> request,
            long untilNs,
            Consumer<T> onGiven,
            OnRefused onRefused) {
        ask(request, untilNs, onGiven, onRefused, 0);
    }

    private <T> void ask(
            Supplier<CompletableFuture<Answer<T>>> request,
            long untilNs,
            Consumer<T> onGiven,
            OnRefused onRefused,
            int attemptsBefore) {
        Runnable again = () -> ask(request, untilNs, onGiven, onRefused, attemptsBefore + 1);
        Consumer<Rejected> onRejected =
                why -> {
                    if (why.reason().isRetriable() && !ports.isOver(untilNs)) {
                        ports.loop().schedule(BACKOFF.delayMs(attemptsBefore + 1), again);
                    } else {
                        onRefused.accept(why, attemptsBefore > 0);
                    }
                };
        request.get().thenAccept(response -> goOn(() -> response.accept(onGiven, onRejected)));
    }

    /**
     * Runs a step on the loop. An unexpected exception ends the transaction, because its producer
     * would otherwise stay busy forever.
     */
    private void goOn(Runnable step) {
        ports.loop()
                .execute(() -> {
                    try {
                        step.run();
                    } catch (RuntimeException bug) {
                        LOG.error("unexpected error in a transaction of {}", id, bug);
                        var why =
                                new Rejected(
                                        ErrorCode.UNKNOWN_SERVER_ERROR,
                                        "internal error in the gateway; see its log");
                        end(new Ended(Result.UNKNOWN, null, Trouble.ofAll(why)));
                    }
                });
    }

    private void end(Ended how) {
        if (!isOver) {
            isOver = true;
            onEnd.accept(how);
        }
    }
}
