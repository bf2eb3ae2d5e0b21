package io.taffrail.broker.partition;

import static java.util.Objects.requireNonNull;

import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Holds the first batch of each transaction in a partition until the coordinator has confirmed that
 * the partition is part of the transaction (KIP-890). Otherwise no marker would end the
 * transaction, and read_committed consumers would wait forever. Later batches of the same producer
 * wait behind it, because clients have several requests in flight.
 *
 * <p>Confined to the partition's loop.
 */
final class TransactionStarts {

    private static final long PAUSE_MS_MIN = 2;
    private static final long PAUSE_MS_MAX = 50;

    /** Held batches use memory that other producers need. Clients resend them in order. */
    private static final long WAIT_NS_MAX = 5_000_000_000L;

    private static final Rejection ENDED =
            new Rejection(
                    ErrorCode.CONCURRENT_TRANSACTIONS,
                    "a transaction of the producer ended while the batch waited for the coordinator: retry it");

    private final Loop loop;
    private final Clock clock;
    private final Consumer<List<PendingAppend>> onConfirmed;
    private final BiConsumer<List<PendingAppend>, Rejection> onRejected;
    private final Map<Long, Start> byProducer = new HashMap<>();

    /** One producer's held appends, starting with the first batch of the transaction. */
    private static final class Start {
        private final ProducerTransaction transaction;
        private final List<PendingAppend> appends = new ArrayList<>();
        private Loop.Timer timeout = () -> {};
        private long pauseMs = PAUSE_MS_MIN;
        private boolean isEndedMeanwhile;

        /** How many appends waited at the first marker that kept the epoch; 0 if there was none. */
        private int beforeMarker;

        Start(ProducerTransaction transaction) {
            this.transaction = transaction;
        }

        /**
         * Without a new epoch, the next transaction would confirm the batches of an aborted one.
         */
        boolean canBeConfirmed() {
            return beforeMarker == 0;
        }
    }

    /**
     * @param onConfirmed receives the appends that may be written, in order
     * @param onRejected receives the rejected appends and the reason
     */
    TransactionStarts(
            Loop loop,
            Clock clock,
            Consumer<List<PendingAppend>> onConfirmed,
            BiConsumer<List<PendingAppend>, Rejection> onRejected) {
        this.loop = loop;
        this.clock = clock;
        this.onConfirmed = onConfirmed;
        this.onRejected = onRejected;
    }

    boolean isEmpty() {
        return byProducer.isEmpty();
    }

    boolean holds(ProducerTransaction transaction) {
        return byProducer.containsKey(transaction.producerId());
    }

    /**
     * Returns the appends that may proceed; the others are queued behind their producer's earlier
     * ones.
     */
    List<PendingAppend> filterReady(List<PendingAppend> appends) {
        List<PendingAppend> passing = new ArrayList<>(appends.size());
        for (PendingAppend append : appends) {
            ProducerTransaction transaction = append.transaction();
            Start start = transaction == null ? null : byProducer.get(transaction.producerId());
            if (start == null) {
                passing.add(append);
            } else {
                start.appends.add(append);
            }
        }
        return passing;
    }

    /** A confirmation from before a marker may refer to the transaction that the marker ended. */
    void onMarker(long producerId, AppendOrigin origin) {
        Start ended = byProducer.get(producerId);
        if (ended != null) {
            ended.isEndedMeanwhile = true;
            if (origin == AppendOrigin.MARKER && ended.canBeConfirmed()) {
                ended.beforeMarker = ended.appends.size();
            }
        }
    }

    /** Holds an append that the log does not accept until it is confirmed. */
    void hold(PendingAppend append, ProducerTransaction transaction) {
        Start known = byProducer.get(transaction.producerId());
        if (known != null) {
            known.appends.add(append);
            return;
        }
        var start = new Start(transaction);
        start.appends.add(append);
        byProducer.put(transaction.producerId(), start);
        long nowNs = clock.nanoTime();
        long waitNs = Math.clamp(append.deadlineNs() - nowNs, 0, WAIT_NS_MAX);
        start.timeout = loop.schedule(1 + waitNs / 1_000_000, () -> expire(start, nowNs + waitNs));
        verify(start);
    }

    private void verify(Start start) {
        start.isEndedMeanwhile = false;
        start.transaction
                .confirm()
                .thenAccept(rejection -> loop.execute(() -> onResponse(start, rejection)));
    }

    private void onResponse(Start start, Optional<Rejection> rejection) {
        if (byProducer.get(start.transaction.producerId()) != start) {
            return;
        }
        if (rejection.isPresent() && !isRetriable(rejection.get().reason())) {
            reject(start, rejection.get());
        } else if (!start.canBeConfirmed()) {
            reject(start, ENDED);
        } else if (rejection.isPresent() || start.isEndedMeanwhile) {
            loop.schedule(start.pauseMs, () -> retryVerify(start));
            start.pauseMs = Math.min(2 * start.pauseMs, PAUSE_MS_MAX);
        } else {
            List<PendingAppend> appends = remove(start);
            appends.set(0, appends.getFirst().confirmed());
            onConfirmed.accept(appends);
        }
    }

    private void retryVerify(Start start) {
        if (byProducer.get(start.transaction.producerId()) == start) {
            verify(start);
        }
    }

    private static boolean isRetriable(ErrorCode reason) {
        return switch (reason) {
            case CONCURRENT_TRANSACTIONS,
                    NOT_COORDINATOR,
                    COORDINATOR_NOT_AVAILABLE,
                    COORDINATOR_LOAD_IN_PROGRESS,
                    NETWORK_EXCEPTION ->
                    true;
            default -> false;
        };
    }

    private void expire(Start start, long deadlineNs) {
        boolean isOver = deadlineNs - clock.nanoTime() <= 0;
        if (isOver && byProducer.get(start.transaction.producerId()) == start) {
            reject(
                    start,
                    new Rejection(
                            ErrorCode.CONCURRENT_TRANSACTIONS,
                            ("the coordinator of producer %d did not confirm its transaction in time: it is completing"
                                            + " the previous transaction or is unreachable")
                                    .formatted(start.transaction.producerId())));
        }
    }

    /** The rejection does not apply to another epoch, or to the batches after a marker. */
    private void reject(Start start, Rejection rejection) {
        List<PendingAppend> appends = remove(start);
        int affected = start.canBeConfirmed() ? appends.size() : start.beforeMarker;
        List<PendingAppend> others = new ArrayList<>();
        List<PendingAppend> rejected = new ArrayList<>();
        for (int i = 0; i < appends.size(); i++) {
            PendingAppend append = appends.get(i);
            boolean isSame =
                    transactionOf(append).producerEpoch() == start.transaction.producerEpoch();
            (isSame && i < affected ? rejected : others).add(append);
        }
        onRejected.accept(rejected, start.transaction.toClient(rejection));
        if (!start.canBeConfirmed()) {
            others.forEach(
                    each -> onRejected.accept(List.of(each), transactionOf(each).toClient(ENDED)));
        } else if (!others.isEmpty()) {
            onConfirmed.accept(others);
        }
    }

    private static ProducerTransaction transactionOf(PendingAppend held) {
        return requireNonNull(held.transaction());
    }

    private List<PendingAppend> remove(Start start) {
        byProducer.remove(start.transaction.producerId());
        start.timeout.cancel();
        return start.appends;
    }

    /** Fails all held appends, because this broker no longer accepts appends. */
    void failAll(Rejection reason) {
        for (Start start : List.copyOf(byProducer.values())) {
            onRejected.accept(remove(start), reason);
        }
    }
}
