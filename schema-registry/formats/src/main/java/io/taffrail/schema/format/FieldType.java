package io.taffrail.schema.format;

import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The kinds of value that a schema accepts at one location, for untyped input. Only the codec
 * decides whether a value is valid.
 *
 * @param kinds more than one for a union
 * @param isRequired whether a record must contain the field
 * @param isOpen whether an object may have fields that the schema does not list
 * @param fields the fields of an object, computed on demand because a schema may be recursive
 */
public record FieldType(
        Set<Kind> kinds,
        boolean isNullable,
        boolean isRequired,
        boolean isOpen,
        Supplier<Map<String, FieldType>> fields) {

    /** The type of a location that no schema describes. */
    public static final FieldType UNKNOWN =
            new FieldType(Set.of(Kind.TEXT), true, false, true, Map::of);

    /** In the order in which the branches of a union are tried. */
    public enum Kind {
        BOOLEAN,
        INTEGER,
        NUMBER,
        DATE,
        TIME,
        TIMESTAMP,
        LOCAL_TIMESTAMP,
        OBJECT,
        ARRAY,
        TEXT
    }

    /** The type of a schema's records. */
    public static FieldType of(ParsedSchema schema) {
        return switch (schema) {
            case AvroSchema avro -> FieldTypes.ofAvro(avro.root(), true);
            case ProtoSchema proto -> FieldTypes.ofProtobuf(proto.root());
            case JsonSchema json -> json.root().type();
            default -> UNKNOWN;
        };
    }
}
