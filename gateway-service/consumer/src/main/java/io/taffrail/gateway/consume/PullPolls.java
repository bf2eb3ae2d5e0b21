package io.taffrail.gateway.consume;

import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.MemberPartitions.Lease.Mark;
import io.taffrail.gateway.consume.PullRejectedException.Reason;
import io.taffrail.gateway.memory.ByteBudget;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the polls of one pull consumer, one at a time. A client can repeat a poll by its number
 * until the next poll. The records of a poll count as processed only when the next one arrives, so
 * a lost response loses no record. Only offsets are kept, and a repeated batch is read from the log
 * again.
 */
final class PullPolls {

    private static final long TURN_MS = 10_000;

    /** How long a poll waits to learn whether the previous response could be written. */
    private static final long RESPONSE_MS = 5_000;

    /** How long a poll without records waits for object storage, however short its timeout is. */
    private static final long DOWNLOAD_MS = 3_000;

    private final GroupServices services;
    private final String name;
    private final PullOptions options;
    private final ByteBudget budget;
    private final Supplier<PullSource> source;
    private final Semaphore wake;

    private final ReentrantLock turn = new ReentrantLock();

    /** The number of a batch that could not be written and is not rewound yet, or 0. */
    private final AtomicLong unsentNumber = new AtomicLong();

    // Guarded by {@code turn}.
    private PullReader reader;
    private Set<UUID> topicIds = Set.of();
    private long number;
    private List<Range> lastBatch = List.of();
    private CountDownLatch lastResponse = new CountDownLatch(0);

    /** The range of one partition in the last batch. */
    private record Range(PullSource source, Mark from, long to) {}

    /**
     * @param source supplies the current source; throws if there is none
     * @param wake gets a permit when there may be more records
     */
    PullPolls(
            GroupServices services,
            String name,
            PullOptions options,
            ByteBudget budget,
            Supplier<PullSource> source,
            Semaphore wake) {
        this.services = services;
        this.name = name;
        this.options = options;
        this.budget = budget;
        this.source = source;
        this.wake = wake;
        this.reader = newReader();
    }

    private PullReader newReader() {
        return new PullReader(
                services.subscriptions().fetches().reader(options.isolation()),
                services.subscriptions().fetches().schemas(),
                wake,
                services.clock()::nanoTime);
    }

    /**
     * Returns the next records, and waits for the first of them.
     *
     * @param retry the requested batch number: the last number returns the same records again, and
     *     the following number returns the next ones; null always returns the next ones
     * @param isDisconnected whether the client has closed the request; the poll then takes no
     *     records
     */
    PullBatch poll(
            long timeoutMs, long bytesMax, @Nullable Long retry, BooleanSupplier isDisconnected)
            throws InterruptedException {
        // The client has probably closed the poll that holds the lock.
        wake.release();
        if (!turn.tryLock(timeoutMs + TURN_MS, TimeUnit.MILLISECONDS)) {
            throw PullRejectedException.of(
                    Reason.BUSY, "another poll of consumer " + name + " is still in progress");
        }
        try {
            if (!lastBatch.isEmpty() && (retry == null || retry != number)) {
                // A poll that was cancelled over HTTP/2 is detected only by its failed write.
                var _ = lastResponse.await(RESPONSE_MS, TimeUnit.MILLISECONDS);
            }
            rewindUnsent();
            requireConnected(isDisconnected);
            PullSource from = source.get();
            if (retry != null && retry == number && !lastBatch.isEmpty()) {
                return repeatLastBatch(from);
            }
            if (retry == null || retry != number) {
                requireNext(retry);
                from.acknowledge();
                number++;
                lastBatch = List.of();
            }
            return next(timeoutMs, bytesMax, isDisconnected);
        } finally {
            turn.unlock();
        }
    }

    private static void requireConnected(BooleanSupplier isDisconnected) {
        if (isDisconnected.getAsBoolean()) {
            throw PullRejectedException.of(
                    Reason.STATE,
                    "the client closed its side of the connection, so the poll took no records: keep the connection open until the response arrives");
        }
    }

    private void requireNext(@Nullable Long retry) {
        if (retry != null && retry != number + 1) {
            throw PullRejectedException.of(
                    Reason.STATE,
                    "batch "
                            + retry
                            + " is not available: the last batch was "
                            + number
                            + ", so retry="
                            + number
                            + " returns it again and retry="
                            + (number + 1)
                            + " returns the next");
        }
    }

    private PullBatch next(long timeoutMs, long bytesMax, BooleanSupplier isDisconnected)
            throws InterruptedException {
        var accumulator = new PullAccumulator(options.format(), bytesMax, budget);
        List<PullPiece> pieces = new ArrayList<>();
        List<Range> ranges = new ArrayList<>();
        boolean isReturned = false;
        try {
            long beginNs = services.clock().nanoTime();
            while (true) {
                wake.drainPermits();
                PullSource from = source.get();
                Map<TopicPartition, Mark> marks = from.readable();
                Map<TopicPartition, Long> starts = positions(marks);
                reader.round(
                        starts,
                        accumulator,
                        partition -> from.restart(Objects.requireNonNull(marks.get(partition))));
                for (PullPiece piece : accumulator.takePieces()) {
                    Mark start =
                            Objects.requireNonNull(marks.get(piece.partition()))
                                    .at(piece.fromOffset());
                    if (from.deliver(start, piece) && !piece.isEmpty()) {
                        pieces.add(piece);
                        ranges.add(new Range(from, start, piece.nextOffset()));
                    }
                }
                requireConnected(isDisconnected);
                long waitedMs = (services.clock().nanoTime() - beginNs) / 1_000_000;
                boolean isStalled = accumulator.bytes() == 0 && reader.storageFailure() != null;
                long leftMs = Math.max(timeoutMs, isStalled ? DOWNLOAD_MS : 0) - waitedMs;
                boolean isEnough =
                        accumulator.isFull()
                                || (!isStalled && accumulator.bytes() >= options.bytesMin());
                if (isEnough || leftMs <= 0) {
                    break;
                }
                throwIfFailed(accumulator, from.isMember(), false);
                Map<TopicPartition, Long> positions = positions(from.readable());
                reader.await(positions, leftMs);
            }
            if (accumulator.bytes() == 0) {
                throwIfFailed(accumulator, source.get().isMember(), true);
                // An empty result would mean that the consumer has caught up.
                if (reader.storageFailure() instanceof Rejection why) {
                    throw PullRejectedException.by(why);
                }
            }
            lastBatch = ranges;
            isReturned = true;
            return batch(pieces, accumulator);
        } finally {
            if (!isReturned) {
                ranges.forEach(range -> range.source().rewind(range.from()));
                budget.release(accumulator.takenBytes());
            }
            ranges.forEach(range -> range.source().pollEnded());
            reader.discardRecords();
        }
    }

    /** Drops the fetches in flight when the topics change, since one may have been recreated. */
    private Map<TopicPartition, Long> positions(Map<TopicPartition, Mark> marks) {
        Map<TopicPartition, Long> positions = new LinkedHashMap<>();
        Set<UUID> ids = new HashSet<>();
        marks.forEach((partition, mark) -> {
            positions.put(partition, mark.offset());
            ids.add(mark.lease().topicId);
        });
        if (!ids.equals(topicIds)) {
            topicIds = ids;
            reader.discardRecords();
            reader = newReader();
        }
        return positions;
    }

    /** The response could not be written, so the next poll delivers its records again. */
    void unsent(PullBatch batch) {
        unsentNumber.accumulateAndGet(batch.number(), Math::max);
        if (turn.tryLock()) {
            try {
                rewindUnsent();
            } finally {
                turn.unlock();
            }
        }
    }

    private void rewindUnsent() {
        if (unsentNumber.getAndSet(0) == number) {
            lastBatch.forEach(range -> range.source().rewind(range.from()));
            lastBatch = List.of();
        }
    }

    /**
     * The poll waits while a leader is elected. A permanent error is reported only if there are no
     * records.
     */
    private void throwIfFailed(PullAccumulator accumulator, boolean isMember, boolean isAtEnd) {
        Rejection failure = accumulator.failure();
        boolean isPermanent =
                failure != null
                        && (Read.isUnreadable(failure)
                                || failure.reason() == ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        boolean isGone =
                failure != null
                        && failure.reason() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                        && !isMember;
        if (failure != null && accumulator.bytes() == 0 && (isPermanent || isAtEnd && isGone)) {
            throw PullRejectedException.by(failure);
        }
        if (isAtEnd && accumulator.isOverBudget()) {
            throw PullRejectedException.of(
                    Reason.BUSY,
                    "the memory for poll responses is exhausted: retry, reduce max_bytes, or increase"
                            + " taffrail.gateway.consumer-bytes-max");
        }
    }

    private PullBatch repeatLastBatch(PullSource from) {
        var accumulator = new PullAccumulator(options.format(), Long.MAX_VALUE, budget);
        boolean isReturned = false;
        try {
            for (Range range : lastBatch) {
                // A released partition is left to its next owner, who starts before these records.
                if (range.source() == from && from.isRepeatable(range.from())) {
                    reader.reread(
                            range.from().lease().partition,
                            range.from().offset(),
                            range.to(),
                            accumulator);
                }
            }
            if (accumulator.isOverBudget()) {
                throwIfFailed(accumulator, true, true);
            }
            Rejection failure = accumulator.failure();
            if (failure != null) {
                throw PullRejectedException.by(failure);
            }
            isReturned = true;
            return batch(accumulator.takePieces(), accumulator);
        } finally {
            if (!isReturned) {
                budget.release(accumulator.takenBytes());
            }
        }
    }

    private PullBatch batch(List<PullPiece> pieces, PullAccumulator accumulator) {
        var response = new CountDownLatch(1);
        lastResponse = response;
        return new PullBatch(
                number,
                pieces,
                () -> {
                    budget.release(accumulator.takenBytes());
                    response.countDown();
                });
    }
}
