package io.taffrail.broker.partition;

import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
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
    private final NavigableMap<Producer, Start> byProducer =
            new TreeMap<>(Comparator.comparingLong(Producer::id).thenComparingInt(Producer::epoch));

    /** Each epoch is verified separately. The log fences the older one. */
    private record Producer(long id, short epoch) {
        static Producer of(ProducerTransaction transaction) {
            return new Producer(transaction.producerId(), transaction.producerEpoch());
        }
    }

    /** One producer's held appends, starting with the first batch of the transaction. */
    private static final class Start {
        private final ProducerTransaction transaction;
        private final List<PendingAppend> appends = new ArrayList<>();
        private Loop.Timer timeout = () -> {};
        private long pauseMs = PAUSE_MS_MIN;

        /** Whether any marker has arrived since the last request to the coordinator. */
        private boolean isConfirmationStale;

        /**
         * How many appends waited at the first marker of transaction version 1, if there was one.
         */
        private OptionalInt beforeMarker = OptionalInt.empty();

        Start(ProducerTransaction transaction) {
            this.transaction = transaction;
        }

        /**
         * Without a new epoch, the next transaction would confirm the batches of an aborted one.
         */
        boolean canBeConfirmed() {
            return beforeMarker.isEmpty();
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
        return byProducer.containsKey(Producer.of(transaction));
    }

    /**
     * Returns the appends that may proceed; the others are queued behind their producer's earlier
     * ones.
     */
    List<PendingAppend> filterReady(List<PendingAppend> appends) {
        List<PendingAppend> passing = new ArrayList<>(appends.size());
        for (PendingAppend append : appends) {
            ProducerTransaction transaction = append.transaction();
            Start start = transaction == null ? null : byProducer.get(Producer.of(transaction));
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
        var oldest = new Producer(producerId, Short.MIN_VALUE);
        var newest = new Producer(producerId, Short.MAX_VALUE);
        for (Start ended : byProducer.subMap(oldest, true, newest, true).values()) {
            ended.isConfirmationStale = true;
            if (origin == AppendOrigin.MARKER && ended.canBeConfirmed()) {
                ended.beforeMarker = OptionalInt.of(ended.appends.size());
            }
        }
    }

    /** Holds an append that the log does not accept until it is confirmed. */
    void hold(PendingAppend append, ProducerTransaction transaction) {
        Start known = byProducer.get(Producer.of(transaction));
        if (known != null) {
            known.appends.add(append);
            return;
        }
        var start = new Start(transaction);
        start.appends.add(append);
        byProducer.put(Producer.of(transaction), start);
        long nowNs = clock.nanoTime();
        long waitNs = Math.clamp(append.deadlineNs() - nowNs, 0, WAIT_NS_MAX);
        start.timeout = loop.schedule(1 + waitNs / 1_000_000, () -> expire(start, nowNs + waitNs));
        verify(start);
    }

    private void verify(Start start) {
        start.isConfirmationStale = false;
        start.transaction
                .confirm()
                .thenAccept(rejection -> loop.execute(() -> onResponse(start, rejection)));
    }

    private void onResponse(Start start, Optional<Rejection> rejection) {
        if (byProducer.get(Producer.of(start.transaction)) != start) {
            return;
        }
        if (rejection.isPresent() && !isRetriable(rejection.get().reason())) {
            reject(start, rejection.get());
        } else if (!start.canBeConfirmed()) {
            reject(start, ENDED);
        } else if (rejection.isPresent() || start.isConfirmationStale) {
            loop.schedule(start.pauseMs, () -> retryVerify(start));
            start.pauseMs = Math.min(2 * start.pauseMs, PAUSE_MS_MAX);
        } else {
            List<PendingAppend> appends = remove(start);
            appends.set(0, appends.getFirst().confirmed());
            onConfirmed.accept(appends);
        }
    }

    private void retryVerify(Start start) {
        if (byProducer.get(Producer.of(start.transaction)) == start) {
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
        if (isOver && byProducer.get(Producer.of(start.transaction)) == start) {
            reject(
                    start,
                    new Rejection(
                            ErrorCode.CONCURRENT_TRANSACTIONS,
                            ("the coordinator of producer %d did not confirm its transaction in time: it is completing"
                                            + " the previous transaction or is unreachable")
                                    .formatted(start.transaction.producerId())));
        }
    }

    /** The batches after a marker may belong to the next transaction, so they can be retried. */
    private void reject(Start start, Rejection rejection) {
        List<PendingAppend> appends = remove(start);
        int affected = start.beforeMarker.orElse(appends.size());
        onRejected.accept(appends.subList(0, affected), start.transaction.toClient(rejection));
        if (affected < appends.size()) {
            onRejected.accept(
                    appends.subList(affected, appends.size()), start.transaction.toClient(ENDED));
        }
    }

    private List<PendingAppend> remove(Start start) {
        byProducer.remove(Producer.of(start.transaction));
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
