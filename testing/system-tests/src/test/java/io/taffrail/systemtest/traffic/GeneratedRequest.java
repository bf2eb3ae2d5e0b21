package io.taffrail.systemtest.traffic;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * A request that is generated from its API's schema. Fields are set by name, at any depth. By
 * default, a nullable field is null, a list has one element, a flag is true and a number is 0.
 */
final class GeneratedRequest {

    private final ApiKeys api;
    private final Map<String, Object> values = new HashMap<>();
    private String longList = "";
    private int version = -1;
    private int responseBytesMin;
    private boolean isRejected;

    GeneratedRequest(ApiKeys api) {
        this.api = api;
    }

    /**
     * @param value for a list, its length; an {@link IntFunction} receives the index in the long
     *     list
     */
    GeneratedRequest with(String field, Object value) {
        values.put(field, value);
        return this;
    }

    /** Makes that list as long as the request's number of elements allows. */
    GeneratedRequest listing(String field) {
        longList = field;
        return this;
    }

    GeneratedRequest distinct(String field) {
        return with(field, (IntFunction<Object>) i -> "n" + Integer.toString(scattered(i), 36));
    }

    GeneratedRequest distinctNumbers(String field) {
        return with(field, (IntFunction<Object>) GeneratedRequest::scattered);
    }

    /** A node rejects a long list whose hash codes are close together. */
    private static int scattered(int index) {
        return (index * 0x9e3779b1) & Integer.MAX_VALUE;
    }

    GeneratedRequest numbered(String field, int modulus) {
        return with(field, (IntFunction<Object>) i -> i % modulus);
    }

    /** Uses this version instead of the highest. */
    GeneratedRequest version(int wanted) {
        version = wanted;
        return this;
    }

    /** Shows that the request reaches the state that makes its response large. */
    GeneratedRequest returningAtLeast(int bytes) {
        responseBytesMin = bytes;
        return this;
    }

    /** The node must close the connection, because the request has too many equal keys. */
    GeneratedRequest rejected() {
        isRejected = true;
        return this;
    }

    boolean isRejected() {
        return isRejected;
    }

    ApiKeys api() {
        return api;
    }

    int responseBytesMin() {
        return responseBytesMin;
    }

    /**
     * @param defaults values for the fields that this request does not set
     * @param elements the total number of elements in all its lists
     */
    byte[] frame(short highestVersion, Map<String, Object> defaults, int elements) {
        short used = version < 0 ? highestVersion : (short) version;
        Schema schema = api.messageType.requestSchemas()[used];
        int once = new Writer(defaults, 1).write(schema).elements;
        int each = new Writer(defaults, 2).write(schema).elements - once;
        byte[] body =
                new Writer(defaults, each == 0 ? 0 : (elements - once) / each)
                        .write(schema)
                        .out
                        .toByteArray();
        var header = new RequestHeader(api, used, "largest", 1);
        ByteBuffer head =
                MessageUtil.toByteBufferAccessor(header.data(), header.headerVersion()).buffer();
        int length = head.remaining() + body.length;
        return ByteBuffer.allocate(Integer.BYTES + length)
                .putInt(length)
                .put(head)
                .put(body)
                .array();
    }

    @Override
    public String toString() {
        return "%s %s %s".formatted(api.name, longList, values.keySet());
    }

    private final class Writer {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final Map<String, Object> all;
        final int longLength;
        int elements;
        int index;

        Writer(Map<String, Object> defaults, int longLength) {
            this.all = new HashMap<>(defaults);
            this.all.putAll(values);
            this.longLength = longLength;
        }

        Writer write(Schema schema) {
            for (BoundField field : schema.fields()) {
                write(field.def.name, field.def.type);
            }
            return this;
        }

        private void write(String name, Type type) {
            Object value =
                    all.get(name) instanceof IntFunction<?> of ? of.apply(index) : all.get(name);
            if (type instanceof TaggedFields) {
                out.write(0);
            } else if (type.isArray()) {
                writeList(name, type, value);
            } else if (type instanceof Schema schema && !type.isNullable()) {
                write(schema);
            } else if (type instanceof Schema schema && value != null) {
                // A nullable structure that is present.
                out.write(1);
                write(schema);
            } else {
                writeValue(type, value == null && type.isNullable() ? null : typed(type, value));
            }
        }

        /** The elements of a list of plain values are set as {@code name[]}. */
        private void writeList(String name, Type type, Object value) {
            int unset = type.isNullable() ? -1 : 1;
            boolean isLong = name.equals(longList);
            int length = isLong ? longLength : value == null ? unset : (Integer) value;
            if (type instanceof CompactArrayOf) {
                ByteBuffer bytes = ByteBuffer.allocate(5);
                ByteUtils.writeUnsignedVarint(length + 1, bytes);
                out.write(bytes.array(), 0, bytes.position());
            } else {
                writeValue(Type.INT32, length);
            }
            for (int i = 0; i < length; i++) {
                elements++;
                index = isLong ? i : index;
                write(name + "[]", type.arrayElementType().orElseThrow());
            }
        }

        private void writeValue(Type type, Object value) {
            ByteBuffer bytes = ByteBuffer.allocate(type.sizeOf(value));
            type.write(bytes, value);
            out.write(bytes.array(), 0, bytes.position());
        }
    }

    private static Object typed(Type type, Object value) {
        Number number = value instanceof Number set ? set : 0;
        return switch (type.toString().replace("COMPACT_", "").replace("NULLABLE_", "")) {
            case "INT8" -> number.byteValue();
            case "INT16" -> number.shortValue();
            case "INT32", "UINT16" -> number.intValue();
            case "INT64" -> number.longValue();
            case "FLOAT64" -> number.doubleValue();
            case "BOOLEAN" -> Objects.requireNonNullElse(value, true);
            case "STRING" -> Objects.requireNonNullElse(value, "");
            case "UUID" -> Objects.requireNonNullElse(value, Uuid.ZERO_UUID);
            case "BYTES" -> ByteBuffer.allocate(number.intValue());
            default -> value;
        };
    }
}
