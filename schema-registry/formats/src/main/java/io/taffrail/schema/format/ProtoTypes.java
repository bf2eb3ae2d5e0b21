package io.taffrail.schema.format;

import static io.taffrail.schema.format.TypeDescription.type;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The {@link TypeDescription} of a Protobuf schema, following Protobuf's JSON mapping. */
record ProtoTypes(TypeDescription description) {

    private static final String WELL_KNOWN = "google.protobuf";

    /** A record can be any message of the file. The most likely ones come first. */
    ObjectNode of(FileDescriptor file) {
        ObjectNode messages = type("messages");
        ObjectNode branches = messages.putObject("branches");
        List<Descriptor> all = new ArrayList<>(file.getMessageTypes());
        for (int i = 0; i < all.size(); i++) {
            Descriptor message = all.get(i);
            if (!message.getOptions().getMapEntry()) {
                branches.set(message.getFullName(), message(message));
                all.addAll(message.getNestedTypes());
            }
        }
        return messages;
    }

    ObjectNode message(Descriptor message) {
        String wellKnown =
                message.getFile().getPackage().equals(WELL_KNOWN) ? message.getName() : "";
        return switch (wellKnown) {
            case "Timestamp" -> type("timestamp");
            case "Duration" -> type("duration");
            case "FieldMask" -> type("text");
            case "Any", "Struct", "Value", "ListValue" -> type("any");
            case "BoolValue",
                    "BytesValue",
                    "StringValue",
                    "DoubleValue",
                    "FloatValue",
                    "Int32Value",
                    "Int64Value",
                    "UInt32Value",
                    "UInt64Value" ->
                    single(message.getFields().getFirst());
            default -> description.nested(message, () -> record(message));
        };
    }

    private ObjectNode record(Descriptor message) {
        ObjectNode record = type("record").put("name", message.getFullName());
        for (FieldDescriptor field : message.getFields()) {
            ObjectNode described =
                    TypeDescription.field(record, field.getJsonName(), field(field))
                            .put("number", field.getNumber());
            described.putArray("aliases").add(field.getName());
            if (!field.hasPresence()) {
                described.put("always", true).put("default", defaultJson(field));
            }
        }
        return record;
    }

    private ObjectNode field(FieldDescriptor field) {
        if (!field.isMapField()) {
            return field.isRepeated() ? TypeDescription.list(single(field)) : single(field);
        }
        List<FieldDescriptor> entry = field.getMessageType().getFields();
        FieldDescriptor key = entry.getFirst();
        return TypeDescription.map(
                key.getType() == FieldDescriptor.Type.BOOL ? type("text") : single(key),
                single(entry.getLast()));
    }

    private ObjectNode single(FieldDescriptor field) {
        return switch (field.getType()) {
            case BOOL -> type("boolean");
            case INT32, SINT32, SFIXED32, UINT32, FIXED32, INT64, SINT64, SFIXED64 -> type("long");
            case UINT64, FIXED64 -> type("unsigned_long");
            case FLOAT, DOUBLE -> type("double");
            case STRING -> type("text").put("bytes", "utf8");
            case BYTES -> type("text").put("bytes", "base64");
            case ENUM -> {
                ObjectNode symbol = type("text");
                ObjectNode numbers = symbol.putObject("numbers");
                field.getEnumType()
                        .getValues()
                        .forEach(value -> numbers.put(value.getName(), value.getNumber()));
                yield symbol;
            }
            case MESSAGE, GROUP -> message(field.getMessageType());
        };
    }

    /** The default of a field without presence. */
    private static String defaultJson(FieldDescriptor field) {
        if (field.isRepeated()) {
            return field.isMapField() ? "{}" : "[]";
        }
        return switch (field.getJavaType()) {
            case BOOLEAN -> "false";
            case INT, LONG, FLOAT, DOUBLE -> "0";
            case STRING, BYTE_STRING -> "\"\"";
            case ENUM -> '"' + field.getEnumType().getValues().getFirst().getName() + '"';
            case MESSAGE -> "null";
        };
    }
}
