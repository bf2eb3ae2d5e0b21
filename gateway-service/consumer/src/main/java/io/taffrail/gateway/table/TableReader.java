package io.taffrail.gateway.table;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.Read;
import io.taffrail.gateway.link.ReadCursor;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.TablePart;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.protocol.records.CorruptBatchException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the latest record of a key: the table has its offset, and the log the record. It waits, so
 * it belongs on a virtual thread.
 */
public final class TableReader {

    /** A batch comes whole, however little is asked for. */
    private static final int FETCH_BYTES = 1024;

    private static final int ATTEMPTS_MAX = 8;
    private static final Backoff BACKOFF = new Backoff(50, 1_000);

    private final Tables tables;
    private final PartitionReader reader;
    private final KnownSchemas schemas;
    private final Isolation isolation;

    /** For committed records. */
    public TableReader(Tables tables, PartitionReader reader, KnownSchemas schemas) {
        this(tables, reader, schemas, Isolation.COMMITTED);
    }

    private TableReader(
            Tables tables, PartitionReader reader, KnownSchemas schemas, Isolation isolation) {
        this.schemas = schemas;
        this.tables = tables;
        this.reader = reader.of(isolation);
        this.isolation = isolation;
    }

    /** The same with what that isolation sees. */
    public TableReader of(Isolation other) {
        return other == isolation ? this : new TableReader(tables, reader, schemas, other);
    }

    /** Whether {@link #find} would wait for a long log to be read, or fail for its many keys. */
    public boolean isUnavailable(TopicImage topic) {
        return tables.isUnavailable(topic, isolation);
    }

    /** Where a record should be. */
    private record Place(UUID topicId, TopicPartition partition, long offset, byte[] key) {}

    /**
     * @param partitions all of the topic
     * @param keys the forms that the key may have in the log
     * @param atLeast offsets up to which to look, beyond the ends that the leaders name
     */
    public Answer<KeyLookup> find(
            List<TopicPartition> partitions, List<byte[]> keys, Map<TopicPartition, Long> atLeast) {
        String topic = partitions.getFirst().topic();
        for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
            UUID topicId = tables.topicId(topic);
            Answer<Map<TopicPartition, TablePart>> opened =
                    tables.open(partitions, atLeast, isolation);
            if (!(opened instanceof Answer.Given<Map<TopicPartition, TablePart>>(var parts))) {
                return opened.map(_ -> new KeyLookup(List.of(), Map.of()));
            }
            if (topicId == null) {
                continue;
            }
            List<TableRecord> records = new ArrayList<>();
            Rejected obstacle = null;
            boolean isOfNow = true;
            for (Place place : places(topicId, parts, keys)) {
                switch (read(place)) {
                    case Answer.Given<Found>(Found found) -> {
                        isOfNow &= found.isExpected();
                        if (found.record() != null) {
                            records.add(found.record());
                        }
                    }
                    case Answer.Refused<Found>(Rejected rejected) -> obstacle = rejected;
                }
            }
            // Fetches name the topic, which may have been recreated meanwhile.
            if (obstacle == null && isOfNow && topicId.equals(tables.topicId(topic))) {
                records.sort(TableRecord.BY_TIME.reversed());
                return Answer.of(new KeyLookup(records, parts));
            }
            if (obstacle == null) {
                // Compaction has removed a record that has a successor by now, or the log has lost
                // what the table knows.
                if (attempt > 1) {
                    tables.discard(topic);
                }
            } else if (attempt == ATTEMPTS_MAX || !Read.isRetriable(obstacle)) {
                return Answer.refused(obstacle);
            } else {
                reader.sleeper().sleep(BACKOFF.delayMs(attempt));
            }
        }
        return Answer.refused(
                Rejection.LEADER_NOT_AVAILABLE,
                "the record changes faster than it can be read: try again");
    }

    private static List<Place> places(
            UUID topicId, Map<TopicPartition, TablePart> parts, List<byte[]> keys) {
        List<Place> places = new ArrayList<>();
        parts.forEach((partition, table) -> {
            for (byte[] key : keys) {
                long offset = table.latestOffset(ByteBuffer.wrap(key));
                if (offset != TablePart.NONE) {
                    places.add(new Place(topicId, partition, offset, key));
                }
            }
        });
        return places;
    }

    /**
     * What is at a place.
     *
     * @param isExpected false when there is another record, or none though there should be one
     */
    private record Found(@Nullable TableRecord record, boolean isExpected) {}

    private Answer<Found> read(Place place) {
        var cursor = new ReadCursor(reader, place.partition(), place.offset());
        return switch (cursor.read(FETCH_BYTES, 0).join()) {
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
                                && ByteBuffer.wrap(place.key()).equals(record.key());
                if (isIt) {
                    found[0] =
                            new TableRecord(
                                    place.topicId(),
                                    place.partition(),
                                    place.offset(),
                                    place.key(),
                                    record.timestamp(),
                                    chunk);
                }
            });
            return Answer.of(new Found(found[0], found[0] != null));
        } catch (CorruptBatchException e) {
            return Answer.refused(Rejection.CORRUPT_MESSAGE, String.valueOf(e.getMessage()));
        }
    }
}
