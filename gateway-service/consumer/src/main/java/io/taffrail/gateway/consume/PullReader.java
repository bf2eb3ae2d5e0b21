package io.taffrail.gateway.consume;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.ChunkReader;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.Turns;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.DownloadTurns;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads for one pull consumer. It fetches from all partitions at once, with at most one fetch in
 * flight for each. Fetches that still wait when a poll ends serve the next poll. Used by one poll
 * at a time, on its virtual thread.
 */
final class PullReader {

    /** Small, since every partition may return that much at once. */
    private static final int PROBE_BYTES = 64 * 1024;

    /**
     * How much the probes of one poll may retain. A partition that returns more is fetched again in
     * its turn.
     */
    private static final int KEPT_BYTES_MAX = 256 * 1024;

    private static final int FETCH_BYTES = 1024 * 1024;
    private static final int LONG_WAIT_MS_MAX = 5_000;

    /** How long the response waits for additional leaders, so that it can include their records. */
    private static final int PROMPT_MS = 500;

    private static final long RETRY_NS = 100_000_000;

    /** A poll checks the consumer's access after each wait. */
    private static final long ACCESS_CHECK_MS = 1_000;

    private final PartitionReader reader;
    private final KnownSchemas schemas;
    private final Semaphore wake;
    private final LongSupplier nanoTime;
    private final Map<TopicPartition, Probe> probes = new HashMap<>();
    private final Map<TopicPartition, Long> quietSinceNs = new HashMap<>();

    /** The partitions whose next records exist, but have not arrived from object storage. */
    private final Map<TopicPartition, Rejection> stalled = new HashMap<>();

    private final AtomicLong keepableBytes = new AtomicLong();
    private final Turns turns = new Turns();
    private final DownloadTurns<TopicPartition> downloads;

    /**
     * A fetch that is in flight or whose result is not used yet. The result is empty if its records
     * were not retained.
     */
    private record Probe(long position, CompletableFuture<Optional<Read>> result) {}

    /**
     * @param schemas the schemas that the records may use
     * @param wake gets a permit when a fetch completes
     */
    PullReader(
            PartitionReader reader, KnownSchemas schemas, Semaphore wake, LongSupplier nanoTime) {
        this.schemas = schemas;
        this.reader = reader;
        this.wake = wake;
        this.nanoTime = nanoTime;
        this.downloads = new DownloadTurns<>(() -> nanoTime.getAsLong() / 1_000_000);
    }

    /**
     * Collects the records that are available now.
     *
     * @param onOutOfRange receives the partitions whose position is out of range
     */
    void round(
            Map<TopicPartition, Long> positions,
            PullAccumulator accumulator,
            Consumer<TopicPartition> onOutOfRange)
            throws InterruptedException {
        probes.entrySet()
                .removeIf(known -> {
                    Long position = positions.get(known.getKey());
                    return position == null || position != known.getValue().position();
                });
        stalled.keySet().retainAll(positions.keySet());
        downloads.retain(positions::containsKey);
        long nowNs = nanoTime.getAsLong();
        quietSinceNs.values().removeIf(sinceNs -> nowNs - sinceNs >= RETRY_NS);
        keepableBytes.set(KEPT_BYTES_MAX);
        List<Probe> prompt = new ArrayList<>();
        positions.forEach((partition, position) -> {
            if (needsProbe(partition, position)) {
                prompt.add(probe(partition, position, PartitionReader.NO_DOWNLOAD));
            }
        });
        awaitPrompt(prompt);
        List<TopicPartition> inTurn = new ArrayList<>(positions.keySet());
        for (int i = 0; i < inTurn.size() && !accumulator.isFull(); i++) {
            TopicPartition partition = turns.current(inTurn);
            turns.pass();
            Probe probe = probes.get(partition);
            if (probe != null && probe.result().isDone()) {
                probes.remove(partition);
                read(partition, probe, accumulator, onOutOfRange);
            }
        }
    }

    private boolean needsProbe(TopicPartition partition, long position) {
        return !probes.containsKey(partition)
                && !quietSinceNs.containsKey(partition)
                && !downloads.isAwaited(partition, position);
    }

    private Probe probe(TopicPartition partition, long position, int waitMs) {
        var probe =
                new Probe(
                        position,
                        new ReadCursor(reader.withRoom(0), partition, position)
                                .read(PROBE_BYTES, waitMs)
                                .thenApply(this::keep));
        probes.put(partition, probe);
        return probe;
    }

    /** A fetch returns a whole batch, however few bytes it requests. */
    private Optional<Read> keep(Read read) {
        return read.withheldBytes() > 0
                        || (read instanceof Read.Records records
                                && keepableBytes.addAndGet(-records.fetched().batches().remaining())
                                        < 0)
                ? Optional.empty()
                : Optional.of(read);
    }

    /** The poll has ended. A consumer keeps no records between polls. */
    void discardRecords() {
        keepableBytes.set(0);
        probes.replaceAll((_, probe) ->
                probe.result().getNow(Optional.empty()).orElse(null) instanceof Read.Records
                        ? new Probe(
                                probe.position(),
                                CompletableFuture.completedFuture(Optional.empty()))
                        : probe);
    }

    private void awaitPrompt(List<Probe> prompt) throws InterruptedException {
        if (prompt.isEmpty()) {
            return;
        }
        reader.sleeper()
                .await(
                        CompletableFuture.allOf(
                                prompt.stream()
                                        .map(Probe::result)
                                        .toArray(CompletableFuture<?>[]::new)),
                        PROMPT_MS);
        for (Probe late : prompt) {
            if (!late.result().isDone()) {
                late.result().thenRun(wake::release);
            }
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private void read(
            TopicPartition partition,
            Probe probe,
            PullAccumulator accumulator,
            Consumer<TopicPartition> onOutOfRange) {
        Optional<Read> probed = probe.result().join();
        long[] position = {probe.position()};
        long bytesBefore = accumulator.bytes();
        Rejection failure =
                gather(
                        partition,
                        probe.position(),
                        Long.MAX_VALUE,
                        accumulator,
                        cursor -> {
                            position[0] = cursor.position();
                            return probed.filter(_ -> cursor.position() == probe.position())
                                    .orElseGet(() ->
                                            cursor.read(FETCH_BYTES, PartitionReader.NO_DOWNLOAD)
                                                    .join());
                        });
        stalled.remove(partition);
        if (accumulator.bytes() > bytesBefore || accumulator.isFull()) {
            downloads.onRead(partition, accumulator.bytes() - bytesBefore);
        } else if (failure == null || !Read.isOfStorage(failure)) {
            downloads.onIdle(partition);
        }
        if (failure == null) {
            return;
        }
        if (Read.isOfStorage(failure)) {
            stalled.put(partition, failure);
            downloads.onMissed(
                    partition,
                    position[0],
                    new ReadCursor(reader, partition, position[0])::download,
                    wake::release);
            if (Read.isDownloading(failure)) {
                return;
            }
        }
        if (failure.reason() == ErrorCode.OFFSET_OUT_OF_RANGE) {
            onOutOfRange.accept(partition);
        } else {
            quietSinceNs.put(partition, nanoTime.getAsLong());
            accumulator.fail(partition, failure);
        }
    }

    /** Why the last round lacks records that exist, or null. */
    @Nullable Rejection storageFailure() {
        return stalled.values().stream().findAny().orElse(null);
    }

    /** Reads the records between two offsets again, without those that were deleted. */
    void reread(TopicPartition partition, long from, long to, PullAccumulator accumulator) {
        Rejection failure =
                gather(
                        partition,
                        from,
                        to,
                        accumulator,
                        cursor -> cursor.knowingEnd(to).skippingDeleted().next(FETCH_BYTES));
        if (failure != null && failure.reason() != ErrorCode.OFFSET_OUT_OF_RANGE) {
            accumulator.fail(partition, failure);
        }
    }

    /**
     * Returns why the partition could not be read, or null.
     *
     * @param to {@link Long#MAX_VALUE} to stop at the end of the log, or when the poll is full
     */
    private @Nullable Rejection gather(
            TopicPartition partition,
            long from,
            long to,
            PullAccumulator accumulator,
            Function<ReadCursor, Read> fetch) {
        try (var chunks = new ChunkReader(reader, schemas)) {
            for (long position = from; position < to; ) {
                CallResult<Optional<FetchedChunk>> result = chunks.read(partition, position, fetch);
                if (result instanceof CallResult.Failure<Optional<FetchedChunk>>(Rejection why)) {
                    return withRemedy(why, position);
                }
                if (!(result instanceof CallResult.Success<Optional<FetchedChunk>>(var found))
                        || found.isEmpty()) {
                    break;
                }
                FetchedChunk chunk = found.get();
                try {
                    position = accumulator.add(chunk, position, to);
                } catch (CorruptBatchException e) {
                    return withRemedy(Read.corrupt(e), position);
                }
                if (position == chunk.firstOffset()
                        || to == Long.MAX_VALUE
                                && (position >= chunk.endOffset() || accumulator.isFull())) {
                    break;
                }
            }
        }
        return null;
    }

    private static Rejection withRemedy(Rejection why, long position) {
        return why.reason() == ErrorCode.CORRUPT_MESSAGE
                ? new Rejection(
                        why.reason(),
                        why.message()
                                + "; to continue after it, POST positions above offset "
                                + position)
                : why;
    }

    /** Waits until a partition has records, or another thread releases a permit. */
    void await(Map<TopicPartition, Long> positions, long waitMs) throws InterruptedException {
        int longMs = (int) Math.min(waitMs, LONG_WAIT_MS_MAX);
        positions.forEach((partition, position) -> {
            // A waiting fetch would start a download out of turn.
            if (needsProbe(partition, position) && !stalled.containsKey(partition)) {
                probe(partition, position, longMs).result().thenRun(wake::release);
            }
        });
        long limitMs =
                Math.min(
                        waitMs,
                        quietSinceNs.isEmpty() && stalled.isEmpty()
                                ? ACCESS_CHECK_MS
                                : RETRY_NS / 1_000_000);
        wake.tryAcquire(limitMs, TimeUnit.MILLISECONDS);
    }
}
