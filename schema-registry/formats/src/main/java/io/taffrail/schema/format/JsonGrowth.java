package io.taffrail.schema.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/**
 * An approximate upper bound on the JSON size of a schema's records. Names and default values are
 * not stored, so one byte can expand to a long text.
 *
 * @param fixedBytes the text that needs no stored byte
 * @param perByte 0 if the type stores nothing
 */
record JsonGrowth(long fixedBytes, long perByte) {

    /** A number or an escaped character, with its separator. */
    private static final int VALUE_BYTES = 8;

    /** Quotes, a colon and braces or a comma. */
    private static final int PUNCTUATION_BYTES = 5;

    JsonGrowth {
        fixedBytes = Math.min(fixedBytes, CodecLimits.RESULT_BYTES_MAX);
        perByte = Math.min(perByte, CodecLimits.RESULT_BYTES_MAX);
    }

    long bytesFor(int recordBytes) {
        return Math.min(CodecLimits.RESULT_BYTES_MAX, fixedBytes + perByte * recordBytes);
    }

    static JsonGrowth of(Schema schema) {
        return of(schema, new HashMap<>());
    }

    private static JsonGrowth of(Schema schema, Map<String, JsonGrowth> records) {
        int scale =
                schema.getLogicalType() instanceof LogicalTypes.Decimal decimal
                        ? decimal.getScale()
                        : 0;
        return switch (schema.getType()) {
            case RECORD -> ofRecord(schema, records);
            case ARRAY -> {
                JsonGrowth item = of(schema.getElementType(), records);
                // Items that store nothing need only their count.
                yield new JsonGrowth(
                        0,
                        item.perByte == 0 ? CodecLimits.RESULT_BYTES_MAX : item.bytesWithName(""));
            }
            case MAP ->
                    new JsonGrowth(
                            0, VALUE_BYTES + of(schema.getValueType(), records).bytesWithName(""));
            case UNION ->
                    new JsonGrowth(
                            0,
                            schema.getTypes().stream()
                                    .mapToLong(type ->
                                            of(type, records).bytesWithName(type.getFullName()))
                                    .max()
                                    .orElse(VALUE_BYTES));
            case ENUM -> new JsonGrowth(0, VALUE_BYTES + longest(schema.getEnumSymbols()));
            case NULL -> new JsonGrowth(VALUE_BYTES, 0);
            case FIXED ->
                    new JsonGrowth(
                            VALUE_BYTES + (long) scale,
                            schema.getFixedSize() == 0 ? 0 : VALUE_BYTES);
            default -> new JsonGrowth(0, VALUE_BYTES + (long) scale);
        };
    }

    private static JsonGrowth ofRecord(Schema schema, Map<String, JsonGrowth> records) {
        // A recursive record adds only its fixed text, which is counted below.
        JsonGrowth known = records.putIfAbsent(schema.getFullName(), new JsonGrowth(0, 1));
        if (known != null) {
            return known;
        }
        long fixed = PUNCTUATION_BYTES;
        long perByte = 0;
        for (Schema.Field field : schema.getFields()) {
            JsonGrowth type = of(field.schema(), records);
            if (type.perByte == 0) {
                fixed += type.bytesWithName(field.name());
            } else {
                perByte = Math.max(perByte, type.bytesWithName(field.name()));
            }
        }
        var growth = new JsonGrowth(fixed, perByte == 0 ? 0 : perByte + fixed);
        records.put(schema.getFullName(), growth);
        return growth;
    }

    /** The JSON size for the first byte of a value, including its name. */
    private long bytesWithName(String name) {
        return name.length() + PUNCTUATION_BYTES + fixedBytes + perByte;
    }

    /**
     * An empty nested message takes two bytes, and is printed with all its fields.
     *
     * @param roots the types that a record or an {@code Any} can have
     */
    static JsonGrowth of(List<Descriptor> roots) {
        long fixed = 0;
        long perByte = VALUE_BYTES;
        boolean hasAny = false;
        Set<Descriptor> seen = new HashSet<>(roots);
        Deque<Descriptor> left = new ArrayDeque<>(roots);
        while (!left.isEmpty()) {
            Descriptor type = left.remove();
            hasAny |= ProtoReader.special(type).equals("Any");
            fixed = Math.max(fixed, emptyBytes(type));
            type.getNestedTypes().stream().filter(seen::add).forEach(left::add);
            for (FieldDescriptor field : type.getFields()) {
                long nested = 0;
                if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                    nested = emptyBytes(field.getMessageType());
                    if (seen.add(field.getMessageType())) {
                        left.add(field.getMessageType());
                    }
                }
                perByte = Math.max(perByte, fieldBytes(field) + nested / 2);
            }
        }
        return new JsonGrowth(fixed, hasAny ? Math.max(perByte, fixed / 2) : perByte);
    }

    private static long emptyBytes(Descriptor type) {
        return type.getFullName().length()
                + 2L * VALUE_BYTES
                + type.getFields().stream()
                        .filter(field -> !field.hasPresence())
                        .mapToLong(JsonGrowth::fieldBytes)
                        .sum();
    }

    private static long fieldBytes(FieldDescriptor field) {
        List<String> symbols =
                field.getJavaType() == FieldDescriptor.JavaType.ENUM
                        ? field.getEnumType().getValues().stream()
                                .map(value -> value.getName())
                                .toList()
                        : List.of();
        return field.getJsonName().length() + VALUE_BYTES + longest(symbols);
    }

    private static long longest(List<String> names) {
        return names.stream().mapToLong(String::length).max().orElse(0);
    }
}
