package io.taffrail.gateway.table;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.Read;
import io.taffrail.gateway.link.ReadCursor;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.schema.StoredKeys;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.TablePart;
import io.taffrail.gateway.stream.TablePart.StoredEncoding;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the latest record of a key: looks up its offset in the table, and reads the record from the
 * log.
 */
public final class TableReader implements StoredKeys {

    /** A fetch returns a whole batch, however few bytes it requests. */
    private static final int FETCH_BYTES = 1024;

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
    private record Place(
            UUID topicId, TopicPartition partition, long offset, byte[] key, TablePart table) {}

    /**
     * @param partitions all partitions of the topic
     * @param atLeast offsets that the lookup must reach, even beyond the end offsets that the
     * leaders report
     */
    public CompletableFuture<Answer<KeyLookup>> find(
            List<TopicPartition> partitions, TableKey key, Map<TopicPartition, Long> atLeast) {
        return new Lookup(partitions, key, atLeast).attempt();
    }

    @Override
    public Answer<Rows> open(TopicImage topic) {
        List<TopicPartition> partitions =
                topic.partitions().stream()
                        .map(each -> new TopicPartition(topic.name(), each.partition()))
                        .toList();
        return tables.now(partitions, Map.of(), isolation)
                .join()
                .map(parts -> key -> encodings(topic.id(), parts, key));
    }

    /** The encodings of a key that a lookup has skipped, and that compaction retains. Blocks. */
    public Answer<List<StoredKey>> superseded(UUID topicId, KeyLookup found, byte[] key) {
        return encodings(topicId, found.tables(), key)
                .map(all -> all.stream().filter(found::hasPassedOver).toList());
    }

    private record Located(Place place, StoredEncoding encoding) {
        static final Comparator<Located> BY_TIME =
                Comparator.comparingLong((Located each) -> each.encoding.rowTimestampMs())
                        .thenComparingLong(each -> each.place.offset())
                        .thenComparingInt(each -> each.place.partition().partition());
    }

    private Answer<List<StoredKey>> encodings(
            UUID topicId, Map<TopicPartition, TablePart> parts, byte[] key) {
        List<Located> all = new ArrayList<>();
        parts.forEach((partition, table) -> {
            for (StoredEncoding each : table.encodings(key)) {
                all.add(
                        new Located(
                                new Place(topicId, partition, each.offset(), key, table), each));
            }
        });
        if (all.size() >= KeyEncodings.PER_ROW_MAX) {
            return Answer.refused(
                    ErrorCode.INVALID_RECORD,
                    ("the latest key schema merges at least %d stored keys into this row, but the limit"
                                    + " is %d: register a version that has the fields that distinguish them")
                            .formatted(all.size(), KeyEncodings.PER_ROW_MAX - 1));
        }
        all.sort(Located.BY_TIME.reversed());
        List<StoredKey> keys = new ArrayList<>();
        for (Located each : all) {
            switch (stored(each)) {
                case Answer.Given<Optional<StoredKey>>(var found) -> found.ifPresent(keys::add);
                case Answer.Refused<Optional<StoredKey>>(Rejected why) -> {
                    return Answer.refused(why);
                }
            }
        }
        return Answer.of(keys);
    }

    /** Empty if retention has deleted the record. */
    private Answer<Optional<StoredKey>> stored(Located located) {
        Place place = located.place();
        int partition = place.partition().partition();
        byte[] known = located.encoding().key();
        if (known != null) {
            return Answer.of(Optional.of(new StoredKey(partition, place.offset(), known, null)));
        }
        return readAll(List.of(place))
                .join()
                .map(List::getFirst)
                .flatMap(found -> {
                    if (!found.isExpected()) {
                        tables.discard(place.partition().topic());
                        return Answer.refused(
                                ErrorCode.LEADER_NOT_AVAILABLE,
                                "the key's record was compacted during the lookup: retry");
                    }
                    return Answer.of(
                            Optional.ofNullable(found.record()).map(TableRecord::storedKey));
                });
    }

    /** One lookup and its sequential attempts. */
    private final class Lookup {

        private final String topic;
        private final List<TopicPartition> partitions;
        private final TableKey key;
        private final Map<TopicPartition, Long> atLeast;
        private int attempts;

        Lookup(List<TopicPartition> partitions, TableKey key, Map<TopicPartition, Long> atLeast) {
            this.topic = partitions.getFirst().topic();
            this.partitions = partitions;
            this.key = key;
            this.atLeast = atLeast;
        }

        CompletableFuture<Answer<KeyLookup>> attempt() {
            if (++attempts > ATTEMPTS_MAX) {
                return CompletableFuture.completedFuture(
                        Answer.refused(
                                ErrorCode.LEADER_NOT_AVAILABLE,
                                "the record is changing faster than it can be read: retry"));
            }
            UUID topicId = tables.topicId(topic);
            return tables.now(partitions, atLeast, isolation)
                    .thenCompose(opened ->
                            opened.thenRequest(
                                    parts -> topicId == null ? attempt() : read(topicId, parts)));
        }

        private CompletableFuture<Answer<KeyLookup>> read(
                UUID topicId, Map<TopicPartition, TablePart> parts) {
            return readAll(places(topicId, parts, key.candidates()))
                    .thenCompose(response ->
                            response.fold(found -> onRead(topicId, parts, found), this::onFailure));
        }

        private CompletableFuture<Answer<KeyLookup>> onRead(
                UUID topicId, Map<TopicPartition, TablePart> parts, List<Found> found) {
            // Fetches name the topic, which may have been recreated meanwhile.
            if (found.stream().allMatch(Found::isExpected)
                    && topicId.equals(tables.topicId(topic))) {
                List<TableRecord> records =
                        found.stream()
                                .flatMap(each -> Stream.ofNullable(each.record()))
                                .sorted(TableRecord.BY_TIME.reversed())
                                .toList();
                return CompletableFuture.completedFuture(
                        Answer.of(key.choose(new KeyLookup(records, parts))));
            }
            // Compaction has removed a record that has since been replaced, or the log has lost
            // records that the table has.
            if (attempts > 1) {
                tables.discard(topic);
            }
            return attempt();
        }

        private CompletableFuture<Answer<KeyLookup>> onFailure(Rejected why) {
            return attempts < ATTEMPTS_MAX && Read.isRetriable(why)
                    ? scheduler.after(BACKOFF.delayMs(attempts), this::attempt)
                    : CompletableFuture.completedFuture(Answer.refused(why));
        }
    }

    private static List<Place> places(
            UUID topicId, Map<TopicPartition, TablePart> parts, List<byte[]> keys) {
        List<Place> places = new ArrayList<>();
        parts.forEach((partition, table) -> {
            Set<Long> offsets = new HashSet<>();
            for (byte[] key : keys) {
                long offset = table.latestOffset(ByteBuffer.wrap(key));
                // The encodings of one key with several schema versions share a row.
                if (offset != TablePart.NONE && offsets.add(offset)) {
                    places.add(new Place(topicId, partition, offset, key, table));
                }
            }
        });
        return places;
    }

    /**
     * The record at a location.
     * @param isExpected false if there is a different record, or if the record is unexpectedly
     * missing
     */
    private record Found(@Nullable TableRecord record, boolean isExpected) {}

    /** Reads sequentially, because a key rarely has more than one location. */
    private CompletableFuture<Answer<List<Found>>> readAll(List<Place> places) {
        CompletableFuture<Answer<List<Found>>> all =
                CompletableFuture.completedFuture(Answer.of(List.of()));
        for (Place place : places) {
            all = all.thenCompose(before -> before.thenRequest(found -> readNext(found, place)));
        }
        return all;
    }

    private CompletableFuture<Answer<List<Found>>> readNext(List<Found> before, Place place) {
        return new ReadCursor(reader, place.partition(), place.offset())
                .read(FETCH_BYTES, 0)
                .thenApplyAsync(
                        read ->
                                found(place, read)
                                        .map(next ->
                                                Stream.concat(before.stream(), Stream.of(next))
                                                        .toList()),
                        scheduler);
    }

    private Answer<Found> found(Place place, Read read) {
        return switch (read) {
            case Read.Records records -> read(place, records);
            case Read.CaughtUp _ -> Answer.of(new Found(null, false));
            // Retention has deleted it, as with cleanup.policy=compact,delete.
            case Read.OutOfRange _ -> Answer.of(new Found(null, true));
            case Read.Failure failure -> Answer.refused(failure.why());
        };
    }

    private Answer<Found> read(Place place, Read.Records records) {
        try {
            FetchedChunk chunk = FetchedChunk.of(records, schemas);
            TableRecord[] found = {null};
            chunk.walk((index, record) -> {
                boolean isIt =
                        index == 0
                                && record.offset() == place.offset()
                                && place.table().hasKey(record, ByteBuffer.wrap(place.key()));
                if (isIt) {
                    found[0] =
                            new TableRecord(
                                    place.topicId(),
                                    place.partition(),
                                    place.offset(),
                                    Objects.requireNonNull(copy(record.key())),
                                    copy(LastHeader.of(record, SchemaHeader.nameBytes(true))),
                                    place.key(),
                                    record.timestamp(),
                                    chunk);
                }
            });
            return Answer.of(new Found(found[0], found[0] != null));
        } catch (CorruptBatchException e) {
            return Answer.refused(ErrorCode.CORRUPT_MESSAGE, String.valueOf(e.getMessage()));
        }
    }

    private static byte @Nullable [] copy(@Nullable ByteBuffer bytes) {
        return bytes == null
                ? null
                : ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).array();
    }
}
