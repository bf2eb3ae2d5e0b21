package io.taffrail.cli.sql;

import io.taffrail.cli.schema.SchemaDecoder;
import io.taffrail.schema.format.RecordTypes;
import io.taffrail.sql.RecordParts;
import io.taffrail.sql.ScannedRecord;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Decodes the parts of records that a scan uses. Not thread-safe. */
final class RecordDecoder {

    private final SchemaDecoder decoder;
    private final RecordParts parts;
    private final RecordTypes types = new RecordTypes();

    RecordDecoder(SchemaDecoder decoder, RecordParts parts) {
        this.decoder = decoder;
        this.parts = parts;
    }

    ScannedRecord decode(ConsumerRecord<byte[], byte[]> record) {
        byte[] value = parts.hasValue() ? decoder.decode(record, false) : null;
        return new ScannedRecord(
                record.partition(),
                record.offset(),
                record.timestamp(),
                parts.hasKey() ? decoder.decode(record, true) : null,
                value,
                value == null || value == record.value() ? null : valueType(record),
                headers(record));
    }

    private @Nullable String valueType(ConsumerRecord<byte[], byte[]> record) {
        return decoder.schema(record, false)
                .map(schema -> types.of(schema, SchemaDecoder.valueAfterId(record)))
                .orElse(null);
    }

    private static List<ScannedRecord.Header> headers(ConsumerRecord<?, ?> record) {
        List<ScannedRecord.Header> headers = List.of();
        for (Header header : record.headers()) {
            headers = headers.isEmpty() ? new ArrayList<>() : headers;
            headers.add(new ScannedRecord.Header(header.key(), header.value()));
        }
        return headers;
    }
}
