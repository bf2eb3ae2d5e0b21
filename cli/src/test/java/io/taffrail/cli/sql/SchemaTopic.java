package io.taffrail.cli.sql;

import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.ParsedSchema;
import io.taffrail.schema.format.RecordCodec.Unions;
import io.taffrail.schema.format.RecordTypes;
import io.taffrail.schema.format.SchemaParser;
import io.taffrail.schema.format.SchemaSource;
import io.taffrail.schema.format.TypeDescription;
import io.taffrail.sql.EngineLimits;
import io.taffrail.sql.ReadableTopics;
import io.taffrail.sql.RecordParts;
import io.taffrail.sql.RecordReader;
import io.taffrail.sql.ResultSink;
import io.taffrail.sql.ScannedRecord;
import io.taffrail.sql.SqlEngine;
import io.taffrail.sql.TopicLog;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/** The topic {@code t} in memory. Its values pass through the codec of the newest schema. */
final class SchemaTopic implements ReadableTopics {

    private static final int BATCH_RECORDS = 100;

    private final List<ScannedRecord> records = new ArrayList<>();
    private final RecordTypes types = new RecordTypes();
    private ParsedSchema schema;
    private String valueType;

    /** Whether reading starts at the first record that a condition on the time can match. */
    boolean isPushingDown = true;

    /** How many records pushdown has skipped. */
    long skipped;

    /** Whether the schemas are registered under the topic's own subject. */
    boolean hasSubject = true;

    /** The rows and warnings of a statement. */
    record Result(List<List<Object>> rows, List<String> warnings) implements ResultSink {

        @Override
        public void columns(List<ResultColumn> columns) {}

        @Override
        public boolean row(List<Object> cells) {
            return rows.add(cells);
        }
    }

    void register(SchemaType type, String text) throws Exception {
        schema = SchemaParser.parse(SchemaSource.of(type, text));
        valueType = TypeDescription.of(schema);
    }

    void add(long timestampMs, String json) throws Exception {
        byte[] value = json.getBytes(StandardCharsets.UTF_8);
        addEncoded(
                timestampMs,
                schema == null ? value : schema.codec().encode(value, 0, value.length, 0));
    }

    void addEncoded(long timestampMs, byte[] stored) throws Exception {
        byte[] value =
                schema == null
                        ? stored
                        : schema.codec().decode(stored, 0, stored.length, Unions.PLAIN);
        records.add(
                new ScannedRecord(
                        0,
                        records.size(),
                        timestampMs,
                        null,
                        value,
                        schema == null ? null : types.of(schema, ByteBuffer.wrap(stored)),
                        List.of()));
    }

    Result run(String statement) {
        var result = new Result(new ArrayList<>(), new ArrayList<>());
        try (var engine = new SqlEngine(this, new EngineLimits(256 << 20, 2, Path.of("")))) {
            engine.run(statement, result);
            result.warnings().addAll(engine.notes());
        }
        return result;
    }

    @Override
    public Set<String> names() {
        return Set.of("t");
    }

    @Override
    public TopicLog open(String topic, OptionalLong sinceMs) {
        long fromMs = isPushingDown ? sinceMs.orElse(0) : 0;
        List<ScannedRecord> read =
                records.stream().dropWhile(each -> each.timestampMs() < fromMs).toList();
        skipped += records.size() - read.size();
        return new Log(records, hasSubject ? valueType : null, read);
    }

    private record Log(List<ScannedRecord> newest, String valueType, List<ScannedRecord> read)
            implements TopicLog {

        @Override
        public long records() {
            return read.size();
        }

        @Override
        public Supplier<RecordReader> scan(RecordParts parts) {
            Queue<List<ScannedRecord>> left =
                    new ConcurrentLinkedQueue<>(
                            read.stream()
                                    .map(each -> parts.hasValue() ? each : withoutValue(each))
                                    .gather(Gatherers.windowFixed(BATCH_RECORDS))
                                    .toList());
            return () -> new Reader(left);
        }

        private static ScannedRecord withoutValue(ScannedRecord record) {
            return new ScannedRecord(
                    0, record.offset(), record.timestampMs(), null, null, null, List.of());
        }
    }

    private record Reader(Queue<List<ScannedRecord>> left) implements RecordReader {

        @Override
        public List<ScannedRecord> next() {
            List<ScannedRecord> batch = left.poll();
            return batch == null ? List.of() : batch;
        }

        @Override
        public void close() {}
    }
}
