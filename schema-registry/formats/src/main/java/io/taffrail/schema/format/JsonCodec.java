package io.taffrail.schema.format;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/**
 * The codec of a JSON Schema. A record is the JSON itself without whitespace, as serializers write
 * it.
 */
final class JsonCodec implements RecordCodec {

    /** Readers disagree on which value of a duplicate field applies, and only one is validated. */
    private static final ObjectReader RECORDS =
            JsonTrees.MAPPER.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    private final JsonValidator validator;
    private final JsonFieldTypes types;
    private final Strings strings;

    JsonCodec(JsonValidator validator, JsonFieldTypes types) {
        this.validator = validator;
        this.types = types;
        this.strings = strings(types.node());
    }

    @Override
    public List<FieldQuery> queries(List<String> path, String operand) {
        return types.kindsAt(path).stream()
                .map(type ->
                        switch (type) {
                            case INTEGER, NUMBER -> FieldQuery.Kind.NUMBER;
                            case DATE, TIMESTAMP -> FieldQuery.Kind.INSTANT;
                            default -> FieldQuery.Kind.TEXT;
                        })
                .map(kind -> new FieldQuery(path, kind.number(operand), kind))
                .toList();
    }

    /** Determined by the root's {@code type} or {@code enum}. Other schemas may accept anything. */
    private static Strings strings(JsonNode schema) {
        JsonNode type = schema.path("type");
        List<Boolean> areStrings =
                type.isMissingNode()
                        ? schema.path("enum")
                                .valueStream()
                                .filter(each -> !each.isNull())
                                .map(JsonNode::isString)
                                .toList()
                        : (type.isArray() ? type.valueStream() : Stream.of(type))
                                .map(each -> each.asString(""))
                                .filter(name -> !name.equals("null"))
                                .map("string"::equals)
                                .toList();
        if (areStrings.contains(true) == areStrings.contains(false)) {
            return Strings.SOMETIMES;
        }
        return areStrings.contains(true) ? Strings.ALWAYS : Strings.NEVER;
    }

    @Override
    public Strings strings() {
        return strings;
    }

    @Override
    public byte[] encode(byte[] json, int from, int to, int reservedBytes) throws SchemaViolation {
        try (var turn = new LargeRecordLock()) {
            turn.acquireForTree(TreeSize.ofJson(json, from, to));
            validate(RECORDS.readTree(json, from, to - from), to - from);
        } catch (JacksonException e) {
            throw JsonStreams.violation(e);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(reservedBytes + to - from);
        bytes.writeBytes(new byte[reservedBytes]);
        JsonTrees.minimize(json, from, to, bytes);
        return bytes.toByteArray();
    }

    @Override
    public void validate(byte[] record, int from, int to) throws SchemaViolation {
        encode(record, from, to, 0);
    }

    private void validate(JsonNode record, int bytes) throws SchemaViolation {
        if (record.isMissingNode()) {
            throw new SchemaViolation("", "JSON that matches the schema", "missing");
        }
        List<String> faults = validator.violationsOf(record, bytes);
        if (!faults.isEmpty()) {
            throw new SchemaViolation(JsonSchema.join(faults));
        }
    }

    @Override
    public long jsonBytesMax(int recordBytes) {
        return recordBytes;
    }

    /**
     * Does not validate, so that stored records stay readable even if they do not match the schema.
     */
    @Override
    public byte[] decode(byte[] record, int from, int to, Unions unions) throws SchemaViolation {
        JsonStreams.Output out = new JsonStreams.Output(to - from);
        try {
            JsonTrees.minimize(record, from, to, out);
        } catch (JacksonException e) {
            throw JsonStreams.violation(e);
        }
        return out.toByteArray();
    }
}
