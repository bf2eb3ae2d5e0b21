package io.taffrail.gateway.table;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.schema.KeyVersions;
import io.taffrail.gateway.stream.TablePart;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.KeyHash;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The table of one topic: its partitions, how long it has been idle, and why it has ended. */
final class CompactedTopicTable {

    /** For how many ticks a topic with too many keys is not read again. */
    private static final int REJECTED_TICKS = 30;

    private static final int IDLE_TICKS_MAX = 300;
    private static final int SWEEP_TICKS = 60;

    /** This many offsets can be read in a fraction of a second. */
    private static final long SHORT_BACKLOG = 100_000;

    private static final int ENDS_ATTEMPTS_MAX = 8;
    private static final Backoff BACKOFF = new Backoff(100, 1_000);

    private final UUID topicId;
    private final long erasure;
    private final String topic;
    private final Supplier<List<TopicPartition>> all;
    private final KeyVersions keys;
    private final MemoryPool pool;
    private final Clock clock;
    private final Scheduler scheduler;
    private final LogEnds ends;
    private final TableFeed feed;
    private final ConcurrentHashMap<TopicPartition, PartitionTable> partitions =
            new ConcurrentHashMap<>();

    private volatile @Nullable Rejection failure;
    private volatile boolean isTooLarge;
    private volatile boolean isLoaded;
    private volatile boolean isUsed = true;
    private volatile int idleTicks;

    private volatile boolean isSweeping;
    private int ticks;
    private long heldBytes;
    private boolean isClosed;

    /** The memory that tables share. */
    interface MemoryPool {

        /**
         * @return false if there is not enough memory, even after evicting idle tables
         */
        boolean take(CompactedTopicTable taker, long bytes);

        void release(long bytes);

        IndexSpace space();

        /** Describes the limit and how to raise it, for error messages. */
        String describeLimit();
    }

    /**
     * @param all supplies the topic's current partitions
     */
    CompactedTopicTable(
            TopicImage topic,
            long erasure,
            Supplier<List<TopicPartition>> all,
            KeyVersions keys,
            MemoryPool pool,
            PartitionReader reader,
            Clock clock,
            Scheduler scheduler) {
        this.topicId = topic.id();
        this.erasure = erasure;
        this.topic = topic.name();
        this.all = all;
        this.keys = keys;
        this.pool = pool;
        this.clock = clock;
        this.scheduler = scheduler;
        this.ends = new LogEnds(() -> queryEnds(reader, all.get(), 1));
        this.feed = new TableFeed(this, reader, scheduler);
    }

    UUID topicId() {
        return topicId;
    }

    /** The topic's latest erasure when the table began to read. After another, it is rebuilt. */
    long erasure() {
        return erasure;
    }

    /** The index depends on the key schemas, so it is rebuilt when they change. */
    boolean hasKeys(KeyVersions current) {
        return keys.ids().equals(current.ids())
                && keys.hasSeveralEncodings() == current.hasSeveralEncodings();
    }

    /** Starts to read the partition when it is first needed. */
    PartitionTable partition(TopicPartition partition) {
        PartitionTable known = partitions.get(partition);
        if (known != null) {
            return known;
        }
        PartitionTable table =
                partitions.computeIfAbsent(
                        partition,
                        _ -> {
                            var created = new PartitionTable(this::hasRoom, pool.space());
                            feed.follow(partition);
                            return created;
                        });
        if (isEnded()) {
            table.end();
        }
        return table;
    }

    void take(Read.Records records) {
        try {
            boolean keepsTombstones = hasSeveralPartitions();
            PartitionTable table = partition(records.partition());
            if (table.take(records, keepsTombstones, keys)) {
                return;
            }
            // A stalled client can hold a snapshot indefinitely.
            partitions.values().forEach(PartitionTable::discardSnapshots);
            if (!table.take(records, keepsTombstones, keys) && !isEnded()) {
                isTooLarge = true;
                fail(tooManyKeys());
            }
        } catch (CorruptBatchException e) {
            fail(Read.corrupt(e));
        }
    }

    private boolean hasSeveralPartitions() {
        return partitions.size() > 1 || all.get().size() > 1;
    }

    private Rejection tooManyKeys() {
        long keys = partitions.values().stream().mapToLong(PartitionTable::size).sum();
        return new Rejection(
                ErrorCode.INVALID_RECORD,
                "topic "
                        + topic
                        + " has more than "
                        + keys
                        + " keys, and "
                        + pool.describeLimit()
                        + ". A stream with from=earliest has no such limit");
    }

    private boolean hasRoom(long bytes) {
        if (bytes > 0 && !pool.take(this, bytes)) {
            return false;
        }
        synchronized (this) {
            long givenBack = isClosed ? Math.max(0, bytes) : Math.max(0, -bytes);
            heldBytes += isClosed ? 0 : bytes;
            pool.release(givenBack);
            return !isClosed;
        }
    }

    /** Ends the table with that error. Only the first error is kept. Any thread. */
    void fail(Rejection why) {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            isClosed = true;
            failure = why;
            pool.release(heldBytes);
            heldBytes = 0;
        }
        partitions.values().forEach(PartitionTable::end);
        // The caller may hold the lock of another table's index.
        scheduler.execute(() -> partitions.values().forEach(PartitionTable::retire));
    }

    boolean isEnded() {
        return failure != null;
    }

    /** Whether it has ended, and may be recreated. */
    boolean isOver() {
        return failure != null && !isTooLarge;
    }

    /**
     * Called once a second.
     *
     * @return whether the table is no longer needed
     */
    boolean tick() {
        idleTicks = isUsed && !isTooLarge ? 0 : idleTicks + 1;
        isUsed = false;
        if (++ticks % SWEEP_TICKS == 0 && isLoaded && !isSweeping) {
            isSweeping = true;
            scheduler.execute(this::sweep);
        }
        return idleTicks >= (isTooLarge ? REJECTED_TICKS : IDLE_TICKS_MAX);
    }

    /** Removes tombstones that delete nothing. One at a time, since it locks two partitions. */
    private void sweep() {
        partitions.values().forEach(partition -> partition.removeTombstones(this::hasRecord));
        isSweeping = false;
    }

    private boolean hasRecord(KeyHash key) {
        return partitions.values().stream()
                .map(partition -> partition.latest(key))
                .anyMatch(entry -> entry != null && !entry.isTombstone());
    }

    private void markUsed() {
        // A read is cheaper than a write, and this runs for every record.
        if (!isUsed) {
            isUsed = true;
        }
    }

    int idleTicks() {
        return isUsed ? 0 : idleTicks;
    }

    /**
     * The tables, including everything that was written before the call.
     *
     * @param atLeast offsets that they must reach, even beyond the end offsets that the leaders
     *     report
     * @param deadlineNs on the monotonic clock
     */
    CompletableFuture<CallResult<Map<TopicPartition, TablePart>>> upToDate(
            Collection<TopicPartition> wanted, Map<TopicPartition, Long> atLeast, long deadlineNs) {
        isUsed = true;
        if (failure != null) {
            return CompletableFuture.completedFuture(CallResult.failure(failure));
        }
        return ends(deadlineNs)
                .thenComposeAsync(
                        response ->
                                response.thenRequest(found -> {
                                    Map<TopicPartition, Long> until = new HashMap<>(found);
                                    atLeast.forEach(
                                            (each, end) -> until.merge(each, end, Math::max));
                                    return reach(wanted, until, deadlineNs);
                                }),
                        scheduler);
    }

    /**
     * The partitions as far as they have been read, without those that have a larger value. Empty
     * until the table is loaded.
     */
    Map<TopicPartition, TablePart> preview(int valueBytesMax) {
        var view = new TableView(Math.max(1, partitions.size()), keys, this::markUsed);
        partitions.forEach((each, partition) -> {
            if (isLoaded && !isEnded() && partition.valueBytesMax() <= valueBytesMax) {
                view.add(each, partition, partition.position());
            }
        });
        return view.parts();
    }

    /** Whether the table has too many keys, or much of the log is still to be read. */
    CompletableFuture<Boolean> isUnavailable(long deadlineNs) {
        isUsed = true;
        if (isTooLarge || isLoaded) {
            return CompletableFuture.completedFuture(isTooLarge);
        }
        return ends(deadlineNs)
                .thenApplyAsync(
                        response ->
                                response.fold(
                                        until -> sum(until) - readOf(until) > SHORT_BACKLOG,
                                        _ -> false),
                        scheduler);
    }

    private static long sum(Map<TopicPartition, Long> offsets) {
        return offsets.values().stream().mapToLong(Long::longValue).sum();
    }

    private long readOf(Map<TopicPartition, Long> until) {
        return until.keySet().stream().mapToLong(each -> partition(each).position()).sum();
    }

    private CompletableFuture<CallResult<Map<TopicPartition, Long>>> ends(long deadlineNs) {
        var late =
                new Rejection(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "the leaders of " + topic + " did not return its end offsets: retry");
        return until(deadlineNs, ends.request(), CallResult.failure(late));
    }

    /** Retries for a few seconds, which covers a leader election. */
    private CompletableFuture<CallResult<Map<TopicPartition, Long>>> queryEnds(
            PartitionReader reader, List<TopicPartition> all, int attempt) {
        return reader.offsets(all, PartitionReader.LATEST)
                .thenApply(CallResult::all)
                .thenCompose(response ->
                        attempt < ENDS_ATTEMPTS_MAX && response.fold(_ -> false, Read::isRetriable)
                                ? scheduler.after(
                                        BACKOFF.delayMs(attempt),
                                        () -> queryEnds(reader, all, attempt + 1))
                                : CompletableFuture.completedFuture(response));
    }

    private <T> CompletableFuture<T> until(long deadlineNs, CompletableFuture<T> future, T late) {
        long leftMs = Math.ceilDiv(Math.max(0, deadlineNs - clock.nanoTime()), 1_000_000);
        return future.isDone() ? future : scheduler.completeAfter(leftMs, future, late);
    }

    private CompletableFuture<CallResult<Map<TopicPartition, TablePart>>> reach(
            Collection<TopicPartition> wanted, Map<TopicPartition, Long> ends, long deadlineNs) {
        var all =
                CompletableFuture.allOf(
                        wanted.stream()
                                .map(each -> partition(each).reach(endOf(each, ends)))
                                .map(reached -> until(deadlineNs, reached, false))
                                .toArray(CompletableFuture<?>[]::new));
        return all.isDone()
                ? CompletableFuture.completedFuture(parts(wanted, ends))
                : all.thenApplyAsync(_ -> parts(wanted, ends), scheduler);
    }

    private CallResult<Map<TopicPartition, TablePart>> parts(
            Collection<TopicPartition> wanted, Map<TopicPartition, Long> until) {
        Rejection why = failure;
        if (why != null) {
            return CallResult.failure(why);
        }
        var view = new TableView(Math.max(1, until.size()), keys, this::markUsed);
        for (TopicPartition each : wanted) {
            PartitionTable partition = partition(each);
            long position = partition.position();
            if (position < endOf(each, until)) {
                return CallResult.failure(stillLoading(until));
            }
            view.add(each, partition, position);
        }
        isLoaded |= wanted.containsAll(until.keySet());
        return CallResult.of(view.parts());
    }

    private static long endOf(TopicPartition partition, Map<TopicPartition, Long> ends) {
        return ends.getOrDefault(partition, 0L);
    }

    private Rejection stillLoading(Map<TopicPartition, Long> until) {
        return new Rejection(
                ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                "the table of topic "
                        + topic
                        + " is loading, "
                        + readOf(until)
                        + " of "
                        + sum(until)
                        + " offsets so far: retry in a second");
    }
}
