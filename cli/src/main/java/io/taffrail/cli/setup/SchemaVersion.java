package io.taffrail.cli.setup;

import io.taffrail.schema.Compatibility;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.InvalidSchema;
import io.taffrail.schema.format.ParsedSchema;
import io.taffrail.schema.format.SchemaParser;
import io.taffrail.schema.format.SchemaSource;
import io.taffrail.schema.format.SchemaSource.NamedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A schema in the file or in the registry. The registry can check only the next version, with
 * references that it has already, so a file's schemas are checked here, with the same parsers.
 */
final class SchemaVersion {

    /**
     * @param subject as the schema writes it, which can be relative to its context
     */
    record Reference(String name, String subject, SchemaVersion target) {}

    private final SchemaType type;
    private final String text;
    private final List<Reference> references;

    /** 0 until it is registered. */
    private int number;

    SchemaVersion(SchemaType type, String text, List<Reference> references) {
        this.type = type;
        this.text = text;
        this.references = references;
    }

    int number() {
        return number;
    }

    void setNumber(int registered) {
        number = registered;
    }

    boolean hasRegisteredReferences() {
        return references.stream().allMatch(each -> each.target().number() > 0);
    }

    /** The fields of a request. Its references must be registered. */
    Map<String, Object> body() {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("schemaType", type.name());
        body.put("schema", text);
        body.put(
                "references",
                references.stream()
                        .map(each ->
                                Map.of(
                                        "name",
                                        each.name(),
                                        "subject",
                                        each.subject(),
                                        "version",
                                        each.target().number()))
                        .toList());
        return body;
    }

    private ParsedSchema parsed() {
        Map<String, NamedText> all = new LinkedHashMap<>();
        addReferences(all);
        var source = new SchemaSource(type, text, List.copyOf(all.values()));
        try {
            return number == 0 ? SchemaParser.parse(source) : SchemaParser.parseRegistered(source);
        } catch (InvalidSchema e) {
            throw new Rejection("The schema is invalid: " + e.getMessage());
        }
    }

    private void addReferences(Map<String, NamedText> all) {
        for (Reference each : references) {
            if (!all.containsKey(each.name())) {
                each.target().addReferences(all);
                all.put(each.name(), new NamedText(each.name(), each.target().text));
            }
        }
    }

    /**
     * Why it cannot follow these versions; empty if it can.
     *
     * @param earlier the oldest first
     * @throws Rejection if it is invalid
     */
    List<String> incompatibilities(List<SchemaVersion> earlier, Compatibility level) {
        ParsedSchema next = parsed();
        List<String> found = new ArrayList<>();
        if (level == Compatibility.NONE || earlier.isEmpty()) {
            return found;
        }
        for (SchemaVersion each : level.isTransitive() ? earlier : List.of(earlier.getLast())) {
            if (each.type != type) {
                return List.of("its type is %s instead of %s".formatted(type, each.type));
            }
            ParsedSchema old = each.parsed();
            found.addAll(level.readsOlder() ? next.incompatibilitiesWith(old) : List.of());
            found.addAll(level.isReadByOlder() ? old.incompatibilitiesWith(next) : List.of());
        }
        return found;
    }
}
