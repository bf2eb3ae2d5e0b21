package io.taffrail.schema.format;

import io.taffrail.schema.format.SchemaSource.NamedText;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The schemas that a JSON Schema may refer to. Nothing else is ever loaded.
 *
 * @param base the schema's id, against which libraries resolve its references; may be empty
 */
record JsonReferences(List<NamedText> schemas, String base) {

    /** For URIs as they are written in a schema. */
    JsonReferences(List<NamedText> schemas) {
        this(schemas, "");
    }

    /** For URIs that have been resolved against the schema's id. */
    static JsonReferences resolvedIn(JsonNode schema, List<NamedText> schemas) {
        JsonNode id = schema.has("$id") ? schema.path("$id") : schema.path("id");
        return new JsonReferences(schemas, id.isString() ? id.stringValue() : "");
    }

    /**
     * The text for the URI, or null. A referenced schema may have its own id, so if no name matches
     * exactly, the longest name that is a suffix of the URI is used.
     */
    @Nullable String find(String address) {
        String name = address.endsWith("#") ? address.substring(0, address.length() - 1) : address;
        return Stream.of(
                        schemas.stream().filter(schema -> resolved(schema.name()).equals(name)),
                        schemas.stream().filter(schema -> schema.name().equals(name)),
                        schemas.stream()
                                .filter(schema ->
                                        ("/" + name).endsWith("/" + relative(schema))
                                                || name.endsWith(":" + relative(schema)))
                                .sorted(
                                        Comparator.comparingInt(
                                                schema -> -relative(schema).length())))
                .flatMap(matches -> matches)
                .findFirst()
                .map(NamedText::text)
                .orElse(null);
    }

    private String resolved(String name) {
        try {
            return base.isEmpty() ? name : URI.create(base).resolve(name).toString();
        } catch (IllegalArgumentException e) {
            return name;
        }
    }

    private static String relative(NamedText schema) {
        return schema.name().replaceFirst("^(\\.{0,2}/)+", "");
    }

    String explain(String address) {
        return "the schema refers to "
                + address
                + ", which is not among its references: register that schema, and add it as a reference";
    }
}
