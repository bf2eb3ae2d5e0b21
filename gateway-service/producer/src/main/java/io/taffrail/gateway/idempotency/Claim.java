package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.transaction.RecordPositions;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A record of the idempotency key topic that announces one batch and the keys of its requests. The
 * keys are used if the batch is in its partition. A tombstone ends the claim.
 *
 * @param id the batch's producer, which writes no other batch in that epoch
 * @param entries with offsets that are relative to the batch
 */
record Claim(
        ProducerIdentity id,
        TopicPartition partition,
        UUID topicId,
        long timeMs,
        List<KeyEntry> entries) {

    private static final int VERSION = 0;

    /** The entries of the keys, once the batch is in its partition. */
    List<KeyEntry> entriesAt(Produced batch) {
        return entries.stream()
                .map(each ->
                        new KeyEntry(
                                each.key(),
                                each.fingerprint(),
                                RecordPositions.read(each.places()).inBatchAt(batch).toBytes()))
                .toList();
    }

    NewRecord record(int keyPartition) {
        var out = new FieldWriter();
        out.u8(VERSION);
        out.text(partition.topic());
        out.number(partition.partition());
        out.uuid(topicId);
        out.number(timeMs);
        out.list(
                entries,
                entry -> {
                    write(out, entry.key());
                    write(out, entry.fingerprint());
                    out.bytes(entry.places());
                });
        return new NewRecord(name(), out.toBytes(), List.of(), keyPartition, timeMs);
    }

    NewRecord tombstone(int keyPartition, long nowMs) {
        return new NewRecord(name(), null, List.of(), keyPartition, nowMs);
    }

    private byte[] name() {
        return ByteBuffer.allocate(IdempotencyTopic.CLAIM_KEY_BYTES)
                .putLong(id.id())
                .putShort(id.epoch())
                .array();
    }

    private static void write(FieldWriter out, KeyHash hash) {
        out.fixed64(hash.high());
        out.fixed64(hash.low());
    }

    /** The id in a record's key, or null for a record of another kind. */
    static @Nullable ProducerIdentity id(@Nullable ByteBuffer name) {
        return name != null && name.remaining() == IdempotencyTopic.CLAIM_KEY_BYTES
                ? new ProducerIdentity(name.getLong(0), name.getShort(Long.BYTES))
                : null;
    }

    /** Returns null for a tombstone. */
    static @Nullable Claim read(ProducerIdentity id, @Nullable ByteBuffer value) {
        if (value == null) {
            return null;
        }
        var in = new FieldReader(value.duplicate());
        int version = in.u8();
        if (version != VERSION) {
            throw new IllegalStateException(
                    "the claim of %s has the unknown version %d".formatted(id, version));
        }
        return new Claim(
                id,
                new TopicPartition(in.text(), in.integer()),
                in.uuid(),
                in.number(),
                in.list(() -> new KeyEntry(hash(in), hash(in), in.bytes())));
    }

    private static KeyHash hash(FieldReader in) {
        return new KeyHash(in.fixed64(), in.fixed64());
    }
}
