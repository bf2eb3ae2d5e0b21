package io.taffrail.gateway.webhook;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.delivery.Message;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.schema.DataDecoder;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.RecordEncoder;
import io.taffrail.gateway.trace.TraceContext;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.LastHeader;
import io.taffrail.protocol.records.RecordHeader;
import io.taffrail.schema.format.DataType;
import io.taffrail.text.JsonScanner;
import io.taffrail.text.Utf8;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Turns the records of one partition into the content of requests. Not thread-safe. */
final class Messages {

    private static final Encoding ENCODING = Encoding.auto(Framing.ELEMENT);
    private static final ByteBuffer TRACE_PARENT = UTF_8.encode(TraceContext.PARENT);
    private static final ByteBuffer TRACE_STATE = UTF_8.encode(TraceContext.STATE);

    private final int partition;
    private final String idPrefix;
    private final boolean isValueOnly;
    private final JsonBytes json = new JsonBytes(1024);
    private final RecordEncoder encoder;
    private final DataDecoder values;

    Messages(UUID topicId, TopicPartition of, KnownSchemas schemas, boolean isValueOnly) {
        this.partition = of.partition();
        this.idPrefix = "msg_" + topicId.toString().replace("-", "") + "_" + partition + "_";
        this.isValueOnly = isValueOnly;
        this.encoder = new RecordEncoder(ENCODING, of, schemas, json);
        this.values = DataDecoder.ofValues(schemas, of.topic());
    }

    Message of(BatchReader record, @Nullable String key) throws CorruptBatchException {
        byte[] body;
        String type = Message.JSON;
        if (!isValueOnly) {
            json.clear();
            encoder.encode(record);
            // Without the comma that follows an array element.
            body = Arrays.copyOf(json.array(), json.size() - 1);
        } else if (record.value() instanceof ByteBuffer stored) {
            ByteBuffer decoded = Objects.requireNonNull(values.json(stored, record));
            body = new byte[decoded.remaining()];
            decoded.get(decoded.position(), body);
            type = decoded.equals(stored) ? typeOf(body, record) : Message.JSON;
        } else {
            body = "null".getBytes(UTF_8);
        }
        return new Message(
                idPrefix + record.offset(),
                new WebhookRecordId(partition, record.offset()),
                key,
                type,
                traceHeaders(record),
                body);
    }

    /** As a read with the format {@code auto} decides. */
    private static String typeOf(byte[] value, BatchReader record) {
        DataType declared = DataType.ofHeader(LastHeader.of(record, DataType.HEADER_BYTES));
        if (DataType.allowsJson(value, 0, value.length, declared)
                && JsonScanner.isJson(value, 0, value.length)) {
            return Message.JSON;
        }
        return Utf8.isValid(value, 0, value.length)
                ? "text/plain; charset=UTF-8"
                : "application/octet-stream";
    }

    private static List<RecordHeader> traceHeaders(BatchReader record) {
        String parent = text(LastHeader.of(record, TRACE_PARENT));
        return !parent.isEmpty()
                        && TraceContext.of(parent, text(LastHeader.of(record, TRACE_STATE)))
                                instanceof TraceContext trace
                ? trace.headers()
                : List.of();
    }

    private static String text(@Nullable ByteBuffer bytes) {
        return bytes == null ? "" : ISO_8859_1.decode(bytes.duplicate()).toString();
    }
}
