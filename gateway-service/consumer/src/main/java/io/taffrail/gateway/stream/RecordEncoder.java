package io.taffrail.gateway.stream;

import io.taffrail.gateway.cloudevents.EventJson;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.schema.DataDecoder;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.HeaderVisitor;
import io.taffrail.protocol.records.LastHeader;
import io.taffrail.schema.format.DataType;
import io.taffrail.schema.format.RecordCodec.Unions;
import io.taffrail.schema.format.SchemaViolation;
import io.taffrail.text.JsonScanner;
import io.taffrail.text.Utf8;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes records as JSON. A record that does not have the requested format is delivered as base64
 * with a {@code decode_error}, so that one bad record does not block the records after it.
 */
public final class RecordEncoder {

    private static final byte[] TYPE = ascii("\"type\":\"record\",");
    private static final byte[] TOPIC = ascii("\"topic\":");
    private static final byte[] PARTITION = ascii(",\"partition\":");
    private static final byte[] OFFSET = ascii(",\"offset\":");
    private static final byte[] TIMESTAMP = ascii(",\"timestamp\":");
    private static final byte[] KEY = ascii(",\"key\":");
    private static final byte[] VALUE = ascii(",\"value\":");
    private static final byte[] HEADERS = ascii(",\"headers\":{");
    private static final byte[] EVENT = ascii("event: record\ndata: ");
    private static final byte[] CLOUD_EVENT = ascii(",\"event\":");
    private static final byte[] BASE64 = ascii("{\"base64\":\"");
    private static final byte[] NULL = ascii("null");

    /** Additional header names of one record are written as they occur, even if they repeat. */
    private static final int GROUPED_NAMES_MAX = 10_000;

    private static final byte[] NO_BYTES = {};

    /** A control character takes six bytes in JSON. Above this size text may only double. */
    private static final int ESCAPED_BYTES_MAX = 16 * 1024 * 1024;

    private final Encoding encoding;
    private final JsonBytes out;
    private final IsoTime time = new IsoTime();
    private final byte[] prefix;
    private final EventJson events;
    private final SchemaFieldWriter key;
    private final SchemaFieldWriter value;
    private @Nullable String decodeError;

    /** The type in the current record's header, if the value's format applies it. */
    private @Nullable DataType valueType;

    /**
     * @param schemas the schemas that the records may use
     */
    public RecordEncoder(
            Encoding encoding, TopicPartition of, KnownSchemas schemas, JsonBytes out) {
        this.encoding = encoding;
        this.out = out;
        var fixed = new JsonBytes(64);
        fixed.raw((byte) '{');
        if (encoding.framing() == Framing.FRAME) {
            fixed.raw(TYPE);
        }
        fixed.raw(TOPIC).string(of.topic()).raw(PARTITION).number(of.partition()).raw(OFFSET);
        this.prefix = fixed.toByteArray();
        this.key = new SchemaFieldWriter("key", DataDecoder.ofKeys(schemas, of.topic()));
        this.value = new SchemaFieldWriter("value", DataDecoder.ofValues(schemas, of.topic()));
        this.events = new EventJson(of.topic(), of.partition(), key.decoder(), value.decoder());
    }

    /** Writes the reader's current record, with its framing. */
    public void encode(BatchReader record) throws CorruptBatchException {
        switch (encoding.framing()) {
            case ELEMENT -> {
                object(record);
                out.raw((byte) ',');
            }
            case LINE -> {
                object(record);
                out.raw((byte) '\n');
            }
            case EVENT -> {
                out.raw(EVENT);
                object(record);
                out.raw((byte) '\n').raw((byte) '\n');
            }
            case BATCHES ->
                    throw new IllegalStateException("batches are sent as stored, not encoded");
            case FRAME -> {
                int at = out.reserve(TextFrame.HEADER_BYTES_MAX);
                object(record);
                TextFrame.close(out, at);
            }
        }
    }

    private void object(BatchReader record) throws CorruptBatchException {
        switch (encoding.shape()) {
            case RECORD -> record(record);
            case EVENT -> events.write(record, out);
            case PLACED_EVENT -> {
                out.raw(prefix).number(record.offset()).raw(CLOUD_EVENT);
                events.write(record, out);
                out.raw((byte) '}');
            }
        }
    }

    private void record(BatchReader record) throws CorruptBatchException {
        out.raw(prefix).number(record.offset()).raw(TIMESTAMP);
        time.write(out, record.timestamp());
        content(record);
    }

    /** Continues an open object with the record's key, value and headers, and closes it. */
    public void content(BatchReader record) throws CorruptBatchException {
        decodeError = null;
        valueType =
                encoding.value() == DataFormat.AUTO
                        ? DataType.ofHeader(LastHeader.of(record, DataType.HEADER_BYTES))
                        : null;
        out.raw(KEY);
        data(record, record.key(), encoding.key(), key);
        out.raw(VALUE);
        data(record, record.value(), encoding.value(), value);
        out.raw(HEADERS);
        boolean hasRepeatedName = false;
        if (record.headerCount() == 1) {
            forEachHeader(record, this::header);
        } else if (record.headerCount() > 1) {
            hasRepeatedName = severalHeaders(record);
        }
        out.raw((byte) '}');
        if (hasRepeatedName) {
            headerList(record);
        }
        key.append(out);
        value.append(out);
        if (decodeError != null) {
            out.ascii(",\"decode_error\":").string(decodeError);
        }
        out.raw((byte) '}');
    }

    private void data(
            BatchReader record,
            @Nullable ByteBuffer data,
            DataFormat format,
            SchemaFieldWriter of) {
        if (data == null) {
            out.raw(NULL);
            return;
        }
        byte[] bytes = arrayOf(data);
        int from = data.hasArray() ? data.arrayOffset() + data.position() : 0;
        int to = from + data.remaining();
        if (format.isDecoded() && of.decoder().find(data, record, format.needsSchema())) {
            decoded(ByteBuffer.wrap(bytes, from, to - from), format, of);
            return;
        }
        boolean isJson =
                allowsJson(bytes, from, to, format, of == key)
                        && JsonScanner.isJson(bytes, from, to);
        boolean mayBeText =
                format == DataFormat.AUTO
                        || format == DataFormat.ANY_JSON
                        || format == DataFormat.STRING;
        if (isJson) {
            out.jsonOnOneLine(bytes, from, to);
            if (format == DataFormat.AUTO && resemblesTextOrBytes(bytes, from, to)) {
                of.declareJson();
            }
        } else if (mayBeText && isText(bytes, from, to)) {
            out.string(bytes, from, to);
        } else if (format.isNumber() && to - from == format.numberBytes()) {
            ByteBuffer number = ByteBuffer.wrap(bytes);
            out.number(format == DataFormat.INT ? number.getInt(from) : number.getLong(from));
        } else if (format == DataFormat.PLAIN_BASE64) {
            out.raw((byte) '"').base64(bytes, from, to).raw((byte) '"');
        } else {
            base64(bytes, from, to);
            if (format == DataFormat.JSON) {
                decodeError = of.name() + " is not JSON";
            } else if (format == DataFormat.STRING) {
                decodeError =
                        of.name()
                                + (Utf8.isValid(bytes, from, to)
                                        ? " exceeds "
                                                + ESCAPED_BYTES_MAX
                                                + " bytes as a JSON string"
                                        : " is not UTF-8");
            } else if (format.isNumber()) {
                decodeError = of.name() + " does not have " + format.numberBytes() + " bytes";
            } else if (format.needsSchema()) {
                decodeError = of.name() + " has no known schema";
            }
        }
    }

    private boolean allowsJson(byte[] bytes, int from, int to, DataFormat format, boolean isKey) {
        if (format != DataFormat.AUTO) {
            return format == DataFormat.JSON || format == DataFormat.ANY_JSON;
        }
        return isKey
                ? DataType.allowsJsonKey(bytes, from, to)
                : DataType.allowsJson(bytes, from, to, valueType);
    }

    /** Whether a record object would store this valid JSON as something other than its text. */
    private static boolean resemblesTextOrBytes(byte[] json, int from, int to) {
        int start = JsonScanner.skipSpace(json, from, to);
        if (json[start] != '{') {
            return json[start] == '"';
        }
        // Most objects are ruled out by the first letter of their first field.
        int name = JsonScanner.skipSpace(json, start + 1, to);
        return json[name] == '"'
                && (json[name + 1] == 'b' || json[name + 1] == '\\')
                && new JsonObject(json, start, to).onlyString("base64") != null;
    }

    private static boolean isText(byte[] bytes, int from, int to) {
        long escapedMax = Math.max(ESCAPED_BYTES_MAX, 2L * (to - from) + 2);
        return Utf8.isValid(bytes, from, to)
                && (6L * (to - from) < escapedMax
                        || JsonBytes.stringBytes(bytes, from, to) <= escapedMax);
    }

    private void base64(byte[] bytes, int from, int to) {
        out.raw(BASE64).base64(bytes, from, to).raw((byte) '"').raw((byte) '}');
    }

    private void decoded(ByteBuffer data, DataFormat format, SchemaFieldWriter of) {
        // Confluent's proxy names the type of each value in a union.
        Unions unions = format == DataFormat.AVRO ? Unions.TAGGED : Unions.PLAIN;
        try {
            byte[] json = of.decoder().decode(data, unions);
            if (format == DataFormat.BASE64_AND_JSON) {
                base64(data.array(), data.position(), data.limit());
                of.readBeside(json);
            } else {
                out.raw(json);
                of.readAs(json);
            }
        } catch (SchemaViolation e) {
            base64(data.array(), data.position(), data.limit());
            decodeError =
                    of.name()
                            + " does not match schema "
                            + of.decoder().schemaId()
                            + ": "
                            + e.getMessage();
        }
    }

    /** Omits the type's header if the value's JSON already shows the type. */
    private void forEachHeader(BatchReader record, HeaderVisitor visitor)
            throws CorruptBatchException {
        if (valueType == null) {
            record.forEachHeader(visitor);
            return;
        }
        record.forEachHeader((name, bytes) -> {
            if (!name.equals(DataType.HEADER_BYTES)) {
                visitor.visit(name, bytes);
            }
        });
    }

    private void header(ByteBuffer name, @Nullable ByteBuffer value) {
        out.string(text(name)).raw((byte) ':');
        headerValue(value, out);
    }

    private void headerValue(@Nullable ByteBuffer value, JsonBytes out) {
        // A header value is written as text wherever possible: "1" is the text that its sender
        // wrote.
        if (value == null) {
            out.raw(NULL);
            return;
        }
        byte[] bytes = copyOf(value);
        if (isText(bytes, 0, bytes.length)) {
            out.string(bytes, 0, bytes.length);
        } else {
            out.raw(BASE64).base64(bytes, 0, bytes.length).raw((byte) '"').raw((byte) '}');
        }
    }

    /** Grouping by name loses the order of headers, so it is written too. */
    private void headerList(BatchReader record) throws CorruptBatchException {
        out.ascii(",\"header_list\":[");
        int first = out.size();
        forEachHeader(
                record,
                (name, value) -> {
                    out.ascii(out.size() == first ? "[" : ",[").string(text(name)).raw((byte) ',');
                    headerValue(value, out);
                    out.raw((byte) ']');
                });
        out.raw((byte) ']');
    }

    /**
     * Headers may repeat a name and JSON fields must not, so such values are written as an array.
     *
     * @return whether a name is repeated
     */
    private boolean severalHeaders(BatchReader record) throws CorruptBatchException {
        Map<String, HeaderValues> byName = new LinkedHashMap<>();
        forEachHeader(
                record,
                (name, value) -> {
                    String key = text(name);
                    if (byName.size() >= GROUPED_NAMES_MAX && !byName.containsKey(key)) {
                        header(name, value);
                        out.raw((byte) ',');
                        return;
                    }
                    HeaderValues values = byName.computeIfAbsent(key, _ -> new HeaderValues());
                    if (values.count++ > 0) {
                        values.json.raw((byte) ',');
                    }
                    headerValue(value, values.json);
                });
        String separator = "";
        for (var entry : byName.entrySet()) {
            HeaderValues values = entry.getValue();
            out.ascii(separator).string(entry.getKey()).ascii(values.count > 1 ? ":[" : ":");
            out.raw(values.json.array(), 0, values.json.size()).ascii(values.count > 1 ? "]" : "");
            separator = ",";
        }
        return byName.values().stream().anyMatch(values -> values.count > 1);
    }

    /** Kept as JSON, since an object for each header would take far more than the record. */
    private static final class HeaderValues {
        final JsonBytes json = new JsonBytes(48);
        int count;
    }

    private static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    private static byte[] arrayOf(ByteBuffer buffer) {
        return buffer.hasArray() ? buffer.array() : copyOf(buffer);
    }

    private static byte[] copyOf(ByteBuffer buffer) {
        if (!buffer.hasRemaining()) {
            return NO_BYTES;
        }
        byte[] copy = new byte[buffer.remaining()];
        buffer.get(buffer.position(), copy);
        return copy;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
