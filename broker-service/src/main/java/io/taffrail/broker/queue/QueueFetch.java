package io.taffrail.broker.queue;

import io.taffrail.broker.queue.state.AcquireOptions;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.wire.BatchLimit;
import io.taffrail.protocol.wire.QueueKey;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One request for records from several partitions. It visits them in turn, and waits on all of them
 * if none has records. Thread-safe.
 */
public final class QueueFetch {

    /** A delivery or an error. */
    public record Result(
            QueueKey key, @Nullable QueueDelivery delivery, @Nullable Rejection error) {}

    private static final Rejection LED_ELSEWHERE =
            new Rejection(
                    ErrorCode.NOT_LEADER_OR_FOLLOWER,
                    "this broker does not lead the partition: refresh the metadata and retry");

    public final AcquireOptions options;

    /** Whether it comes from a group member, and so counts when locks are divided. */
    public final boolean isFromMember;

    final BatchLimit batchLimit;

    private final Queues queues;
    private final CompletableFuture<List<Result>> done = new CompletableFuture<>();
    private final List<Result> results = new ArrayList<>();
    private volatile List<QueueKey> requested = List.of();
    private int records;
    private int bytes;
    private int pendingVisits;
    private int unconfirmed;
    private boolean hasVisitedAll;
    private boolean isWithheld;
    private boolean hasLastAttempt;
    private boolean isExpired;
    private boolean isClosed;
    private boolean isAbandoned;

    /**
     * @param options with 0 records, the fetch only waits until records are available
     */
    public QueueFetch(Queues queues, AcquireOptions options, boolean isFromMember) {
        this(queues, options, isFromMember, BatchLimit.NONE);
    }

    public QueueFetch(
            Queues queues, AcquireOptions options, boolean isFromMember, BatchLimit batchLimit) {
        this.batchLimit = batchLimit;
        this.queues = queues;
        this.options = options;
        this.isFromMember = isFromMember;
    }

    public CompletableFuture<List<Result>> begin(List<QueueKey> keys) {
        requested = keys;
        visit(keys.iterator());
        return done;
    }

    private void visit(Iterator<QueueKey> keys) {
        while (keys.hasNext() && remaining() != null) {
            QueueKey key = keys.next();
            update(() -> pendingVisits++);
            Runnable visited = () -> update(() -> pendingVisits--);
            // A partition that must load its state does not delay the others.
            boolean isSubmitted =
                    queues.submit(
                            key,
                            isFromMember ? Creation.LATEST : Creation.NONE,
                            queue -> queue.fetch(this, visited),
                            error -> {
                                fail(key, error);
                                visited.run();
                            },
                            done::isDone,
                            () -> visit(keys));
            if (isSubmitted) {
                return;
            }
        }
        update(() -> hasVisitedAll = true);
    }

    /**
     * Stops waiting for new records. A gateway's fetch still waits for every partition, because its
     * empty result means that the queue has none.
     */
    public void expire() {
        update(() -> isExpired = true);
    }

    /**
     * Completes without the deliveries that still wait for a write. A hung disk blocks the loop
     * that would report a new leader, and a consumer looks for one only after an error.
     */
    public void abandon() {
        update(() -> {
            for (QueueKey key : requested) {
                if (queues.isLedElsewhere(key)
                        && results.stream().noneMatch(each -> each.key().equals(key))) {
                    results.add(new Result(key, null, LED_ELSEWHERE));
                }
            }
            isAbandoned = true;
        });
    }

    /** The remaining demand, or null if the fetch needs no more records. */
    synchronized @Nullable AcquireOptions remaining() {
        if (isClosed
                || hasLastAttempt
                || isWithheld
                || (records > 0
                        && (records >= options.recordsMax() || bytes >= options.bytesMax()))) {
            return null;
        }
        return records == 0
                ? options
                : new AcquireOptions(
                        options.holder(),
                        options.recordsMax() - records,
                        options.isStrict(),
                        options.bytesMax() - bytes,
                        options.lockMs(),
                        options.worker());
    }

    /**
     * Reserves room for a delivery; {@link #add} and {@link #confirm} must be called afterwards.
     *
     * @param basis the result of {@link #remaining} before the records were acquired
     */
    synchronized boolean offer(AcquireOptions basis, QueueDelivery delivery) {
        // A last attempt is sent alone, so that another partition's poison record cannot fail it.
        if (!basis.equals(remaining()) || (records > 0 && delivery.acquired().isLastAttempt())) {
            return false;
        }
        hasLastAttempt = delivery.acquired().isLastAttempt();
        records += delivery.acquired().records();
        bytes += delivery.sizeBytes();
        unconfirmed++;
        return true;
    }

    /** Returns false if the result is too late for the response. */
    synchronized boolean add(Result result) {
        return !isAbandoned && results.add(result);
    }

    void confirm() {
        update(() -> unconfirmed--);
    }

    void fail(QueueKey key, Rejection error) {
        update(() -> results.add(new Result(key, null, error)));
    }

    /** Also skips the other partitions, whose backlog would keep the gateway from returning. */
    void withhold(QueueKey key, Rejection why) {
        update(() -> {
            isWithheld = true;
            results.add(new Result(key, null, why));
        });
    }

    private void update(Runnable change) {
        List<Result> finished = null;
        synchronized (this) {
            change.run();
            boolean isOver =
                    (isExpired && isFromMember)
                            || (pendingVisits == 0 && (isExpired || !results.isEmpty()));
            isClosed |= isAbandoned || (hasVisitedAll && (records > 0 || isOver));
            if (isAbandoned || (isClosed && unconfirmed == 0)) {
                finished = List.copyOf(results);
            }
        }
        if (finished != null) {
            done.complete(finished);
        }
    }
}
