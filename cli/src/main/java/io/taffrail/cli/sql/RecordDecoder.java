package io.taffrail.cli.sql;

import io.taffrail.cli.schema.ShownRecords;
import io.taffrail.schema.format.RecordTypes;
import io.taffrail.sql.RecordParts;
import io.taffrail.sql.TopicRecord;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Decodes the parts of records that a scan uses. Not thread-safe. */
final class RecordDecoder {

    private final ShownRecords shown;
    private final RecordParts parts;
    private final RecordTypes types = new RecordTypes();

    RecordDecoder(ShownRecords shown, RecordParts parts) {
        this.shown = shown;
        this.parts = parts;
    }

    TopicRecord decode(ConsumerRecord<byte[], byte[]> record) {
        byte[] value = parts.hasValue() ? shown.show(record, false) : null;
        return new TopicRecord(
                record.partition(),
                record.offset(),
                record.timestamp(),
                parts.hasKey() ? shown.show(record, true) : null,
                value,
                value == null || value == record.value() ? null : valueType(record),
                headers(record));
    }

    private @Nullable String valueType(ConsumerRecord<byte[], byte[]> record) {
        return shown.schema(record, false)
                .map(schema -> types.of(schema, ShownRecords.valueAfterId(record)))
                .orElse(null);
    }

    private static List<TopicRecord.Header> headers(ConsumerRecord<?, ?> record) {
        List<TopicRecord.Header> headers = List.of();
        for (Header header : record.headers()) {
            headers = headers.isEmpty() ? new ArrayList<>() : headers;
            headers.add(new TopicRecord.Header(header.key(), header.value()));
        }
        return headers;
    }
}
