package io.taffrail.gateway.table;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.memory.ByteBudget;
import io.taffrail.gateway.schema.KeyVersions;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.TablePart;
import io.taffrail.gateway.stream.TableSource;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The tables of this gateway, and the memory that they share. A table is created when its topic is
 * first requested. Thread-safe.
 */
public final class Tables implements TableSource, AutoCloseable {

    private static final long WAIT_MS = 10_000;
    private static final long RETRY_MS = 100;

    /** After this many idle seconds, a table may be evicted to make room for another. */
    private static final int SPARE_TICKS = 10;

    private final ClusterMetadata metadata;
    private final PartitionReader reader;
    private final Predicate<String> isCompacted;
    private final KnownSchemas schemas;
    private final ByteBudget memory;
    private final IndexSpace space;
    private final Clock clock;
    private final Scheduler scheduler;
    private final CompactedTopicTable.MemoryPool pool = new SharedMemoryPool();
    private final Map<Name, CompactedTopicTable> tables = new HashMap<>();

    /** A topic has one table for each requested isolation level. */
    private record Name(String topic, Isolation isolation) {}

    /**
     * @param isCompacted whether the topic with that name is compacted
     * @param space shared by the indexes of all tables
     */
    public Tables(
            ClusterMetadata metadata,
            PartitionReader reader,
            Predicate<String> isCompacted,
            KnownSchemas schemas,
            IndexSpace space,
            Clock clock,
            Scheduler scheduler) {
        this.schemas = schemas;
        this.space = space;
        this.metadata = metadata;
        this.reader = reader;
        this.isCompacted = isCompacted;
        this.memory = new ByteBudget(space.bytesMax());
        this.clock = clock;
        this.scheduler = scheduler;
    }

    /** Blocks, so it belongs on a virtual thread. */
    @Override
    public CallResult<Map<TopicPartition, TablePart>> open(
            List<TopicPartition> partitions, Isolation isolation) {
        Map<String, List<TopicPartition>> byTopic = new LinkedHashMap<>();
        partitions.forEach(
                each -> byTopic.computeIfAbsent(each.topic(), _ -> new ArrayList<>()).add(each));
        Map<TopicPartition, TablePart> all = new HashMap<>();
        long deadlineNs = deadlineNs();
        for (var topic : byTopic.entrySet()) {
            var name = new Name(topic.getKey(), isolation);
            var opened = upToDate(name, topic.getValue(), Map.of(), deadlineNs).join();
            if (!(opened
                    instanceof CallResult.Success<Map<TopicPartition, TablePart>>(var parts))) {
                return opened;
            }
            all.putAll(parts);
        }
        return CallResult.of(all);
    }

    /**
     * The tables, including everything that was written before the call.
     *
     * @param partitions partitions of one topic
     * @param atLeast offsets that the tables must reach, even beyond the end offsets that the
     *     leaders report
     */
    CompletableFuture<CallResult<Map<TopicPartition, TablePart>>> upToDate(
            List<TopicPartition> partitions,
            Map<TopicPartition, Long> atLeast,
            Isolation isolation) {
        var name = new Name(partitions.getFirst().topic(), isolation);
        return upToDate(name, partitions, atLeast, deadlineNs());
    }

    private CompletableFuture<CallResult<Map<TopicPartition, TablePart>>> upToDate(
            Name name,
            List<TopicPartition> partitions,
            Map<TopicPartition, Long> atLeast,
            long deadlineNs) {
        CallResult<CompactedTopicTable> found = tableOf(name);
        return found.thenRequest(table -> table.upToDate(partitions, atLeast, deadlineNs))
                .thenCompose(response ->
                        found.fold(CompactedTopicTable::isOver, _ -> false)
                                        && isNotKnownYet(response)
                                        && clock.nanoTime() - deadlineNs < 0
                                ? scheduler.after(
                                        RETRY_MS,
                                        () -> upToDate(name, partitions, atLeast, deadlineNs))
                                : CompletableFuture.completedFuture(response));
    }

    /** See {@link CompactedTopicTable#preview}. It may lack acknowledged writes. */
    Map<TopicPartition, TablePart> preview(String topic, Isolation isolation, int valueBytesMax) {
        CompactedTopicTable table;
        synchronized (tables) {
            table = tables.get(new Name(topic, isolation));
        }
        return table == null ? Map.of() : table.preview(valueBytesMax);
    }

    private long deadlineNs() {
        return clock.nanoTime() + 1_000_000L * WAIT_MS;
    }

    /**
     * Whether a new table might not fail in the same way: brokers learn of a new topic slightly
     * later.
     */
    private static boolean isNotKnownYet(CallResult<?> response) {
        return response.fold(
                _ -> false,
                why ->
                        why.reason().isUnknownTopic()
                                || why.reason() == ErrorCode.LEADER_NOT_AVAILABLE);
    }

    /** Starts loading the table, if the topic is compacted, and does not wait for it. */
    CompletableFuture<Boolean> isUnavailable(String topic, Isolation isolation) {
        return tableOf(new Name(topic, isolation))
                .fold(
                        table -> table.isUnavailable(deadlineNs()),
                        _ -> CompletableFuture.completedFuture(false));
    }

    @Nullable UUID topicId(String topic) {
        TopicImage image = metadata.image().topic(topic);
        return image == null ? null : image.id();
    }

    @Override
    public boolean isCompacted(String topic) {
        return isCompacted.test(topic);
    }

    private static Rejection notCompacted(String topic) {
        return new Rejection(
                ErrorCode.INVALID_RECORD,
                "topic "
                        + topic
                        + " is not compacted, so it cannot be used as a table: read a key's records with filter=key=KEY, or remove them with `taffrail erase`. For a table, create another topic with cleanup.policy=compact");
    }

    private CallResult<CompactedTopicTable> tableOf(Name name) {
        return metadata.topic(name.topic())
                .flatMap(topic ->
                        isCompacted.test(name.topic())
                                ? KeyVersions.of(schemas, name.topic())
                                        .map(keys -> tableOf(name, topic, keys))
                                : CallResult.failure(notCompacted(name.topic())));
    }

    private CompactedTopicTable tableOf(Name name, TopicImage topic, KeyVersions keys) {
        CompactedTopicTable known;
        CompactedTopicTable next;
        synchronized (tables) {
            known = tables.get(name);
            if (known != null
                    && known.topicId().equals(topic.id())
                    && known.hasKeys(keys)
                    && known.erasure() == erasure(topic.id())
                    && !known.isOver()) {
                return known;
            }
            next = newTable(topic, keys, name.isolation());
            tables.put(name, next);
        }
        if (known != null) {
            end(known);
        }
        return next;
    }

    private CompactedTopicTable newTable(TopicImage topic, KeyVersions keys, Isolation isolation) {
        return new CompactedTopicTable(
                topic,
                erasure(topic.id()),
                () -> partitions(topic.name()),
                keys,
                pool,
                reader.of(isolation),
                clock,
                scheduler);
    }

    private long erasure(UUID topicId) {
        return metadata.image().erasures().hiddenSequence(topicId);
    }

    /** The topic's partitions at the time of the call. */
    private List<TopicPartition> partitions(String topic) {
        TopicImage image = metadata.image().topic(topic);
        return image == null
                ? List.of()
                : image.partitions().stream()
                        .map(each -> new TopicPartition(topic, each.partition()))
                        .toList();
    }

    private static void end(CompactedTopicTable table) {
        table.fail(new Rejection(ErrorCode.LEADER_NOT_AVAILABLE, "the table was closed: retry"));
    }

    /** Discards a table that no longer matches the log, which may have lost records. */
    void discard(String topic) {
        for (Isolation isolation : Isolation.values()) {
            CompactedTopicTable known;
            synchronized (tables) {
                known = tables.remove(new Name(topic, isolation));
            }
            if (known != null) {
                end(known);
            }
        }
    }

    /** Closes idle tables, and those of deleted topics. Called once a second. */
    public void tick() {
        List<CompactedTopicTable> idle = new ArrayList<>();
        synchronized (tables) {
            tables.entrySet()
                    .removeIf(each -> {
                        CompactedTopicTable table = each.getValue();
                        boolean isIdle = table.tick() || topicId(each.getKey().topic()) == null;
                        if (isIdle) {
                            idle.add(table);
                        }
                        return isIdle;
                    });
        }
        idle.forEach(Tables::end);
    }

    /** The memory that all tables currently use. */
    public long takenBytes() {
        return memory.takenBytes();
    }

    @Override
    public void close() {
        List<CompactedTopicTable> all;
        synchronized (tables) {
            all = List.copyOf(tables.values());
            tables.clear();
        }
        all.forEach(Tables::end);
    }

    /** The memory of all tables. Idle tables are evicted to make room for others. */
    private final class SharedMemoryPool implements CompactedTopicTable.MemoryPool {

        @Override
        public boolean take(CompactedTopicTable taker, long bytes) {
            while (!memory.take(bytes)) {
                CompactedTopicTable spare = removeSpare(taker);
                if (spare == null) {
                    return false;
                }
                end(spare);
            }
            return true;
        }

        @Override
        public void release(long bytes) {
            memory.release(bytes);
        }

        @Override
        public String describeLimit() {
            return "the tables of this gateway are limited to "
                    + memory.limitBytes()
                    + " bytes, about 50 per key: "
                    + space.remedy();
        }

        @Override
        public IndexSpace space() {
            return space;
        }
    }

    private @Nullable CompactedTopicTable removeSpare(CompactedTopicTable taker) {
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
