package io.taffrail.schema.format;

import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.SchemaCompatibility.Incompatibility;

/** Describes why one Avro schema cannot read data written with another. */
final class AvroIncompatibilities {

    private AvroIncompatibilities() {}

    static List<String> between(Schema reader, Schema writer) {
        return SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                .getResult()
                .getIncompatibilities()
                .stream()
                .map(incompatibility ->
                        describeLocation(reader, incompatibility.getLocation())
                                + ": "
                                + reason(incompatibility))
                .distinct()
                .toList();
    }

    private static String reason(Incompatibility incompatibility) {
        Schema reader = incompatibility.getReaderFragment();
        Schema writer = incompatibility.getWriterFragment();
        return switch (incompatibility.getType()) {
            case NAME_MISMATCH ->
                    "the reader's name is "
                            + reader.getFullName()
                            + ", but the writer's is "
                            + writer.getFullName()
                            + ": add it as an alias";
            case FIXED_SIZE_MISMATCH ->
                    "the reader has "
                            + reader.getFixedSize()
                            + " bytes, the writer "
                            + writer.getFixedSize();
            case MISSING_ENUM_SYMBOLS ->
                    "the reader is missing the writer's symbols "
                            + incompatibility.getMessage()
                            + ": add them, or add a default to the enum";
            case READER_FIELD_MISSING_DEFAULT_VALUE ->
                    "the reader's field "
                            + incompatibility.getMessage()
                            + " has no default and is missing from the writer: add a default";
            case TYPE_MISMATCH -> "the reader has " + name(reader) + ", the writer " + name(writer);
            case MISSING_UNION_BRANCH ->
                    "the reader has "
                            + name(reader)
                            + ", which does not include the writer's "
                            + name(branch(writer, incompatibility.getLocation()));
        };
    }

    private static String name(Schema schema) {
        return schema.getType() == Schema.Type.UNION
                ? "the union " + schema.getTypes().stream().map(Schema::getFullName).toList()
                : schema.getFullName();
    }

    /** The affected branch of the writer's union. The location ends with its index. */
    private static Schema branch(Schema writer, String location) {
        String last = location.substring(location.lastIndexOf('/') + 1);
        boolean isOfUnion = writer.getType() == Schema.Type.UNION && isNumber(last);
        return isOfUnion ? writer.getTypes().get(Integer.parseInt(last)) : writer;
    }

    private static boolean isNumber(String part) {
        return !part.isEmpty() && part.chars().allMatch(Character::isDigit);
    }

    /** The field's path from the root record, and its location in the schema's JSON. */
    private static String describeLocation(Schema reader, String location) {
        StringBuilder path = new StringBuilder();
        Schema at = reader;
        String[] parts = location.split("/");
        for (int i = 1; i < parts.length; i++) {
            switch (parts[i]) {
                case "fields" -> {
                    if (at.getType() != Schema.Type.RECORD || i + 1 == parts.length) {
                        return describe(path, location);
                    }
                    i++;
                    Schema.Field field = at.getFields().get(Integer.parseInt(parts[i]));
                    path.append(path.isEmpty() ? "" : ".").append(field.name());
                    at = field.schema();
                }
                case "items" -> {
                    if (at.getType() != Schema.Type.ARRAY) {
                        return describe(path, location);
                    }
                    at = at.getElementType();
                    path.append("[]");
                }
                case "values" -> {
                    if (at.getType() != Schema.Type.MAP) {
                        return describe(path, location);
                    }
                    at = at.getValueType();
                    path.append("{}");
                }
                default -> {
                    // This segment does not select another type.
                }
            }
        }
        return describe(path, location);
    }

    private static String describe(StringBuilder path, String location) {
        return path.isEmpty() ? location : path + " (" + location + ")";
    }
}
