package io.taffrail.gateway.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A record of topic t, with the header h. */
final class OneRecord {

    static final String SCHEMA =
            """
            {"type":"record","name":"R","fields":[{"name":"a","type":"string"},{"name":"n","type":"int"}]}\
            """;

    private final ByteBuffer batch;

    OneRecord(byte @Nullable [] key, byte @Nullable [] value, byte[] header) {
        var writer = new BatchWriter(Compression.NONE, 1_000);
        writer.append(1, key, value, List.of(new RecordHeader("h", header)));
        batch = writer.build();
    }

    /** A value of {@link #SCHEMA}, whose text and number are small. */
    static byte[] avro(int schemaId, String a, int n) {
        byte[] text = a.getBytes(UTF_8);
        return ByteBuffer.allocate(7 + text.length)
                .put((byte) 0)
                .putInt(schemaId)
                .put((byte) (2 * text.length))
                .put(text)
                .put((byte) (2 * n))
                .array();
    }

    boolean matches(KnownSchemas schemas, String... conditions) throws CorruptBatchException {
        try (BatchReader reader = open()) {
            return matcher(schemas, conditions).matches(reader);
        }
    }

    boolean isExcluded(KnownSchemas schemas, String... conditions) throws CorruptBatchException {
        try (BatchReader reader = open()) {
            return matcher(schemas, conditions).excludes(reader);
        }
    }

    private BatchReader open() throws CorruptBatchException {
        BatchReader reader = Read.newReader();
        reader.open(batch, batch.position());
        var _ = reader.next();
        return reader;
    }

    private static RecordMatcher matcher(KnownSchemas schemas, String... conditions) {
        return new RecordMatcher(
                Stream.of(conditions).map(each -> ConditionParser.parse("filter", each)).toList(),
                schemas,
                "t");
    }
}
