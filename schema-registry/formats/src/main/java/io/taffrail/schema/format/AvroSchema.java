package io.taffrail.schema.format;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.taffrail.schema.SchemaType;
import java.util.ArrayList;
import java.util.List;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** A parsed Avro schema. */
final class AvroSchema implements ParsedSchema {

    private final SchemaSource source;
    private final Schema schema;
    private final String text;
    private volatile @Nullable RecordCodec codec;

    private AvroSchema(SchemaSource source, Schema schema, String text) {
        this.source = source;
        this.schema = schema;
        this.text = text;
    }

    /**
     * @param isNew whether names and defaults must be valid, rather than merely parseable
     */
    static AvroSchema parse(SchemaSource source, boolean isNew) throws InvalidSchema {
        try {
            AvroSchema parsed = read(source, isNew, false);
            AvroDefaults.check(parsed.schema);
            return isNew ? read(source, true, true) : parsed;
        } catch (AvroRuntimeException e) {
            throw new InvalidSchema(explain(e));
        } catch (RuntimeException e) {
            // Thrown for a field whose JSON type is not the one that Avro expects.
            throw new InvalidSchema("the schema is not a valid Avro schema: " + e.getMessage());
        }
    }

    private static AvroSchema read(
            SchemaSource source, boolean hasValidNames, boolean hasValidDefaults)
            throws InvalidSchema {
        Schema.Parser parser =
                new Schema.Parser(
                        hasValidNames ? NameValidator.UTF_VALIDATOR : NameValidator.NO_VALIDATION);
        parser.setValidateDefaults(false);
        List<Schema> references = new ArrayList<>();
        for (SchemaSource.NamedText reference : source.references()) {
            references.add(parser.parse(AvroNormalForm.withBareNames(reference.text())));
        }
        parser.setValidateDefaults(hasValidDefaults);
        Schema schema = parser.parse(AvroNormalForm.withBareNames(source.text()));
        return new AvroSchema(source, schema, print(schema, references));
    }

    /** Prints referenced types by name instead of inlining them. */
    @SuppressWarnings("deprecation") // There is no other way to omit the references.
    private static String print(Schema schema, List<Schema> references) {
        return schema.toString(references, false);
    }

    private static String explain(AvroRuntimeException e) {
        if (e.getCause() instanceof JsonProcessingException syntax) {
            JsonLocation at = syntax.getLocation();
            String location =
                    at == null
                            ? ""
                            : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")";
            return "the schema is not valid JSON"
                    + location
                    + ": "
                    + JsonStreams.reason(syntax.getOriginalMessage());
        }
        String message = String.valueOf(e.getMessage());
        return message.startsWith("Undefined schema")
                ? message
                        + ": define it in the schema, or add a reference to the schema that defines it"
                : message;
    }

    Schema root() {
        return schema;
    }

    Schema schema() {
        return schema;
    }

    @Override
    public SchemaType type() {
        return SchemaType.AVRO;
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public ParsedSchema normalized() {
        try {
            return parse(
                    new SchemaSource(source.type(), AvroNormalForm.of(text), source.references()),
                    false);
        } catch (InvalidSchema e) {
            throw new IllegalStateException("the normalized schema is invalid: " + text, e);
        }
    }

    /** Ignores the order of properties, and whether references are inlined. */
    @Override
    public boolean isSameAs(ParsedSchema other) {
        return other instanceof AvroSchema avro
                && AvroNormalForm.of(schema.toString())
                        .equals(AvroNormalForm.of(avro.schema.toString()));
    }

    @Override
    public List<String> incompatibilitiesWith(ParsedSchema writer) {
        return writer instanceof AvroSchema other
                ? AvroIncompatibilities.between(schema, other.schema)
                : SchemaParser.typeMismatch(this, writer);
    }

    @Override
    public @Nullable String formatted(String format) {
        return format.equals("resolved") ? schema.toString() : null;
    }

    @Override
    public RecordCodec codec() {
        RecordCodec known = codec;
        if (known == null) {
            known = new AvroCodec(schema);
            codec = known;
        }
        return known;
    }
}
