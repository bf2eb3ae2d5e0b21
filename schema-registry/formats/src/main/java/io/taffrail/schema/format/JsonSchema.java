package io.taffrail.schema.format;

import io.taffrail.schema.SchemaType;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A JSON Schema of any draft from 4 to 2020-12. Without {@code $schema}, it is draft 7. */
final class JsonSchema implements ParsedSchema {

    private static final int VIOLATIONS_SHOWN_MAX = 3;

    private final SchemaSource source;
    private final JsonNode tree;
    private final String text;
    private final RecordCodec codec;

    private JsonSchema(SchemaSource source, JsonNode tree, JsonValidator validator) {
        this.source = source;
        this.tree = tree;
        this.text = JsonTrees.minimized(source.text());
        this.codec = new JsonCodec(validator, root());
    }

    /**
     * @param isNew whether it must be valid under its draft's meta-schema
     */
    static JsonSchema parse(SchemaSource source, boolean isNew) throws InvalidSchema {
        JsonNode tree = JsonTrees.parse(source.text());
        if (!tree.isObject() && !tree.isBoolean()) {
            throw new InvalidSchema("the schema must be a JSON object, true or false");
        }
        List<String> violations = isNew ? JsonValidator.violationsOf(tree) : List.of();
        if (!violations.isEmpty()) {
            throw new InvalidSchema(join(violations));
        }
        JsonReferences references = JsonReferences.resolvedIn(tree, source.references());
        return new JsonSchema(source, tree, JsonValidator.of(tree, references));
    }

    static String join(List<String> violations) {
        return violations.stream().limit(VIOLATIONS_SHOWN_MAX).collect(Collectors.joining("; "))
                + (violations.size() > VIOLATIONS_SHOWN_MAX ? "; …" : "");
    }

    JsonFieldTypes root() {
        return new JsonFieldTypes(tree, tree, new JsonReferences(source.references()));
    }

    SchemaSource source() {
        return source;
    }

    @Override
    public SchemaType type() {
        return SchemaType.JSON;
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public ParsedSchema normalized() {
        try {
            String sorted = JsonTrees.sorted(tree).toString();
            return parse(new SchemaSource(source.type(), sorted, source.references()), false);
        } catch (InvalidSchema e) {
            throw new IllegalStateException("the normalized schema is invalid: " + text, e);
        }
    }

    @Override
    public List<String> incompatibilitiesWith(ParsedSchema writer) {
        if (!(writer instanceof JsonSchema other)) {
            return SchemaParser.typeMismatch(this, writer);
        }
        try {
            return new JsonIncompatibilities().between(model(), other.model());
        } catch (InvalidSchema | SafePattern.TooSlow e) {
            return List.of("the schemas cannot be compared: " + e.getMessage());
        }
    }

    private org.everit.json.schema.Schema model() throws InvalidSchema {
        return JsonModel.of(tree, JsonReferences.resolvedIn(tree, source.references()));
    }

    /** JSON Schema has no other format, and references are never inlined. */
    @Override
    public @Nullable String formatted(String format) {
        return null;
    }

    @Override
    public RecordCodec codec() {
        return codec;
    }
}
