package io.taffrail.gateway.coordinator.transaction;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.Call;
import io.taffrail.gateway.coordinator.CoordinatorStateMachine;
import io.taffrail.gateway.coordinator.Growth;
import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.transaction.EndingTransactions.Ending;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Add;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Begin;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Describe;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Done;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.End;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Identified;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.ListAll;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Marked;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Sequenced;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Verified;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Verify;
import io.taffrail.gateway.coordinator.transaction.TransactionTimer.Expiry;
import io.taffrail.gateway.coordinator.transaction.TransactionTimer.Overdue;
import io.taffrail.gateway.coordinator.transaction.TransactionTimer.Slow;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state machine for the transactions of one coordinator partition. One log entry decides a
 * transaction. Its markers are then due, under this owner and any later one, until all partitions
 * have them.
 */
public final class TransactionMachine
        implements CoordinatorStateMachine<TransactionRequest<?>, TransactionWritten> {

    /** How long requests wait for the markers of the previous transaction. */
    static final long MARKERS_MS = 1_000;

    private final Supplier<TransactionSettings> settings;
    private final Map<String, Transaction> transactions = new TreeMap<>();
    private final EndingTransactions endings = new EndingTransactions();

    public TransactionMachine(Supplier<TransactionSettings> settings) {
        this.settings = settings;
    }

    @Override
    public void handle(Call<? extends TransactionRequest<?>> call, Turn<TransactionWritten> turn) {
        TransactionRequest<?> request = call.request();
        if (request instanceof Sequenced<?>) {
            Ending before = endings.find(request.transactionalId());
            if (before != null) {
                if (!before.hold(call)) {
                    reject(call, concurrent(request.transactionalId()), turn);
                }
                return;
            }
        }
        Transaction known = transactions.get(request.transactionalId());
        switch (request) {
            case Begin begin -> begin(begin, known, call, turn);
            case Add add -> add(add, known, call.replyTo(add), turn);
            case Verify verify -> verify(verify, known, call.replyTo(verify), turn);
            case End end -> end(end, known, call, turn);
            case Marked marked -> complete(marked, known, call.replyTo(marked), turn);
            case Describe describe -> describe(describe, known, call.replyTo(describe), turn);
            case ListAll all -> turn.succeed(call.replyTo(all), List.copyOf(transactions.values()));
        }
    }

    @Override
    public @Nullable Growth growth(TransactionRequest<?> request) {
        return switch (request) {
            case Begin _ when !transactions.containsKey(request.transactionalId()) -> Growth.ENTRY;
            case Add _ -> new Growth(true, 0);
            default -> null;
        };
    }

    private static void reject(
            Call<? extends TransactionRequest<?>> call,
            Rejection why,
            Turn<TransactionWritten> turn) {
        turn.reject(call.replyTo(call.request()), why);
    }

    private static Rejection concurrent(String transactionalId) {
        return new Rejection(
                ErrorCode.CONCURRENT_TRANSACTIONS,
                "the previous transaction of %s is still being completed in its partitions: retry"
                        .formatted(transactionalId));
    }

    private void begin(
            Begin begin,
            @Nullable Transaction known,
            Call<? extends TransactionRequest<?>> call,
            Turn<TransactionWritten> turn) {
        Reply<Identified> reply = call.replyTo(begin);
        int longest = settings.get().timeoutMsMax();
        if (begin.timeoutMs() <= 0 || begin.timeoutMs() > longest) {
            turn.reject(
                    reply,
                    ErrorCode.INVALID_TRANSACTION_TIMEOUT,
                    "transaction.timeout.ms of %s is %d: it must be from 1 to transaction.max.timeout.ms, %d"
                            .formatted(begin.transactionalId(), begin.timeoutMs(), longest));
            return;
        }
        switch (ProducerSuccession.of(begin, known, turn.nowMs())) {
            case ProducerSuccession.Rejected(Rejection why) -> turn.reject(reply, why);
            case ProducerSuccession.NeedsNewId() -> turn.succeed(reply, Identified.NEEDS_NEW_ID);
            case ProducerSuccession.Unchanged(Transaction same) ->
                    turn.respondIfCurrent(reply, CallResult.of(new Identified(same.next())));
            case ProducerSuccession.Taken(Transaction next) -> {
                turn.write(TransactionWritten.of(next));
                turn.succeed(reply, new Identified(next.next()));
            }
            case ProducerSuccession.MustAbort(Transaction open) -> {
                decide(open.ending(false, true, Transaction.NONE, turn.nowMs()), turn);
                // The request is evaluated again when the partitions have their markers.
                handle(call, turn);
            }
        }
    }

    private void add(
            Add add,
            @Nullable Transaction known,
            Reply<Done> reply,
            Turn<TransactionWritten> turn) {
        Rejection rejection = ProducerSuccession.validateAdd(add, known);
        if (known == null || rejection != null) {
            turn.reject(reply, Objects.requireNonNull(rejection));
            return;
        }
        boolean isOpen = known.status() == TransactionStatus.ONGOING;
        if (!isOpen || !known.partitions().containsAll(add.partitions())) {
            TransactionWritten grown =
                    TransactionWritten.of(known.with(add.partitions(), turn.nowMs()));
            Rejection tooLarge = turn.rejection(grown);
            if (tooLarge != null) {
                turn.reject(reply, tooLarge);
                return;
            }
            turn.write(grown);
            if (!isOpen) {
                turn.schedule(new Overdue(add.transactionalId()), known.timeoutMs());
            }
        }
        turn.respondIfCurrent(reply, CallResult.of(Done.DONE));
    }

    private static void verify(
            Verify verify,
            @Nullable Transaction known,
            Reply<Verified> reply,
            Turn<TransactionWritten> turn) {
        Rejection rejection = ProducerSuccession.validate(verify, verify.producer(), known);
        if (known == null || rejection != null) {
            turn.reject(reply, Objects.requireNonNull(rejection));
            return;
        }
        boolean isOpen = known.status() == TransactionStatus.ONGOING;
        List<TopicPartition> added =
                verify.partitions().stream()
                        .filter(partition -> isOpen && known.partitions().contains(partition))
                        .toList();
        turn.respondIfCurrent(reply, CallResult.of(new Verified(added, known.startMs())));
    }

    private void end(
            End end,
            @Nullable Transaction known,
            Call<? extends TransactionRequest<?>> call,
            Turn<TransactionWritten> turn) {
        Reply<Identified> reply = call.replyTo(end);
        switch (EndTxnDecision.of(end, known, turn.nowMs())) {
            case EndTxnDecision.Rejected(Rejection why) -> turn.reject(reply, why);
            case EndTxnDecision.NeedsNewId() -> turn.succeed(reply, Identified.NEEDS_NEW_ID);
            case EndTxnDecision.Decided(Transaction ending) -> {
                turn.cancel(new Overdue(end.transactionalId()));
                decide(ending, turn);
                respondToEnd(end, ending, reply, turn);
            }
            case EndTxnDecision.DecidedBefore(Transaction same) ->
                    respondToEnd(end, same, reply, turn);
            case EndTxnDecision.NothingToEnd(Transaction next) -> {
                turn.write(TransactionWritten.of(next));
                turn.succeed(reply, new Identified(next.next()));
            }
            case EndTxnDecision.AfterMarkers() -> {
                Ending before = endings.find(end.transactionalId());
                if (before == null || !before.hold(call)) {
                    turn.reject(reply, concurrent(end.transactionalId()));
                }
            }
        }
    }

    private void respondToEnd(
            End end, Transaction decided, Reply<Identified> reply, Turn<TransactionWritten> turn) {
        Ending ending = end.awaitsMarkers() ? endings.find(end.transactionalId()) : null;
        if (ending == null || !ending.watch(reply)) {
            turn.respondIfCurrent(reply, CallResult.of(new Identified(decided.next())));
        }
    }

    /** Writes the outcome; the markers follow when it is replicated. */
    private void decide(Transaction ending, Turn<TransactionWritten> turn) {
        turn.write(TransactionWritten.of(ending));
        sendMarkers(ending, turn);
    }

    private void sendMarkers(Transaction ending, Turn<TransactionWritten> turn) {
        MarkersDue due = MarkersDue.of(ending);
        endings.begin(due);
        turn.schedule(new Slow(ending.transactionalId()), MARKERS_MS);
        turn.send(due);
    }

    private void complete(
            Marked marked,
            @Nullable Transaction known,
            Reply<Done> reply,
            Turn<TransactionWritten> turn) {
        Ending ending = endings.find(marked.transactionalId());
        if (known != null && ending != null && ending.waitsFor(marked.due())) {
            endings.end(marked.transactionalId());
            turn.cancel(new Slow(marked.transactionalId()));
            // Consumers already see the outcome, so these responses need not wait for the next
            // write.
            ending.takeWatching().forEach(each -> turn.succeed(each, new Identified(known.next())));
            turn.write(TransactionWritten.of(known.ended(turn.nowMs())));
            ending.takeHeld().forEach(each -> handle(each, turn));
        }
        turn.succeed(reply, Done.DONE);
    }

    private static void describe(
            Describe describe,
            @Nullable Transaction known,
            Reply<Transaction> reply,
            Turn<TransactionWritten> turn) {
        if (known == null) {
            turn.reject(
                    reply,
                    ErrorCode.TRANSACTIONAL_ID_NOT_FOUND,
                    "no producer has used transactional id " + describe.transactionalId());
        } else {
            turn.respondIfCurrent(reply, CallResult.of(known));
        }
    }

    @Override
    public void expire(Object timer, Turn<TransactionWritten> turn) {
        switch ((TransactionTimer) timer) {
            case Overdue(String id) -> abort(id, turn);
            case Slow(String id) -> giveUpWaiting(id, turn);
            case Expiry expiry -> {
                expireUnused(turn);
                turn.schedule(expiry, settings.get().idCheckIntervalMs());
            }
        }
    }

    /** Also fences the producer, since its later records would belong to no transaction. */
    private void abort(String id, Turn<TransactionWritten> turn) {
        Transaction known = transactions.get(id);
        if (known != null && known.status() == TransactionStatus.ONGOING) {
            decide(known.ending(false, true, Transaction.NONE, turn.nowMs()), turn);
        }
    }

    private void giveUpWaiting(String id, Turn<TransactionWritten> turn) {
        Ending ending = endings.tooSlow(id);
        Transaction known = transactions.get(id);
        if (ending != null && known != null) {
            ending.takeWatching().forEach(each -> turn.succeed(each, new Identified(known.next())));
            ending.takeHeld().forEach(call -> reject(call, concurrent(id), turn));
        }
    }

    private void expireUnused(Turn<TransactionWritten> turn) {
        long unusedSinceMs = turn.nowMs() - settings.get().idExpirationMs();
        List<String> unused =
                transactions.values().stream()
                        .filter(each -> each.status() != TransactionStatus.ONGOING)
                        .filter(each -> !each.status().isEnding())
                        .filter(each -> each.updatedMs() <= unusedSinceMs)
                        .map(Transaction::transactionalId)
                        .toList();
        unused.forEach(id -> turn.write(new TransactionWritten(id, null)));
    }

    @Override
    public void replay(TransactionWritten entry) {
        if (entry.value() == null) {
            transactions.remove(entry.transactionalId());
        } else {
            transactions.put(entry.transactionalId(), entry.value());
        }
    }

    @Override
    public void onLoaded(Turn<TransactionWritten> turn) {
        for (Transaction each : List.copyOf(transactions.values())) {
            if (each.status().isEnding()) {
                sendMarkers(each, turn);
            } else if (each.status() == TransactionStatus.ONGOING) {
                long leftMs = each.startMs() + each.timeoutMs() - turn.nowMs();
                turn.schedule(
                        new Overdue(each.transactionalId()),
                        Math.clamp(leftMs, 0, each.timeoutMs()));
            }
        }
        turn.schedule(new Expiry(), settings.get().idCheckIntervalMs());
    }

    @Override
    public void onMetadata(MetadataImage before, Turn<TransactionWritten> turn) {}
}
