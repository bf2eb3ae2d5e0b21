package io.taffrail.broker.partition;

import io.taffrail.broker.schema.SchemaLog;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryEntry.SchemaWritten;
import io.taffrail.schema.RegistryEntryCodec;
import io.taffrail.schema.SchemaType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The schema registry's topic in memory, with one record per batch. */
final class MemorySchemaLog implements SchemaLog {

    private final List<ByteBuffer> batches = new ArrayList<>();
    private UUID topicId = new UUID(0, 9);
    private boolean hasLeader = true;
    private CompletableFuture<Void> reads = CompletableFuture.completedFuture(null);

    /** Simulates the loss of the topic's leader until another is elected. */
    void hasLeader(boolean hasLeader) {
        this.hasLeader = hasLeader;
    }

    /** Delays subsequent reads until the result is completed. */
    CompletableFuture<Void> holdReads() {
        reads = new CompletableFuture<>();
        return reads;
    }

    /** Deletes the topic and recreates it without any schema. */
    void beginAgain() {
        topicId = UUID.randomUUID();
        batches.clear();
    }

    /** Registers the schema with its ID as the version number. */
    void register(String subject, int schemaId) {
        register(subject, schemaId, "{\"type\":\"record\",\"name\":\"shop.Order\"}", false);
    }

    void register(String subject, int schemaId, String schema, boolean isDeleted) {
        add(
                new SchemaWritten(
                        new RegisteredSchema(
                                subject,
                                schemaId,
                                schemaId,
                                SchemaType.AVRO,
                                schema,
                                List.of(),
                                null,
                                null,
                                isDeleted,
                                -1)));
    }

    void add(RegistryEntry entry) {
        RegistryEntryCodec.Stored stored = RegistryEntryCodec.write(entry);
        write(stored.key(), stored.value());
    }

    void write(byte[] key, byte[] value) {
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        writer.append(TestLog.NOW_MS, key, value, List.of());
        ByteBuffer batch = writer.build();
        new BatchHeader().wrap(batch, 0).baseOffset(batches.size());
        batches.add(batch);
    }

    @Override
    public CompletableFuture<Optional<Bounds>> bounds() {
        return hasLeader
                ? CompletableFuture.completedFuture(
                        Optional.of(new Bounds(topicId, 1, 1, 0, batches.size())))
                : CompletableFuture.failedFuture(new IllegalStateException("no leader"));
    }

    @Override
    public CompletableFuture<ByteBuffer> read(Bounds within, long offset) {
        return reads.thenApply(_ -> batches.get((int) offset).duplicate());
    }
}
