package io.taffrail.cli.setup;

import static io.taffrail.cli.command.Output.object;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The JSON Schema of the set-up file. */
final class EditorSchema {

    /** An editor sees 1.10 as a number, where the parser keeps its text. */
    private static final List<String> TEXT = List.of("string", "number", "boolean");

    private static final List<String> TEXT_OR_NULL = List.of("string", "number", "boolean", "null");
    private static final String VARIABLE = "\\$\\{";

    private EditorSchema() {}

    static Map<String, @Nullable Object> json() {
        Map<String, Object> sections = new LinkedHashMap<>();
        for (Section section : Section.values()) {
            sections.put(section.key(), listOf(section.fields()));
        }
        return object(
                "$schema",
                "http://json-schema.org/draft-07/schema#",
                "title",
                "Taffrail set-up file",
                "type",
                "object",
                "properties",
                sections,
                "patternProperties",
                Map.of("^" + Section.EXTENSION_PREFIX, true),
                "additionalProperties",
                false);
    }

    private static Map<String, @Nullable Object> listOf(List<Field> fields) {
        Map<String, Object> properties = new LinkedHashMap<>();
        for (Field field : fields) {
            Map<String, @Nullable Object> property = object("description", field.description());
            property.putAll(of(field));
            properties.put(field.name(), property);
        }
        List<String> required =
                fields.stream()
                        .filter(each -> each.type() == Field.Type.NAME)
                        .map(Field::name)
                        .toList();
        return object(
                "type", List.of("array", "null"),
                "items",
                        object(
                                "type",
                                "object",
                                "required",
                                required,
                                "properties",
                                properties,
                                "additionalProperties",
                                false));
    }

    private static Map<String, @Nullable Object> of(Field field) {
        return switch (field.type()) {
            case NAME -> object("type", TEXT_OR_NULL, "minLength", 1);
            case TEXT -> text(field, false);
            case OPTION -> text(field, true);
            case TEXTS ->
                    object(
                            "anyOf",
                            List.of(
                                    text(field, false),
                                    object("type", "array", "items", text(field, false))));
            case COUNT ->
                    object(
                            "type",
                            List.of("integer", "string"),
                            "minimum",
                            1,
                            "pattern",
                            "^[1-9][0-9]*$|" + VARIABLE);
            case NUMBER ->
                    object(
                            "type",
                            List.of("number", "string"),
                            "minimum",
                            0,
                            "pattern",
                            "^[0-9]+(\\.[0-9]+)?$|" + VARIABLE);
            case FLAG ->
                    object(
                            "type",
                            List.of("boolean", "string"),
                            "pattern",
                            "^(true|false)$|" + VARIABLE);
            case SETTINGS ->
                    object(
                            "type",
                            List.of("object", "null"),
                            "additionalProperties",
                            Map.of("type", TEXT_OR_NULL));
            case HEADERS ->
                    object(
                            "type",
                            List.of("object", "null"),
                            "additionalProperties",
                            Map.of("type", TEXT));
            case REFERENCES -> listOf(Field.OF_REFERENCE);
        };
    }

    private static Map<String, @Nullable Object> text(Field field, boolean isNullable) {
        if (field.choices().isEmpty()) {
            return object("type", isNullable ? TEXT_OR_NULL : TEXT);
        }
        List<@Nullable String> choices = new ArrayList<>();
        Stream.concat(
                        field.choices().stream(),
                        field.choices().stream().map(each -> each.toLowerCase(Locale.ROOT)))
                .distinct()
                .forEach(choices::add);
        if (isNullable) {
            choices.add(null);
        }
        return object(
                "anyOf",
                List.of(object("enum", choices), object("type", "string", "pattern", VARIABLE)));
    }
}
