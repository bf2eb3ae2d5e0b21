package io.taffrail.gateway.cloudevents;

import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.schema.DataDecoder;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.LastHeader;
import io.taffrail.schema.format.DataType;
import io.taffrail.text.Utf8;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records of one partition as events in the JSON format. A record that was stored as an
 * event is returned as that event. Any other record is wrapped in one: its position in the log
 * gives a unique source and id, its key is the subject, and its timestamp is the time.
 */
public final class EventJson {

    /** The type of an event that wraps an ordinary record. */
    public static final String RECORD_TYPE = "io.taffrail.record";

    private final String topic;
    private final int partition;
    private final DataDecoder keys;
    private final DataDecoder values;
    private final IsoTime time = new IsoTime();

    /**
     * @param keys decodes keys that have a schema
     * @param values decodes values that have a schema
     */
    public EventJson(String topic, int partition, DataDecoder keys, DataDecoder values) {
        this.keys = keys;
        this.values = values;
        this.topic = topic;
        this.partition = partition;
    }

    /** Appends the event for the reader's current record, on one line. */
    public void write(BatchReader record, JsonBytes out) throws CorruptBatchException {
        StoredHeaders headers = StoredHeaders.of(record);
        ByteBuffer stored = record.value();
        ByteBuffer shown = values.json(stored, record);
        byte @Nullable [] value = bytes(shown);
        if (value != null && headers.isStructured() && StructuredEvent.isEvent(value)) {
            out.jsonOnOneLine(value, 0, value.length);
            return;
        }
        out.raw((byte) '{');
        if (headers.isBinary()) {
            attributes(headers, out);
        } else {
            wrapperAttributes(record, out);
        }
        String contentType = headers.contentType();
        boolean isDecoded = shown != stored;
        if (isDecoded
                && (contentType == null ? !headers.isBinary() : !EventData.isJson(contentType))) {
            // The producer's content type describes the stored bytes, not the decoded JSON.
            contentType = "application/json";
        }
        DataType type = DataType.ofHeader(LastHeader.of(record, DataType.HEADER_BYTES));
        EventData.append(out, contentType, value, !headers.isBinary(), type);
        out.raw((byte) '}');
    }

    private static void attributes(StoredHeaders headers, JsonBytes out) {
        boolean isFirst = true;
        for (Map.Entry<String, String> attribute : headers.attributes().entrySet()) {
            if (!isFirst) {
                out.raw((byte) ',');
            }
            isFirst = false;
            out.string(attribute.getKey()).raw((byte) ':').string(attribute.getValue());
        }
    }

    private void wrapperAttributes(BatchReader record, JsonBytes out) {
        out.ascii("\"specversion\":\"1.0\",\"id\":");
        out.string(topic + ":" + partition + ":" + record.offset());
        out.ascii(",\"source\":").string("/topics/" + topic);
        out.ascii(",\"type\":").string(RECORD_TYPE);
        if (record.timestamp() >= 0) {
            out.ascii(",\"time\":");
            time.write(out, record.timestamp());
        }
        byte @Nullable [] key = bytes(keys.text(record.key(), record));
        if (key != null && isSubject(key)) {
            out.ascii(",\"subject\":").string(key, 0, key.length);
        }
    }

    /** A subject is text, and not empty. */
    private static boolean isSubject(byte[] key) {
        return key.length > 0
                && Utf8.isValid(key, 0, key.length)
                && new String(key, StandardCharsets.UTF_8)
                        .chars()
                        .noneMatch(Character::isISOControl);
    }

    private static byte @Nullable [] bytes(@Nullable ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        byte[] copy = new byte[buffer.remaining()];
        buffer.get(buffer.position(), copy);
        return copy;
    }
}
