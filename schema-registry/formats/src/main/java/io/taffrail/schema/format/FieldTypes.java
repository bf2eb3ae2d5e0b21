package io.taffrail.schema.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.taffrail.schema.format.FieldType.Kind;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.Schema;

/** Derives a {@link FieldType} from an Avro or Protobuf schema. */
final class FieldTypes {
    private FieldTypes() {}

    static FieldType ofAvro(Schema schema, boolean isRequired) {
        List<Schema> branches = schema.isUnion() ? schema.getTypes() : List.of(schema);
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        branches.stream().filter(each -> !each.isNullable()).forEach(each -> kinds.add(kind(each)));
        boolean isMap = branches.stream().anyMatch(each -> each.getType() == Schema.Type.MAP);
        return new FieldType(kinds, schema.isNullable(), isRequired, isMap, () -> fields(branches));
    }

    private static Map<String, FieldType> fields(List<Schema> branches) {
        Map<String, FieldType> fields = new LinkedHashMap<>();
        branches.stream()
                .filter(branch -> branch.getType() == Schema.Type.RECORD)
                .flatMap(record -> record.getFields().stream())
                .forEach(field ->
                        fields.putIfAbsent(
                                field.name(), ofAvro(field.schema(), !field.hasDefaultValue())));
        return fields;
    }

    private static Kind kind(Schema schema) {
        String logical = schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
        return switch (logical) {
            case "decimal" -> Kind.NUMBER;
            case "date" -> Kind.DATE;
            case "time-millis", "time-micros" -> Kind.TIME;
            case "timestamp-millis", "timestamp-micros", "timestamp-nanos" -> Kind.TIMESTAMP;
            case "local-timestamp-millis", "local-timestamp-micros", "local-timestamp-nanos" ->
                    Kind.LOCAL_TIMESTAMP;
            default ->
                    switch (schema.getType()) {
                        case BOOLEAN -> Kind.BOOLEAN;
                        case INT, LONG -> Kind.INTEGER;
                        case FLOAT, DOUBLE -> Kind.NUMBER;
                        case RECORD, MAP -> Kind.OBJECT;
                        case ARRAY -> Kind.ARRAY;
                        default -> Kind.TEXT;
                    };
        };
    }

    /** Records are encoded as the first message of the file. */
    static FieldType ofProtobuf(FileDescriptor file) {
        List<Descriptor> messages = file.getMessageTypes();
        return messages.isEmpty() ? FieldType.UNKNOWN : ofMessage(messages.getFirst());
    }

    private static FieldType ofMessage(Descriptor message) {
        return new FieldType(
                Set.of(Kind.OBJECT),
                false,
                false,
                false,
                () -> {
                    Map<String, FieldType> fields = new LinkedHashMap<>();
                    message.getFields()
                            .forEach(field -> fields.put(field.getName(), ofField(field)));
                    return fields;
                });
    }

    private static FieldType ofField(FieldDescriptor field) {
        if (field.isRepeated()) {
            return optional(field.isMapField() ? Kind.OBJECT : Kind.ARRAY);
        }
        return switch (field.getJavaType()) {
            case BOOLEAN -> optional(Kind.BOOLEAN);
            case INT, LONG -> optional(Kind.INTEGER);
            case FLOAT, DOUBLE -> optional(Kind.NUMBER);
            case STRING, BYTE_STRING, ENUM -> optional(Kind.TEXT);
            case MESSAGE -> ofNested(field.getMessageType());
        };
    }

    /** Protobuf's well-known types have JSON forms of their own. */
    private static FieldType ofNested(Descriptor message) {
        if (message.getFile().getName().equals("google/protobuf/wrappers.proto")) {
            return ofField(message.getFields().getFirst());
        }
        return switch (message.getFullName()) {
            case "google.protobuf.Timestamp" -> optional(Kind.TIMESTAMP);
            case "google.protobuf.Duration", "google.protobuf.FieldMask", "google.protobuf.Value" ->
                    optional(Kind.TEXT);
            case "google.protobuf.ListValue" -> optional(Kind.ARRAY);
            default -> ofMessage(message);
        };
    }

    private static FieldType optional(Kind kind) {
        return new FieldType(Set.of(kind), false, false, false, Map::of);
    }
}
