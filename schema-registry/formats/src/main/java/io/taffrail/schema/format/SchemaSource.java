package io.taffrail.schema.format;

import io.taffrail.schema.SchemaType;
import java.util.List;

/**
 * The text of a schema, with its references.
 *
 * @param references the direct and transitive references, each after its own dependencies
 */
public record SchemaSource(SchemaType type, String text, List<NamedText> references) {

    /** A schema and the name by which other schemas refer to it. */
    public record NamedText(String name, String text) {}

    public SchemaSource {
        references = List.copyOf(references);
    }

    public static SchemaSource of(SchemaType type, String text) {
        return new SchemaSource(type, text, List.of());
    }
}
