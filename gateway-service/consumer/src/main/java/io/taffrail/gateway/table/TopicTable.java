package io.taffrail.gateway.table;

import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.TablePart;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The table of one topic: its partitions, how long it has been idle, and why it has ended. */
final class TopicTable {

    /** For how many ticks a topic with too many keys is not read again. */
    private static final int REFUSED_TICKS = 30;

    private static final int IDLE_TICKS_MAX = 300;

    /** So many offsets are read in a fraction of a second. */
    private static final long SHORT_BACKLOG = 100_000;

    private final UUID topicId;
    private final String topic;
    private final Room room;
    private final Clock clock;
    private final LogEnds ends;
    private final ConcurrentHashMap<TopicPartition, PartitionTable> partitions =
            new ConcurrentHashMap<>();

    private volatile Runnable stop = () -> {};
    private volatile @Nullable Rejected failure;
    private volatile boolean isTooLarge;
    private volatile boolean isLoaded;
    private volatile boolean isUsed = true;
    private volatile int idleTicks;

    private long heldBytes;
    private boolean isClosed;

    /** The memory that tables share. */
    interface Room {

        /**
         * @return false when there is not enough, nor in tables that are idle
         */
        boolean take(TopicTable taker, long bytes);

        void giveBack(long bytes);

        IndexSpace space();

        /** The bound and what raises it, in words. */
        String bound();
    }

    /**
     * @param ends waits until the leaders say where the partitions end
     */
    TopicTable(
            UUID topicId,
            String topic,
            Room room,
            Supplier<Answer<Map<TopicPartition, Long>>> ends,
            Clock clock) {
        this.topicId = topicId;
        this.topic = topic;
        this.room = room;
        this.ends = new LogEnds(ends);
        this.clock = clock;
    }

    UUID topicId() {
        return topicId;
    }

    /**
     * @param stop ends what fills the table
     */
    void begin(Runnable stop) {
        this.stop = stop;
        if (failure != null) {
            stop.run();
        }
    }

    PartitionTable partition(TopicPartition partition) {
        PartitionTable known = partitions.get(partition);
        return known != null
                ? known
                : partitions.computeIfAbsent(
                        partition, _ -> new PartitionTable(this::hasRoom, room.space(), clock));
    }

    void take(FetchedChunk chunk) {
        try {
            if (failure == null && !partition(chunk.partition()).take(chunk)) {
                isTooLarge = true;
                fail(tooManyKeys());
            }
        } catch (CorruptBatchException e) {
            fail(new Rejected(Rejection.CORRUPT_MESSAGE, String.valueOf(e.getMessage())));
        }
    }

    private Rejected tooManyKeys() {
        long keys = partitions.values().stream().mapToLong(PartitionTable::size).sum();
        return new Rejected(
                Rejection.INVALID_RECORD,
                "topic "
                        + topic
                        + " has more than "
                        + keys
                        + " keys, and "
                        + room.bound()
                        + ". A stream with from=earliest has no such bound");
    }

    private boolean hasRoom(long bytes) {
        if (bytes > 0 && !room.take(this, bytes)) {
            return false;
        }
        synchronized (this) {
            long givenBack = isClosed ? Math.max(0, bytes) : Math.max(0, -bytes);
            heldBytes += isClosed ? 0 : bytes;
            room.giveBack(givenBack);
            return !isClosed;
        }
    }

    /** Ends the table for that reason; the first one counts. Any thread. */
    void fail(Rejected why) {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            isClosed = true;
            failure = why;
            room.giveBack(heldBytes);
            heldBytes = 0;
        }
        stop.run();
        partitions.values().forEach(PartitionTable::end);
    }

    /** Nothing fills it any more. */
    void retire() {
        partitions.values().forEach(PartitionTable::retire);
    }

    /** Whether it has ended, and may be made again. */
    boolean isOver() {
        return failure != null && !isTooLarge;
    }

    /**
     * A second has passed.
     *
     * @return whether the table is not needed any more
     */
    boolean tick() {
        idleTicks = isUsed && !isTooLarge ? 0 : idleTicks + 1;
        isUsed = false;
        return idleTicks >= (isTooLarge ? REFUSED_TICKS : IDLE_TICKS_MAX);
    }

    int idleTicks() {
        return isUsed ? 0 : idleTicks;
    }

    /**
     * The tables with everything that was written before the call.
     *
     * @param atLeast offsets that they must reach, beyond the ends that the leaders name
     * @param deadlineNs on the clock's stopwatch
     */
    Answer<Map<TopicPartition, TablePart>> now(
            Collection<TopicPartition> wanted, Map<TopicPartition, Long> atLeast, long deadlineNs)
            throws InterruptedException {
        isUsed = true;
        if (failure != null) {
            return Answer.refused(failure);
        }
        return switch (ends(deadlineNs)) {
            case Answer.Refused<Map<TopicPartition, Long>> refused ->
                    Answer.refused(refused.rejected());
            case Answer.Given<Map<TopicPartition, Long>> given -> {
                Map<TopicPartition, Long> until = new HashMap<>(given.value());
                atLeast.forEach((partition, offset) -> until.merge(partition, offset, Math::max));
                yield await(wanted, until, deadlineNs);
            }
        };
    }

    /** Whether the table has too many keys, or much of the log is still to be read. */
    boolean isUnavailable(long deadlineNs) {
        isUsed = true;
        if (isTooLarge || isLoaded) {
            return isTooLarge;
        }
        return ends(deadlineNs) instanceof Answer.Given<Map<TopicPartition, Long>>(var until)
                && sum(until) - readOf(until) > SHORT_BACKLOG;
    }

    private static long sum(Map<TopicPartition, Long> offsets) {
        return offsets.values().stream().mapToLong(Long::longValue).sum();
    }

    private long readOf(Map<TopicPartition, Long> until) {
        return until.keySet().stream().mapToLong(each -> partition(each).position()).sum();
    }

    private Answer<Map<TopicPartition, Long>> ends(long deadlineNs) {
        var late =
                new Rejected(
                        Rejection.REQUEST_TIMED_OUT,
                        "the leaders of " + topic + " do not say where it ends: try again");
        return ends.ask()
                .copy()
                .completeOnTimeout(
                        Answer.refused(late),
                        Math.max(0, deadlineNs - clock.nanoTime()),
                        TimeUnit.NANOSECONDS)
                .join();
    }

    private Answer<Map<TopicPartition, TablePart>> await(
            Collection<TopicPartition> wanted, Map<TopicPartition, Long> until, long deadlineNs)
            throws InterruptedException {
        Map<TopicPartition, TablePart> tables = new HashMap<>();
        for (TopicPartition each : wanted) {
            PartitionTable partition = partition(each);
            long end = until.getOrDefault(each, 0L);
            long position = partition.await(end, deadlineNs);
            Rejected why = failure;
            if (why != null) {
                return Answer.refused(why);
            }
            if (position < end) {
                return Answer.refused(notYet(until));
            }
            tables.put(each, new UpTo(partition, position));
        }
        isLoaded |= wanted.containsAll(until.keySet());
        return Answer.of(tables);
    }

    private Rejected notYet(Map<TopicPartition, Long> until) {
        return new Rejected(
                Rejection.COORDINATOR_LOAD_IN_PROGRESS,
                "the table of topic "
                        + topic
                        + " is being read, "
                        + readOf(until)
                        + " of "
                        + sum(until)
                        + " offsets so far: try again in a second");
    }

    /** One partition with all that is before an offset, which has been read. */
    private final class UpTo implements TablePart {

        private final PartitionTable partition;
        private final long endOffset;

        UpTo(PartitionTable partition, long endOffset) {
            this.partition = partition;
            this.endOffset = endOffset;
        }

        @Override
        public long endOffset() {
            return endOffset;
        }

        @Override
        public long latestOffset(@Nullable ByteBuffer key) {
            if (!isUsed) {
                isUsed = true;
            }
            return key == null ? NONE : partition.latestOffset(KeyHash.of(key));
        }
    }
}
