package io.taffrail.gateway.produce;

import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.json.JsonArray;
import io.taffrail.gateway.json.JsonFault;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.json.LenientBase64;
import io.taffrail.gateway.json.Timestamps;
import io.taffrail.gateway.schema.DataOrigin;
import io.taffrail.protocol.records.PackedHeaders;
import io.taffrail.protocol.records.RecordHeader;
import io.taffrail.schema.RecordId;
import io.taffrail.schema.format.GivenData.Notation;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses a record written as {@code {"key","value","headers","partition","timestamp"}}. A string is
 * stored as its text, {@code {"base64":".."}} as its bytes, null as no value, and anything else as
 * the exact JSON text, unless {@code key_format} or {@code value_format} specifies otherwise.
 *
 * <p>Unknown fields are ignored if there is a value. Without one, an unknown field may be a
 * misspelt value, which would turn the record into a tombstone. It is therefore rejected, and a
 * tombstone needs {@code "value":null}.
 */
public final class RecordEnvelope {

    private RecordEnvelope() {}

    /** An envelope that cannot be parsed. The message names the field and its expected format. */
    public static final class Malformed extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient @Nullable JsonFault fault;

        public Malformed(String message) {
            super(message, null, false, false);
            this.fault = null;
        }

        Malformed(JsonFault fault) {
            super("invalid JSON at " + fault, null, false, false);
            this.fault = fault;
        }

        /** The message for a record that follows the given number of lines in a larger text. */
        public String inText(int linesBefore) {
            return fault == null
                    ? "line " + (linesBefore + 1) + ": " + getMessage()
                    : "invalid JSON at " + fault.behind(linesBefore, 0);
        }
    }

    /**
     * @param nowMs the default timestamp
     */
    public static NewRecord parse(byte[] bytes, int from, int to, long nowMs) throws Malformed {
        return parse(bytes, from, to, nowMs, "");
    }

    /**
     * @param other an additional field that the caller handles
     */
    public static NewRecord parse(byte[] bytes, int from, int to, long nowMs, String other)
            throws Malformed {
        if (!JsonObject.isObject(bytes, from, to)) {
            JsonFault fault = JsonFault.of(bytes, from, to);
            if (fault != null) {
                throw new Malformed(fault);
            }
            throw new Malformed(
                    "the record is not a JSON object: use {\"key\":..,\"value\":..}, or send bare values with"
                            + " mode=value");
        }
        DataFormat keyFormat = DataFormat.AUTO;
        DataFormat valueFormat = DataFormat.AUTO;
        var formats = new JsonObject(bytes, from, to);
        while (formats.next()) {
            switch (formats.name()) {
                case "key_format" -> keyFormat = format(formats);
                case "value_format" -> valueFormat = format(formats);
                default -> {}
            }
        }
        return read(new JsonObject(bytes, from, to), keyFormat, valueFormat, nowMs, other);
    }

    /** Reads the fields of an object whose formats are known. */
    public static NewRecord read(
            JsonObject members, DataFormat keyFormat, DataFormat valueFormat, long nowMs)
            throws Malformed {
        return read(members, keyFormat, valueFormat, nowMs, "");
    }

    private static NewRecord read(
            JsonObject members,
            DataFormat keyFormat,
            DataFormat valueFormat,
            long nowMs,
            String other)
            throws Malformed {
        byte[] key = null;
        byte[] value = null;
        List<RecordHeader> headers = List.of();
        List<RecordHeader> headerList = null;
        int partition = NewRecord.ANY_PARTITION;
        long timestampMs = nowMs;
        boolean hasKey = false;
        boolean hasValue = false;
        Notation keyNotation = Notation.UNSTATED;
        Notation valueNotation = Notation.UNSTATED;
        int keySchemaId = RecordId.NONE;
        int valueSchemaId = RecordId.NONE;
        String stranger = null;
        while (members.next()) {
            switch (members.name()) {
                case "key" -> {
                    key = bytes(members, keyFormat);
                    keyNotation = notation(members, keyFormat);
                    hasKey = true;
                }
                case "value" -> {
                    value = bytes(members, valueFormat);
                    valueNotation = notation(members, valueFormat);
                    hasValue = true;
                }
                case "headers" -> headers = headers(members);
                case "header_list" -> headerList = members.isNull() ? null : headerList(members);
                case "partition" -> partition = partition(members);
                case "timestamp" -> timestampMs = members.isNull() ? nowMs : timestamp(members);
                case "key_format", "value_format" -> {}
                default -> {
                    keySchemaId = schemaId(members, "key_schema_id", keySchemaId);
                    valueSchemaId = schemaId(members, "value_schema_id", valueSchemaId);
                    boolean isOther = members.name().equals(other);
                    stranger = stranger == null && !isOther ? members.name() : stranger;
                }
            }
        }
        if (!hasValue) {
            requireMeant(hasKey, stranger);
        }
        return new NewRecord(
                key,
                value,
                headerList == null ? headers : headerList,
                partition,
                timestampMs,
                new DataOrigin(keyNotation, keySchemaId),
                new DataOrigin(valueNotation, valueSchemaId));
    }

    private static int schemaId(JsonObject member, String name, int otherwise) {
        Long id = member.name().equals(name) ? member.integer() : null;
        return id != null && id >= 0 && id <= Integer.MAX_VALUE ? id.intValue() : otherwise;
    }

    private static Notation notation(JsonObject member, DataFormat format) {
        if (format != DataFormat.AUTO) {
            return format == DataFormat.JSON ? Notation.JSON : Notation.UNSTATED;
        }
        if (member.isString()) {
            return Notation.STRING;
        }
        boolean isBytes = member.isObject() && onlyBase64Member(member.object()) != null;
        return isBytes ? Notation.UNSTATED : Notation.JSON;
    }

    /** Rejects a record without a value, unless it is clearly a tombstone. */
    private static void requireMeant(boolean hasKey, @Nullable String stranger) throws Malformed {
        if (stranger != null) {
            throw new Malformed(
                    "\""
                            + stranger
                            + "\" is not a record field, and \"value\" is missing: use {\"key\":..,\"value\":..}, with"
                            + " \"value\":null for a tombstone");
        }
        if (!hasKey) {
            throw new Malformed(
                    "the record has neither \"key\" nor \"value\": use {\"key\":..,\"value\":..}");
        }
    }

    static byte @Nullable [] bytes(JsonObject member, DataFormat format) throws Malformed {
        if (member.isNull()) {
            return null;
        }
        return switch (format) {
            case JSON, AVRO, JSONSCHEMA, PROTOBUF -> member.raw();
            case STRING -> member.text().getBytes(StandardCharsets.UTF_8);
            case BASE64, PLAIN_BASE64, BASE64_AND_JSON -> base64(member.name(), member.text());
            case INT, LONG -> {
                byte[] number = format.serialize(member.text());
                if (number == null) {
                    throw new Malformed(
                            "\"" + member.name() + "\": " + format.notANumber(member.text()));
                }
                yield number;
            }
            case AUTO -> {
                if (member.isString()) {
                    yield member.text().getBytes(StandardCharsets.UTF_8);
                }
                String encoded = member.isObject() ? onlyBase64Member(member.object()) : null;
                yield encoded == null ? member.raw() : base64(member.name(), encoded);
            }
        };
    }

    private static @Nullable String onlyBase64Member(JsonObject object) {
        if (!object.next() || !object.name().equals("base64") || !object.isString()) {
            return null;
        }
        String encoded = object.text();
        return object.next() ? null : encoded;
    }

    private static byte[] base64(String member, String text) throws Malformed {
        byte[] decoded = LenientBase64.decode(text);
        if (decoded == null) {
            throw new Malformed(
                    "\""
                            + member
                            + "\" is not base64: use A-Z a-z 0-9 + / (or - _), = is optional");
        }
        return decoded;
    }

    private static List<RecordHeader> headers(JsonObject member) throws Malformed {
        if (member.isNull()) {
            return List.of();
        }
        if (!member.isObject()) {
            throw new Malformed("\"headers\" is not an object: use {\"name\":\"value\"}");
        }
        List<RecordHeader> headers = new PackedHeaders();
        JsonObject each = member.object();
        while (each.next()) {
            headers.add(new RecordHeader(each.name(), bytes(each, DataFormat.AUTO)));
        }
        return headers;
    }

    /** Pairs of name and value, which can repeat a name. */
    private static List<RecordHeader> headerList(JsonObject member) throws Malformed {
        var malformed =
                new Malformed(
                        "\"header_list\" is not an array of pairs: use [[\"name\",\"value\"]]");
        if (!member.isArray()) {
            throw malformed;
        }
        List<RecordHeader> headers = new PackedHeaders();
        JsonArray pairs = member.array();
        while (pairs.next()) {
            JsonObject element = pairs.element(member.name());
            JsonArray pair = element.array();
            if (!element.isArray() || !pair.next() || !pair.element(member.name()).isString()) {
                throw malformed;
            }
            String name = pair.text();
            if (!pair.next()) {
                throw malformed;
            }
            headers.add(new RecordHeader(name, bytes(pair.element(name), DataFormat.AUTO)));
            if (pair.next()) {
                throw malformed;
            }
        }
        return headers;
    }

    private static int partition(JsonObject member) throws Malformed {
        if (member.isNull()) {
            return NewRecord.ANY_PARTITION;
        }
        Long number = member.integer();
        if (number == null || number < 0 || number > Integer.MAX_VALUE) {
            throw new Malformed(
                    "\"partition\" is "
                            + member.text()
                            + ": use a non-negative integer, or omit it");
        }
        return number.intValue();
    }

    private static long timestamp(JsonObject member) throws Malformed {
        Long timestampMs = Timestamps.parse(member.text());
        // Records that were read without a timestamp have -1.
        if (timestampMs == null || timestampMs < -1) {
            throw new Malformed(
                    "\"timestamp\" is "
                            + member.text()
                            + ": use milliseconds since the epoch, or a time such as 2026-11-20T10:00:00Z");
        }
        return timestampMs;
    }

    private static DataFormat format(JsonObject member) throws Malformed {
        DataFormat format = DataFormat.parse(member.text());
        if (format == null) {
            throw new Malformed(
                    "\"" + member.name() + "\" is " + member.text() + ": use " + DataFormat.NAMES);
        }
        return format;
    }
}
