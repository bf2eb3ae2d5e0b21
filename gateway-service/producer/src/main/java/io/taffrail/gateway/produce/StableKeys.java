package io.taffrail.gateway.produce;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.keys.Murmur2;
import io.taffrail.gateway.schema.KeyVersions;
import io.taffrail.gateway.schema.StoredKeys;
import io.taffrail.gateway.schema.StoredKeys.Rows;
import io.taffrail.gateway.schema.StoredKeys.StoredKey;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.TopicImage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Gives records the key bytes and the partition with which their keys are already stored.
 * Compaction compares bytes, which differ between versions of a key schema. An instance serves one
 * batch on one thread.
 */
public final class StableKeys {

    private final StoredKeys stored;
    private final TopicImage topic;
    private final KeyVersions versions;

    /** Includes earlier records of the batch, which the index does not have yet. */
    private final Map<ByteBuffer, List<StoredKey>> seen = new HashMap<>();

    private @Nullable CallResult<Rows> rows;

    /**
     * @param otherTombstones tombstones for the other encodings of a deleted key, to be written
     *     first
     */
    record Write(NewRecord record, List<NewRecord> otherTombstones) {

        /** For an atomic write, whose results correspond to its records one to one. */
        CallResult<NewRecord> single() {
            return otherTombstones.isEmpty()
                    ? CallResult.of(record)
                    : CallResult.failure(
                            ErrorCode.INVALID_RECORD,
                            ("the key is stored in %d encodings or partitions, but a tombstone in an"
                                            + " atomic write deletes only one: use DELETE /topics/{topic}/table/{key}")
                                    .formatted(otherTombstones.size() + 1));
        }
    }

    StableKeys(StoredKeys stored, TopicImage topic, KeyVersions versions) {
        this.stored = stored;
        this.topic = topic;
        this.versions = versions;
    }

    /** Blocks while the index loads. The record must be encoded. */
    CallResult<Write> resolve(NewRecord record) {
        byte[] key = record.key();
        if (key == null || record.partition() >= topic.partitions().size()) {
            return CallResult.of(new Write(record, List.of()));
        }
        ByteBuffer row = versions.identityWith(record.schemaHeader(true), ByteBuffer.wrap(key));
        List<StoredKey> known = seen.get(row);
        return (known == null ? rows().flatMap(all -> all.find(row.array())) : CallResult.of(known))
                .map(encodings -> write(record, key, row, encodings));
    }

    private CallResult<Rows> rows() {
        if (rows == null) {
            rows =
                    stored.open(topic)
                            .fold(
                                    CallResult::of,
                                    why ->
                                            CallResult.failure(
                                                    why.reason(),
                                                    "the key schema has several versions, so writes need the table index: "
                                                            + why.message()));
        }
        return rows;
    }

    private Write write(NewRecord record, byte[] key, ByteBuffer row, List<StoredKey> encodings) {
        StoredKey target = target(record, key, encodings);
        List<StoredKey> all = new ArrayList<>(encodings);
        all.removeIf(each ->
                each.partition() == target.partition() && Arrays.equals(each.key(), target.key()));
        List<NewRecord> others =
                record.value() == null
                        ? all.stream().map(record::withStoredKey).toList()
                        : List.of();
        all.addFirst(target);
        seen.put(row, all);
        return new Write(record.withStoredKey(target), others);
    }

    /** A partition that the request specifies takes precedence. */
    private StoredKey target(NewRecord record, byte[] key, List<StoredKey> encodings) {
        boolean isFree = record.partition() == NewRecord.ANY_PARTITION;
        if (encodings.isEmpty()) {
            int partition =
                    isFree ? Murmur2.partition(key, topic.partitions().size()) : record.partition();
            return new StoredKey(partition, -1, key, record.schemaHeaderValue(true));
        }
        StoredKey newest = encodings.getFirst();
        return encodings.stream()
                .filter(each -> isFree || each.partition() == record.partition())
                .findFirst()
                .orElse(new StoredKey(record.partition(), -1, newest.key(), newest.header()));
    }
}
