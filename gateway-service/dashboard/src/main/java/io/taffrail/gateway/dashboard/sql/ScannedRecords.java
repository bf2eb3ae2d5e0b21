package io.taffrail.gateway.dashboard.sql;

import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.schema.DataDecoder;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.search.MatchSink;
import io.taffrail.gateway.search.Search;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.schema.format.RecordTypes;
import io.taffrail.sql.RecordParts;
import io.taffrail.sql.RecordReader;
import io.taffrail.sql.ScannedRecord;
import io.taffrail.sql.ScannedRecord.Header;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads a range of a topic, as a search that matches every record. */
final class ScannedRecords implements RecordReader, MatchSink {
    /** Each header becomes an object, which is far larger than its bytes. */
    private static final int HEADERS_MAX = 100_000;

    /** A small fetch may decompress to many bytes. */
    private static final int PORTION_BYTES_MAX = 8 << 20;

    private final Search search;
    private final ReadPermission permission;
    private final KnownSchemas schemas;
    private final RecordParts parts;
    private final RecordTypes types = new RecordTypes();
    private DataDecoder keys = DataDecoder.ofKeys(KnownSchemas.NONE, "");
    private DataDecoder values = DataDecoder.ofValues(KnownSchemas.NONE, "");
    private final LongAdder count;
    private List<ScannedRecord> portion = List.of();
    private long portionBytes;
    private TopicPartition partition = new TopicPartition("", 0);

    /** For each partition, the end of the offsets that were read without a gap. */
    private final Map<TopicPartition, Long> readTo;

    private @Nullable Consumer<Map<TopicPartition, Long>> onEnd;

    /**
     * @param count counts the records that were read
     * @param onEnd receives the first unread offset of each partition, if the scan completes
     */
    ScannedRecords(
            Search search,
            ReadPermission permission,
            KnownSchemas schemas,
            RecordParts parts,
            LongAdder count,
            Map<TopicPartition, Long> starts,
            Consumer<Map<TopicPartition, Long>> onEnd) {
        this.onEnd = onEnd;
        this.readTo = new HashMap<>(starts);
        this.search = search;
        this.permission = permission;
        this.schemas = schemas;
        this.parts = parts;
        this.count = count;
    }

    @Override
    public List<ScannedRecord> next() {
        portion = new ArrayList<>();
        portionBytes = 0;
        while (portion.isEmpty() && !search.isEnded()) {
            Rejection rejection = permission.rejection();
            if (rejection == null) {
                rejection = step();
            }
            if (rejection != null) {
                throw new StatementRejectedException(rejection);
            }
        }
        if (portion.isEmpty() && onEnd != null) {
            onEnd.accept(readTo);
            onEnd = null;
        }
        count.add(portion.size());
        return portion;
    }

    /** The memory used by the last returned records. */
    long portionBytes() {
        return portionBytes;
    }

    private @Nullable Rejection step() {
        if (!Thread.currentThread().isInterrupted()) {
            try {
                return search.step(this);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return AuthorizedTopics.STOPPED;
    }

    @Override
    public void begin(TopicPartition of, Map<TopicPartition, Long> positions) {
        partition = of;
        keys = DataDecoder.ofKeys(schemas, of.topic());
        values = DataDecoder.ofValues(schemas, of.topic());
    }

    @Override
    public boolean add(BatchReader record) throws CorruptBatchException {
        if (record.headerCount() > HEADERS_MAX) {
            throw new CorruptBatchException(
                    "the record at offset %d has %d headers, and a query reads at most %d: exclude its offset"
                            .formatted(record.offset(), record.headerCount(), HEADERS_MAX));
        }
        ByteBuffer value = parts.hasValue() ? record.value() : null;
        ByteBuffer shown = values.text(value, record);
        byte[] key = parts.hasKey() ? bytes(keys.text(record.key(), record)) : null;
        byte[] text = bytes(shown);
        List<Header> headers = record.headerCount() == 0 ? List.of() : new ArrayList<>();
        record.forEachHeader((name, content) -> headers.add(header(name, content)));
        var read =
                new ScannedRecord(
                        partition.partition(),
                        record.offset(),
                        record.timestamp(),
                        key,
                        text,
                        value == null || shown == value
                                ? null
                                : types.of(values.schema().schema(), values.afterId(value)),
                        headers);
        portion.add(read);
        readTo.replace(partition, read.offset(), read.offset() + 1);
        portionBytes += read.bytes();
        return portionBytes < PORTION_BYTES_MAX;
    }

    private static Header header(ByteBuffer name, @Nullable ByteBuffer content) {
        return new Header(
                StandardCharsets.UTF_8.decode(name.duplicate()).toString(), bytes(content));
    }

    private static byte @Nullable [] bytes(@Nullable ByteBuffer data) {
        if (data == null) {
            return null;
        }
        byte[] copy = new byte[data.remaining()];
        data.get(data.position(), copy);
        return copy;
    }

    @Override
    public void close() {
        search.close();
    }
}
