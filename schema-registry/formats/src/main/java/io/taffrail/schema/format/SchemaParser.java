package io.taffrail.schema.format;

import java.util.List;

/** Parses schemas of all types. */
public final class SchemaParser {

    private SchemaParser() {}

    /** For a schema that is about to be registered: names and defaults must be valid. */
    public static ParsedSchema parse(SchemaSource source) throws InvalidSchema {
        return parse(source, true);
    }

    /**
     * For a schema that is already registered: an older registry may have accepted a schema that
     * {@link #parse} rejects, and records were written with it.
     */
    public static ParsedSchema parseRegistered(SchemaSource source) throws InvalidSchema {
        return parse(source, false);
    }

    private static ParsedSchema parse(SchemaSource source, boolean isNew) throws InvalidSchema {
        if (source.text().isBlank()) {
            throw new InvalidSchema("the schema is empty");
        }
        try {
            return switch (source.type()) {
                case AVRO -> AvroSchema.parse(source, isNew);
                case JSON -> JsonSchema.parse(source, isNew);
                case PROTOBUF -> ProtoSchema.parse(source);
            };
        } catch (StackOverflowError e) {
            throw new InvalidSchema(
                    "the schema is nested too deeply: define its parts as named types");
        }
    }

    static List<String> typeMismatch(ParsedSchema reader, ParsedSchema writer) {
        return List.of(
                "the reader is a schema of type "
                        + reader.type()
                        + ", the writer of type "
                        + writer.type());
    }
}
