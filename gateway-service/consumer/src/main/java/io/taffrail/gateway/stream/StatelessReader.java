package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a page without keeping any state: the response contains the position of the next page, so a
 * lost response loses no record. It blocks, so it belongs on a virtual thread.
 */
public final class StatelessReader {

    /** The polls of the other partitions outlive a wait by at most this long. */
    private static final int POLL_MS_MAX = 1_000;

    private final PartitionReader reader;
    private final KnownSchemas schemas;

    /**
     * @param schemas the schemas that the records may use
     */
    public StatelessReader(PartitionReader reader, KnownSchemas schemas) {
        this.schemas = schemas;
        this.reader = reader;
    }

    /** Returns a reader with the given isolation level. */
    public StatelessReader of(Isolation isolation) {
        return new StatelessReader(reader.of(isolation), schemas);
    }

    /** Some records of one chunk, by their indexes. */
    public record Slice(FetchedChunk chunk, BitSet records) {}

    /**
     * Reads about {@code bytesMax} bytes, and returns up to {@code limit} records from them.
     *
     * @param ends where to stop; partitions that are not listed are read to the log end
     * @param filter selects records; a page without any match still reports where the next page
     *     starts
     */
    public Reading read(
            Map<TopicPartition, Long> positions,
            Map<TopicPartition, Long> ends,
            int limit,
            int bytesMax,
            @Nullable RecordFilter filter) {
        return new Reading(positions, ends, limit, bytesMax, filter);
    }

    /** Reads a page again, up to its known end. */
    public Reading readUpTo(
            ResumeToken end, Map<TopicPartition, Long> positions, @Nullable RecordFilter filter) {
        return new Reading(positions, end.nextOffsets(), Integer.MAX_VALUE, Long.MAX_VALUE, filter);
    }

    /** A page that is being read, a fetch at a time. */
    public final class Reading {

        private final Map<TopicPartition, Long> next;
        private final Map<TopicPartition, Long> ends;
        private final Deque<TopicPartition> partitions;
        private final @Nullable RecordFilter filter;
        private int left;
        private long bytesLeft;
        private boolean hasBegun;
        private boolean hasRecords;
        private boolean hasWaitedInVain;

        private final ChunkReader chunks = new ChunkReader(reader, schemas);

        private Reading(
                Map<TopicPartition, Long> positions,
                Map<TopicPartition, Long> ends,
                int limit,
                long bytesMax,
                @Nullable RecordFilter filter) {
            this.next = new LinkedHashMap<>(positions);
            this.ends = ends;
            this.partitions = new ArrayDeque<>();
            new ResumeToken(positions)
                    .nextOffsets()
                    .forEach((partition, position) -> {
                        if (position < endOf(partition)) {
                            partitions.add(partition);
                        }
                    });
            this.left = limit;
            this.bytesLeft = bytesMax;
            this.filter = filter;
        }

        /** Starts with the partition whose turn it is, instead of the first. */
        public Reading inTurns() {
            List<TopicPartition> all = List.copyOf(partitions);
            Turns turns = Turns.at(next.values());
            partitions.clear();
            while (partitions.size() < all.size()) {
                partitions.add(turns.current(all));
                turns.pass();
            }
            return this;
        }

        public boolean isEnded() {
            return partitions.isEmpty() || left <= 0 || bytesLeft <= 0;
        }

        /**
         * Close the result when the next records have been used; see {@link ChunkReader#releasing}.
         */
        public ChunkReader releasing(Runnable release) {
            return chunks.releasing(release);
        }

        /** Whether reading has started. */
        public boolean hasBegun() {
            return hasBegun;
        }

        /** Where the next page begins if this one ends here. */
        public ResumeToken next() {
            return new ResumeToken(next);
        }

        /**
         * Returns the next records, or none at the end of the page.
         *
         * @param fetchBytes the approximate size of one fetch
         */
        public CallResult<List<Slice>> read(int fetchBytes) {
            hasBegun = true;
            List<Slice> slices = List.of();
            while (slices.isEmpty() && !isEnded()) {
                TopicPartition partition = partitions.element();
                int bytes = (int) Math.min(bytesLeft, fetchBytes);
                switch (chunks.read(
                        partition,
                        next.getOrDefault(partition, 0L),
                        cursor ->
                                hasWaitedInVain && !ends.containsKey(partition)
                                        ? cursor.read(bytes, 0).join()
                                        : cursor.next(bytes))) {
                    case CallResult.Success<Optional<FetchedChunk>>(var chunk)
                            when chunk.isPresent() -> {
                        try {
                            slices = take(chunk.get());
                        } catch (CorruptBatchException e) {
                            return CallResult.failure(Read.corrupt(e));
                        }
                    }
                    case CallResult.Failure<Optional<FetchedChunk>>(Rejection why)
                            when !mayEndEarly(partition, why) -> {
                        return CallResult.failure(why);
                    }
                    case CallResult.Failure<Optional<FetchedChunk>> _ -> {
                        hasWaitedInVain = true;
                        partitions.remove();
                    }
                    default -> partitions.remove();
                }
            }
            return CallResult.of(slices);
        }

        /**
         * A leader with too few replicas may not know its end for long, an object store can be
         * down, and a batch can be too large. A short page is still correct.
         */
        private boolean mayEndEarly(TopicPartition partition, Rejection why) {
            return hasRecords
                    && !ends.containsKey(partition)
                    && (why.reason() == ErrorCode.OFFSET_NOT_AVAILABLE
                            || Read.isOfStorage(why)
                            || Read.isTooLarge(why)
                            || (hasWaitedInVain && Read.isRetriable(why)));
        }

        private List<Slice> take(FetchedChunk chunk) throws CorruptBatchException {
            TopicPartition partition = chunk.partition();
            long end = endOf(partition);
            int count = chunk.recordAt(end);
            BitSet taken = first(chunk, count, left, filter);
            int takenCount = taken.cardinality();
            int to = takenCount < left ? count : taken.length();

            left -= takenCount;
            hasRecords |= takenCount > 0;
            bytesLeft -= chunk.weightBytes();
            long after = to < chunk.recordCount() ? chunk.offset(to) : chunk.nextOffset();
            next.put(partition, Math.min(after, end));
            if (after >= end) {
                partitions.remove();
            }
            return taken.isEmpty() ? List.of() : List.of(new Slice(chunk, taken));
        }

        private long endOf(TopicPartition partition) {
            return ends.getOrDefault(partition, Long.MAX_VALUE);
        }
    }

    /** The first matching records before {@code end}, at most {@code limit}. */
    private static BitSet first(
            FetchedChunk chunk, int end, int limit, @Nullable RecordFilter filter)
            throws CorruptBatchException {
        if (filter == null) {
            return FetchedChunk.run(0, Math.min(end, limit));
        }
        var taken = new BitSet();
        chunk.matching(filter).get(0, end).stream().limit(limit).forEach(taken::set);
        return taken;
    }

    /**
     * Waits until one of the partitions has a record, or the time expires. Markers and records of
     * aborted transactions do not count, so the wait continues after them.
     *
     * @param isCancelled checked about once a second on the calling thread; true ends the wait
     */
    public void awaitAny(
            Map<TopicPartition, Long> positions, int waitMs, BooleanSupplier isCancelled) {
        if (positions.isEmpty()) {
            return;
        }
        var done = new CompletableFuture<Void>();
        positions.forEach((partition, position) ->
                awaitRecord(
                        new ReadCursor(reader.withRoom(0), partition, position),
                        Math.min(waitMs, POLL_MS_MAX),
                        done));
        for (int leftMs = waitMs;
                leftMs > 0 && !done.isDone() && !isCancelled.getAsBoolean();
                leftMs -= POLL_MS_MAX) {
            reader.sleeper().await(done, Math.min(leftMs, POLL_MS_MAX));
        }
        done.complete(null);
    }

    private static void awaitRecord(ReadCursor cursor, int pollMs, CompletableFuture<Void> done) {

        cursor.read(1, pollMs)
                .thenAcceptAsync(read -> {
                    if (done.isDone() || hasRecordOrError(read)) {
                        done.complete(null);
                    } else {
                        awaitRecord(cursor, pollMs, done);
                    }
                });
    }

    private static boolean hasRecordOrError(Read read) {
        try {
            return switch (read) {
                case Read.Records records ->
                        FetchedChunk.of(records, KnownSchemas.NONE).recordCount() > 0;
                case Read.CaughtUp _ -> false;
                case Read.Failure _ -> true;
            };
        } catch (CorruptBatchException e) {
            return true;
        }
    }
}
