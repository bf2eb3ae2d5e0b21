package io.taffrail.gateway.table;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.ReadRight;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterMetadata;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.stream.Credit;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.OnReset;
import io.taffrail.gateway.stream.OnSlow;
import io.taffrail.gateway.stream.Positions;
import io.taffrail.gateway.stream.SharedFetches;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.gateway.stream.Subscription;
import io.taffrail.gateway.stream.SubscriptionRunner;
import io.taffrail.gateway.stream.TablePart;
import io.taffrail.gateway.stream.TableSource;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The tables of this gateway, and the memory that they share. A table is made when its topic is
 * first asked for. Any thread; callers wait, so their threads should be virtual.
 */
public final class Tables implements TableSource, AutoCloseable {

    private static final long WAIT_MS = 10_000;
    private static final long RETRY_NS = 100_000_000L;

    /** After so many seconds without use a table makes room for another one. */
    private static final int SPARE_TICKS = 10;

    /** A table takes all records of a fetch at once. */
    private static final int BATCH_MAX = 1 << 30;

    private final ClusterMetadata metadata;
    private final SharedFetches fetches;
    private final Predicate<String> isCompacted;
    private final TableMemory memory;
    private final IndexSpace space;
    private final Clock clock;
    private final long waitMs;
    private final TopicTable.Room room = new SharedRoom();
    private final Map<Name, TopicTable> tables = new HashMap<>();

    /** A topic has a table for each isolation that is asked for. */
    private record Name(String topic, Isolation isolation) {}

    /**
     * @param isCompacted whether the topic of that name keeps the latest record of each key
     * @param bytesMax what all tables may take together
     */
    public Tables(
            ClusterMetadata metadata,
            SharedFetches fetches,
            Predicate<String> isCompacted,
            long bytesMax,
            Clock clock) {
        this(metadata, fetches, isCompacted, IndexSpace.onHeap(bytesMax), clock);
    }

    public Tables(
            ClusterMetadata metadata,
            SharedFetches fetches,
            Predicate<String> isCompacted,
            IndexSpace space,
            Clock clock) {
        this(metadata, fetches, isCompacted, space, clock, WAIT_MS);
    }

    /**
     * @param waitMs how long a call waits for a table that is being read
     */
    Tables(
            ClusterMetadata metadata,
            SharedFetches fetches,
            Predicate<String> isCompacted,
            IndexSpace space,
            Clock clock,
            long waitMs) {
        this.space = space;
        this.metadata = metadata;
        this.fetches = fetches;
        this.isCompacted = isCompacted;
        this.memory = new TableMemory(space.bytesMax());
        this.clock = clock;
        this.waitMs = waitMs;
    }

    /** The tables of committed records. */
    public Answer<Map<TopicPartition, TablePart>> open(List<TopicPartition> partitions) {
        return open(partitions, Isolation.COMMITTED);
    }

    @Override
    public Answer<Map<TopicPartition, TablePart>> open(
            List<TopicPartition> partitions, Isolation isolation) {
        return open(partitions, Map.of(), isolation);
    }

    /**
     * @param atLeast offsets that the tables must reach, beyond the ends that the leaders name
     */
    public Answer<Map<TopicPartition, TablePart>> open(
            List<TopicPartition> partitions,
            Map<TopicPartition, Long> atLeast,
            Isolation isolation) {
        Map<String, List<TopicPartition>> byTopic = new LinkedHashMap<>();
        partitions.forEach(
                each -> byTopic.computeIfAbsent(each.topic(), _ -> new ArrayList<>()).add(each));
        Map<TopicPartition, TablePart> all = new HashMap<>();
        long deadlineNs = clock.nanoTime() + 1_000_000L * waitMs;
        for (var topic : byTopic.entrySet()) {
            try {
                var name = new Name(topic.getKey(), isolation);
                switch (open(name, topic.getValue(), atLeast, deadlineNs)) {
                    case Answer.Given<Map<TopicPartition, TablePart>> given ->
                            all.putAll(given.value());
                    case Answer.Refused<Map<TopicPartition, TablePart>> refused -> {
                        return refused;
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Answer.refused(Rejection.BROKER_NOT_AVAILABLE, "the gateway stops");
            }
        }
        return Answer.of(all);
    }

    private Answer<Map<TopicPartition, TablePart>> open(
            Name name,
            List<TopicPartition> partitions,
            Map<TopicPartition, Long> atLeast,
            long deadlineNs)
            throws InterruptedException {
        while (true) {
            Answer<TopicImage> found = metadata.topic(name.topic());
            if (!(found instanceof Answer.Given<TopicImage>(TopicImage topic))) {
                return found.map(_ -> Map.of());
            }
            if (!isCompacted.test(name.topic())) {
                return Answer.refused(notCompacted(name.topic()));
            }
            TopicTable table = tableOf(name, topic);
            Answer<Map<TopicPartition, TablePart>> answer =
                    table.now(partitions, atLeast, deadlineNs);
            boolean mayBeOther = table.isOver() && isNotKnownYet(answer);
            if (!mayBeOther || clock.nanoTime() - deadlineNs >= 0) {
                return answer;
            }
            LockSupport.parkNanos(RETRY_NS);
        }
    }

    /** Whether another table may have no such end: brokers hear of a new topic a moment later. */
    private static boolean isNotKnownYet(Answer<?> answer) {
        return answer.fold(
                _ -> false,
                why ->
                        why.reason().isUnknownTopic()
                                || why.reason() == Rejection.LEADER_NOT_AVAILABLE);
    }

    /** Starts to read the table, if the topic is one, and does not wait for it. */
    boolean isUnavailable(TopicImage topic, Isolation isolation) {
        return isCompacted.test(topic.name())
                && topic.id().equals(topicId(topic.name()))
                && tableOf(new Name(topic.name(), isolation), topic)
                        .isUnavailable(clock.nanoTime() + 1_000_000L * waitMs);
    }

    @Nullable UUID topicId(String topic) {
        TopicImage image = metadata.image().topic(topic);
        return image == null ? null : image.id();
    }

    @Override
    public boolean isCompacted(String topic) {
        return isCompacted.test(topic);
    }

    private static Rejected notCompacted(String topic) {
        return new Rejected(
                Rejection.INVALID_RECORD,
                "topic "
                        + topic
                        + " is not compacted, so it is no table: set cleanup.policy=compact on it");
    }

    private TopicTable tableOf(Name name, TopicImage topic) {
        TopicTable known;
        TopicTable next;
        synchronized (tables) {
            known = tables.get(name);
            if (known != null && known.topicId().equals(topic.id()) && !known.isOver()) {
                return known;
            }
            next = newTable(topic, name.isolation());
            tables.put(name, next);
        }
        if (known != null) {
            end(known);
        }
        fill(next, topic, name.isolation());
        return next;
    }

    private TopicTable newTable(TopicImage topic, Isolation isolation) {
        var positions = new Positions(fetches.reader(isolation));
        return new TopicTable(
                topic.id(),
                topic.name(),
                room,
                () -> positions.resolve(new StartPosition.Latest(), partitions(topic.name())),
                clock);
    }

    /** As many as there are at the time of the call. */
    private List<TopicPartition> partitions(String topic) {
        TopicImage image = metadata.image().topic(topic);
        return image == null
                ? List.of()
                : image.partitions().stream()
                        .map(each -> new TopicPartition(topic, each.partition()))
                        .toList();
    }

    private void fill(TopicTable table, TopicImage topic, Isolation isolation) {
        var options =
                new SubscribeOptions(
                        new ReadRight(CallerAccess.unlimited(), List.of(topic.name()), null),
                        List.of(),
                        new StartPosition.Earliest(),
                        Encoding.auto(Framing.BATCHES),
                        null,
                        OnSlow.BLOCK,
                        OnReset.EARLIEST,
                        BATCH_MAX,
                        SubscribeOptions.NO_LIMIT,
                        isolation);
        Map<TopicPartition, Long> positions = new LinkedHashMap<>();
        partitions(topic.name()).forEach(each -> positions.put(each, 0L));
        var subscription =
                new Subscription(positions, Credit.unlimited(), SubscribeOptions.NO_LIMIT);
        var runner =
                new SubscriptionRunner(
                        fetches,
                        metadata,
                        options,
                        subscription,
                        new TableFeed(table, subscription),
                        clock::nanoTime);
        table.begin(runner::stop);
        runner.start()
                .whenComplete((_, _) -> {
                    end(table);
                    table.retire();
                });
    }

    private static void end(TopicTable table) {
        table.fail(new Rejected(Rejection.LEADER_NOT_AVAILABLE, "the table was closed: try again"));
    }

    /** Forgets a table that does not fit the log, which may have lost records. */
    void discard(String topic) {
        for (Isolation isolation : Isolation.values()) {
            TopicTable known;
            synchronized (tables) {
                known = tables.remove(new Name(topic, isolation));
            }
            if (known != null) {
                end(known);
            }
        }
    }

    /** Closes what is not used; called once a second. */
    public void tick() {
        List<TopicTable> idle = new ArrayList<>();
        synchronized (tables) {
            tables.values()
                    .removeIf(table -> {
                        boolean isIdle = table.tick();
                        if (isIdle) {
                            idle.add(table);
                        }
                        return isIdle;
                    });
        }
        idle.forEach(Tables::end);
    }

    /** The memory that all tables take now. */
    public long takenBytes() {
        return memory.takenBytes();
    }

    @Override
    public void close() {
        List<TopicTable> all;
        synchronized (tables) {
            all = List.copyOf(tables.values());
            tables.clear();
        }
        all.forEach(Tables::end);
    }

    /** The memory of all tables, of which those that are idle make room for others. */
    private final class SharedRoom implements TopicTable.Room {

        @Override
        public boolean take(TopicTable taker, long bytes) {
            while (!memory.take(bytes)) {
                TopicTable spare = removeSpare(taker);
                if (spare == null) {
                    return false;
                }
                end(spare);
            }
            return true;
        }

        @Override
        public void giveBack(long bytes) {
            memory.giveBack(bytes);
        }

        @Override
        public String bound() {
            return "the tables of this gateway may take "
                    + memory.bytesMax()
                    + " bytes, about 40 for each key: "
                    + space.remedy();
        }

        @Override
        public IndexSpace space() {
            return space;
        }
    }

    private @Nullable TopicTable removeSpare(TopicTable taker) {
        synchronized (tables) {
            Name longest = null;
            int idleTicks = SPARE_TICKS - 1;
            for (var table : tables.entrySet()) {
                if (table.getValue() != taker && table.getValue().idleTicks() > idleTicks) {
                    longest = table.getKey();
                    idleTicks = table.getValue().idleTicks();
                }
            }
            return longest == null ? null : tables.remove(longest);
        }
    }
}
