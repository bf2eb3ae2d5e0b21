package io.taffrail.broker.partition;

import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.records.BatchHeader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The first batches of transactions in a partition. Each waits until the coordinator has confirmed
 * that the partition is a part of its transaction (KIP-890): no marker would end it otherwise, and
 * readers of committed records would wait for ever. What its producer sends meanwhile waits behind
 * it, since clients have several requests under way.
 *
 * <p>On the partition's loop.
 */
final class TransactionStarts {

    private static final long PAUSE_MS_MIN = 2;
    private static final long PAUSE_MS_MAX = 50;

    /**
     * What waits takes memory that other producers need, too. Clients send it again, in its order.
     */
    private static final long WAIT_NS_MAX = 5_000_000_000L;

    private final Loop loop;
    private final Clock clock;
    private final Consumer<List<PendingAppend>> onConfirmed;
    private final BiConsumer<List<PendingAppend>, Rejected> onRefused;
    private final Map<Long, Start> byProducer = new HashMap<>();

    /** One producer's, with the batch that begins the transaction first. */
    private static final class Start {
        private final ProducerTransaction transaction;
        private final List<PendingAppend> appends = new ArrayList<>();
        private Loop.Timer limit = () -> {};
        private long pauseMs = PAUSE_MS_MIN;
        private boolean isEndedMeanwhile;

        Start(ProducerTransaction transaction) {
            this.transaction = transaction;
        }
    }

    /**
     * @param onConfirmed given what may be appended now, in its order
     * @param onRefused given what is not, and why
     */
    TransactionStarts(
            Loop loop,
            Clock clock,
            Consumer<List<PendingAppend>> onConfirmed,
            BiConsumer<List<PendingAppend>, Rejected> onRefused) {
        this.loop = loop;
        this.clock = clock;
        this.onConfirmed = onConfirmed;
        this.onRefused = onRefused;
    }

    boolean isEmpty() {
        return byProducer.isEmpty();
    }

    /** Those that may go on; the others wait for what their producer has sent before. */
    List<PendingAppend> letPass(List<PendingAppend> appends) {
        List<PendingAppend> passing = new ArrayList<>(appends.size());
        for (PendingAppend append : appends) {
            ProducerTransaction transaction = append.transaction();
            Start start = transaction == null ? null : byProducer.get(transaction.producerId());
            if (start == null) {
                noteEnd(append);
                passing.add(append);
            } else {
                start.appends.add(append);
            }
        }
        return passing;
    }

    /** What was confirmed before a marker may be of the transaction that the marker has ended. */
    private void noteEnd(PendingAppend append) {
        if (append.request().origin().isMarker()) {
            var marker = append.request().batches();
            Start ended =
                    byProducer.get(new BatchHeader().wrap(marker, marker.position()).producerId());
            if (ended != null) {
                ended.isEndedMeanwhile = true;
            }
        }
    }

    /** Keeps an append that the log does not take before it is confirmed. */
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
        start.limit = loop.schedule(1 + waitNs / 1_000_000, () -> expire(start, nowNs + waitNs));
        ask(start);
    }

    private void ask(Start start) {
        start.isEndedMeanwhile = false;
        start.transaction
                .confirm()
                .thenAccept(objection -> loop.execute(() -> onAnswer(start, objection)));
    }

    private void onAnswer(Start start, Optional<Rejected> objection) {
        if (byProducer.get(start.transaction.producerId()) != start) {
            return;
        }
        if (objection.isPresent() && !mayPass(objection.get().reason())) {
            refuse(start, objection.get());
        } else if (objection.isPresent() || start.isEndedMeanwhile) {
            loop.schedule(start.pauseMs, () -> askAgain(start));
            start.pauseMs = Math.min(2 * start.pauseMs, PAUSE_MS_MAX);
        } else {
            List<PendingAppend> appends = remove(start);
            appends.set(0, appends.getFirst().confirmed());
            onConfirmed.accept(appends);
        }
    }

    private void askAgain(Start start) {
        if (byProducer.get(start.transaction.producerId()) == start) {
            ask(start);
        }
    }

    private static boolean mayPass(Rejection reason) {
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
            refuse(
                    start,
                    new Rejected(
                            Rejection.CONCURRENT_TRANSACTIONS,
                            ("the coordinator of producer %d did not confirm its transaction in time: it is completing"
                                            + " the previous transaction or is unreachable")
                                    .formatted(start.transaction.producerId())));
        }
    }

    /** A newer instance of the producer may wait behind an older one, and is judged by itself. */
    private void refuse(Start start, Rejected refusal) {
        List<PendingAppend> ofOthers = new ArrayList<>();
        List<PendingAppend> refused = new ArrayList<>();
        for (PendingAppend append : remove(start)) {
            ProducerTransaction transaction = append.transaction();
            boolean isSame =
                    transaction != null
                            && transaction.producerEpoch() == start.transaction.producerEpoch();
            (isSame ? refused : ofOthers).add(append);
        }
        onRefused.accept(refused, start.transaction.toClient(refusal));
        if (!ofOthers.isEmpty()) {
            onConfirmed.accept(ofOthers);
        }
    }

    private List<PendingAppend> remove(Start start) {
        byProducer.remove(start.transaction.producerId());
        start.limit.cancel();
        return start.appends;
    }

    /** This broker takes no appends any more. */
    void failAll(Rejected reason) {
        for (Start start : List.copyOf(byProducer.values())) {
            onRefused.accept(remove(start), reason);
        }
    }
}
