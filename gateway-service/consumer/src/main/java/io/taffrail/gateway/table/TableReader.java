package io.taffrail.gateway.table;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.schema.StoredKeys;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.TablePart;
import io.taffrail.gateway.stream.TablePart.StoredEncoding;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.LastHeader;
import io.taffrail.schema.SchemaHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the latest record of a key: looks up its offset in the table, and reads the record from the
 * log.
 */
public final class TableReader implements StoredKeys {

    private static final int DOWNLOAD_MS = 3_000;

    private static final int ATTEMPTS_MAX = 8;
    private static final Backoff BACKOFF = new Backoff(50, 1_000);

    private final Tables tables;
    private final PartitionReader reader;
    private final KnownSchemas schemas;
    private final Scheduler scheduler;
    private final Isolation isolation;

    /** For {@code read_committed}. */
    public TableReader(
            Tables tables, PartitionReader reader, KnownSchemas schemas, Scheduler scheduler) {
        this(tables, reader, schemas, scheduler, Isolation.COMMITTED);
    }

    private TableReader(
            Tables tables,
            PartitionReader reader,
            KnownSchemas schemas,
            Scheduler scheduler,
            Isolation isolation) {
        this.scheduler = scheduler;
        this.schemas = schemas;
        this.tables = tables;
        this.reader = reader.of(isolation);
        this.isolation = isolation;
    }

    /** Returns a reader with the given isolation level. */
    public TableReader of(Isolation other) {
        return other == isolation
                ? this
                : new TableReader(tables, reader, schemas, scheduler, other);
    }

    /**
     * Whether {@link #find} would wait for a long log to be read, or fail because there are too
     * many keys.
     */
    public CompletableFuture<Boolean> isUnavailable(String topic) {
        return tables.isUnavailable(topic, isolation);
    }

    /** The expected location of a record. */
    private record Location(
            UUID topicId, TopicPartition partition, long offset, byte[] key, TablePart table) {}

    /**
     * Needs one round trip if the key has not just changed. It may wait for the lock of the index,
     * so a network thread must not call it.
     *
     * @param partitions all partitions of the topic
     */
    public CompletableFuture<CallResult<KeyLookup>> find(
            List<TopicPartition> partitions, TableKey key) {
        return new Lookup(partitions, key, Map.of(), false).begin();
    }

    /**
     * Like {@link #find}, for any thread, with two round trips.
     *
     * @param atLeast offsets that the lookup must reach, even beyond the end offsets that the
     *     leaders report
     */
    CompletableFuture<CallResult<KeyLookup>> findAgain(
            List<TopicPartition> partitions, TableKey key, Map<TopicPartition, Long> atLeast) {
        return new Lookup(partitions, key, atLeast, false).attempt();
    }

    /**
     * Like {@link #find}, with the {@link KeyLookup#chunk} of the latest record.
     *
     * @param reservedBytes see {@link PartitionReader#withRoom}
     */
    public CompletableFuture<CallResult<KeyLookup>> findWithValue(
            List<TopicPartition> partitions, TableKey key, long reservedBytes) {
        var limited =
                new TableReader(
                        tables, reader.withRoom(reservedBytes), schemas, scheduler, isolation);
        return limited.new Lookup(partitions, key, Map.of(), true).begin();
    }

    @Override
    public CallResult<Rows> open(TopicImage topic) {
        List<TopicPartition> partitions =
                topic.partitions().stream()
                        .map(each -> new TopicPartition(topic.name(), each.partition()))
                        .toList();
        return tables.upToDate(partitions, Map.of(), isolation)
                .join()
                .map(parts -> key -> encodings(topic.id(), parts, key));
    }

    /** The encodings of a key that a lookup has skipped, and that compaction retains. Blocks. */
    public CallResult<List<StoredKey>> superseded(UUID topicId, KeyLookup found, byte[] key) {
        return encodings(topicId, found.tables(), key)
                .map(all -> all.stream().filter(found::hasSkipped).toList());
    }

    private record Located(Location location, StoredEncoding encoding) {
        static final Comparator<Located> BY_TIME =
                Comparator.comparingLong((Located each) -> each.encoding.rowTimestampMs())
                        .thenComparingLong(each -> each.location.offset())
                        .thenComparingInt(each -> each.location.partition().partition());
    }

    private CallResult<List<StoredKey>> encodings(
            UUID topicId, Map<TopicPartition, TablePart> parts, byte[] key) {
        List<Located> all = new ArrayList<>();
        parts.forEach((partition, table) -> {
            for (StoredEncoding each : table.encodings(key)) {
                all.add(
                        new Located(
                                new Location(topicId, partition, each.offset(), key, table), each));
            }
        });
        if (all.size() >= KeyEncodings.PER_ROW_MAX) {
            return CallResult.failure(
                    ErrorCode.INVALID_RECORD,
                    ("the latest key schema merges at least %d stored keys into this row, but the limit"
                                    + " is %d: register a version that has the fields that distinguish them")
                            .formatted(all.size(), KeyEncodings.PER_ROW_MAX - 1));
        }
        all.sort(Located.BY_TIME.reversed());
        List<StoredKey> keys = new ArrayList<>();
        for (Located each : all) {
            switch (stored(each)) {
                case CallResult.Success<Optional<StoredKey>>(var found) ->
                        found.ifPresent(keys::add);
                case CallResult.Failure<Optional<StoredKey>>(Rejection why) -> {
                    return CallResult.failure(why);
                }
            }
        }
        return CallResult.of(keys);
    }

    /** Empty if retention has deleted the record. */
    private CallResult<Optional<StoredKey>> stored(Located located) {
        Location location = located.location();
        int partition = location.partition().partition();
        byte[] known = located.encoding().key();
        if (known != null) {
            return CallResult.of(
                    Optional.of(new StoredKey(partition, location.offset(), known, null)));
        }
        return readAll(List.of(location), null, (_, _) -> {})
                .join()
                .map(List::getFirst)
                .flatMap(found -> {
                    if (!found.isExpected()) {
                        tables.discard(location.partition().topic());
                        return CallResult.failure(
                                ErrorCode.LEADER_NOT_AVAILABLE,
                                "the key's record was compacted during the lookup: retry");
                    }
                    return CallResult.of(
                            Optional.ofNullable(found.record()).map(TableRecord::storedKey));
                });
    }

    /** One lookup and its sequential attempts. */
    private final class Lookup {

        private final String topic;
        private final List<TopicPartition> partitions;
        private final TableKey key;
        private final Map<TopicPartition, Long> atLeast;
        private final boolean needsValue;
        private int attempts;

        // Only one batch is kept, because a key can be in every partition.
        private @Nullable TableRecord latest;
        private @Nullable FetchedChunk latestChunk;

        Lookup(
                List<TopicPartition> partitions,
                TableKey key,
                Map<TopicPartition, Long> atLeast,
                boolean needsValue) {
            this.needsValue = needsValue;
            this.topic = partitions.getFirst().topic();
            this.partitions = partitions;
            this.key = key;
            this.atLeast = atLeast;
        }

        /** Reads the key's last known record while the end offsets are requested. */
        CompletableFuture<CallResult<KeyLookup>> begin() {
            UUID topicId = tables.topicId(topic);
            var known = tables.preview(topic, isolation, EarlyRead.VALUE_BYTES_MAX);
            List<Location> likely =
                    topicId == null ? List.of() : locations(topicId, known, key.candidates());
            return attempt(
                    topicId,
                    likely.isEmpty()
                            ? null
                            : EarlyRead.begin(
                                    reader,
                                    likely.getFirst().partition(),
                                    likely.getFirst().offset()));
        }

        CompletableFuture<CallResult<KeyLookup>> attempt() {
            return attempt(tables.topicId(topic), null);
        }

        /**
         * @param topicId the topic's id before anything was read
         */
        private CompletableFuture<CallResult<KeyLookup>> attempt(
                @Nullable UUID topicId, @Nullable EarlyRead early) {
            latest = null;
            latestChunk = null;
            if (++attempts > ATTEMPTS_MAX) {
                return CompletableFuture.completedFuture(
                        CallResult.failure(
                                ErrorCode.LEADER_NOT_AVAILABLE,
                                "the record is changing faster than it can be read: retry"));
            }
            return tables.upToDate(partitions, atLeast, isolation)
                    .thenCompose(opened ->
                            opened.thenRequest(parts ->
                                    topicId == null ? attempt() : read(topicId, parts, early)));
        }

        private CompletableFuture<CallResult<KeyLookup>> read(
                UUID topicId, Map<TopicPartition, TablePart> parts, @Nullable EarlyRead early) {
            return readAll(locations(topicId, parts, key.candidates()), early, this::keepIfLatest)
                    .thenCompose(response ->
                            response.fold(found -> onRead(topicId, parts, found), this::onFailure));
        }

        private void keepIfLatest(TableRecord record, FetchedChunk chunk) {
            var both = Stream.concat(Stream.ofNullable(latest), Stream.of(record));
            if (needsValue && record.equals(choose(both, Map.of()).latest())) {
                latest = record;
                latestChunk = chunk;
            }
        }

        private KeyLookup choose(
                Stream<TableRecord> records, Map<TopicPartition, TablePart> parts) {
            return key.choose(
                    new KeyLookup(
                            records.sorted(TableRecord.BY_TIME.reversed()).toList(),
                            parts,
                            latestChunk));
        }

        private CompletableFuture<CallResult<KeyLookup>> onRead(
                UUID topicId, Map<TopicPartition, TablePart> parts, List<Found> found) {
            // Fetches name the topic, which may have been recreated meanwhile.
            if (found.stream().allMatch(Found::isExpected)
                    && topicId.equals(tables.topicId(topic))) {
                var records = found.stream().flatMap(each -> Stream.ofNullable(each.record()));
                return CompletableFuture.completedFuture(CallResult.of(choose(records, parts)));
            }
            // Compaction has removed a record that has since been replaced, or the log has lost
            // records that the table has.
            if (attempts > 1) {
                tables.discard(topic);
            }
            return attempt();
        }

        private CompletableFuture<CallResult<KeyLookup>> onFailure(Rejection why) {
            return attempts < ATTEMPTS_MAX && Read.isRetriable(why)
                    ? scheduler.after(BACKOFF.delayMs(attempts), this::attempt)
                    : CompletableFuture.completedFuture(CallResult.failure(why));
        }
    }

    private static List<Location> locations(
            UUID topicId, Map<TopicPartition, TablePart> parts, List<byte[]> keys) {
        List<Location> locations = new ArrayList<>();
        parts.forEach((partition, table) -> {
            Set<Long> offsets = new HashSet<>();
            for (byte[] key : keys) {
                long offset = table.latestOffset(ByteBuffer.wrap(key));
                // The encodings of one key with several schema versions share a row.
                if (offset != TablePart.NONE && offsets.add(offset)) {
                    locations.add(new Location(topicId, partition, offset, key, table));
                }
            }
        });
        return locations;
    }

    /**
     * The record at a location.
     *
     * @param isExpected false if there is a different record, or if the record is unexpectedly
     *     missing
     */
    private record Found(@Nullable TableRecord record, boolean isExpected) {}

    /** Reads sequentially, because a key rarely has more than one location. */
    private CompletableFuture<CallResult<List<Found>>> readAll(
            List<Location> locations,
            @Nullable EarlyRead early,
            BiConsumer<TableRecord, FetchedChunk> onRecord) {
        CompletableFuture<CallResult<List<Found>>> all =
                CompletableFuture.completedFuture(CallResult.of(List.of()));
        for (Location location : locations) {
            all =
                    all.thenCompose(before ->
                            before.thenRequest(
                                    found -> readNext(found, location, early, onRecord)));
        }
        return all;
    }

    private CompletableFuture<CallResult<List<Found>>> readNext(
            List<Found> before,
            Location location,
            @Nullable EarlyRead early,
            BiConsumer<TableRecord, FetchedChunk> onRecord) {
        Function<Read, CallResult<List<Found>>> add =
                read ->
                        found(location, read, onRecord)
                                .map(next ->
                                        Stream.concat(before.stream(), Stream.of(next)).toList());
        CompletableFuture<Read> fetched = fetch(location, early);
        // This is already a step of the scheduler, unless the response is still to come.
        return fetched.isDone() ? fetched.thenApply(add) : fetched.thenApplyAsync(add, scheduler);
    }

    private CompletableFuture<Read> fetch(Location location, @Nullable EarlyRead early) {
        if (early != null && early.isAt(location.partition(), location.offset())) {
            return early.result()
                    .thenCompose(read ->
                            read.map(CompletableFuture::completedFuture)
                                    .orElseGet(() -> fetch(location, null)));
        }
        return new ReadCursor(reader, location.partition(), location.offset())
                .readStored(PartitionReader.ONE_RECORD, DOWNLOAD_MS);
    }

    private CallResult<Found> found(
            Location location, Read read, BiConsumer<TableRecord, FetchedChunk> onRecord) {
        return switch (read) {
            case Read.Records records -> read(location, records, onRecord);
            case Read.CaughtUp _ -> CallResult.of(new Found(null, false));
            // Retention has deleted it, as with cleanup.policy=compact,delete.
            case Read.OutOfRange _ -> CallResult.of(new Found(null, true));
            case Read.Failure failure -> CallResult.failure(failure.why());
        };
    }

    private CallResult<Found> read(
            Location location,
            Read.Records records,
            BiConsumer<TableRecord, FetchedChunk> onRecord) {
        try {
            FetchedChunk chunk = FetchedChunk.of(records, schemas);
            TableRecord[] found = {null};
            chunk.walk((index, record) -> {
                boolean isIt =
                        index == 0
                                && record.offset() == location.offset()
                                && location.table().hasKey(record, ByteBuffer.wrap(location.key()));
                if (isIt) {
                    found[0] =
                            new TableRecord(
                                    location.topicId(),
                                    location.partition(),
                                    location.offset(),
                                    Objects.requireNonNull(copy(record.key())),
                                    copy(LastHeader.of(record, SchemaHeader.nameBytes(true))),
                                    location.key(),
                                    record.timestamp());
                    onRecord.accept(found[0], chunk);
                }
            });
            return CallResult.of(new Found(found[0], found[0] != null));
        } catch (CorruptBatchException e) {
            return CallResult.failure(Read.corrupt(e));
        }
    }

    private static byte @Nullable [] copy(@Nullable ByteBuffer bytes) {
        return bytes == null
                ? null
                : ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).array();
    }
}
