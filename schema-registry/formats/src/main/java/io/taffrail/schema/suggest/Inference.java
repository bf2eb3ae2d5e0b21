package io.taffrail.schema.suggest;

import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.InvalidSchema;
import io.taffrail.schema.format.Misfit;
import io.taffrail.schema.format.RecordCodec;
import io.taffrail.schema.format.SchemaParser;
import io.taffrail.schema.format.SchemaSource;
import io.taffrail.schema.suggest.ValueType.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds a schema that given records fit. It is checked with the codec that will write them, so that
 * what is suggested can be used.
 */
public final class Inference {

    /** Deeper records are read by people with trouble, and by recursion too. */
    private static final int DEPTH_MAX = 60;

    private static final JsonMapper JSON =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxNestingDepth(DEPTH_MAX)
                                                    .build())
                                    .build())
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .build();

    private final Shape root = new Shape();
    private final List<byte[]> records = new ArrayList<>();

    /**
     * Takes a record into account.
     *
     * @param record must not change afterwards
     * @return false when it is not JSON, and is left out
     */
    public boolean add(byte[] record) {
        try {
            var value = JSON.readTree(record);
            if (value.isMissingNode()) {
                return false;
            }
            root.add(value);
            records.add(record);
            return true;
        } catch (JacksonException e) {
            return false;
        }
    }

    /** How many records it has. */
    public int records() {
        return records.size();
    }

    /**
     * @param name of what the records are, such as that of their topic
     * @param wanted the language, or null for Avro where it can say what the records are, and
     *     otherwise JSON Schema
     * @throws NoSuggestion without records, or when that language cannot say what they are
     */
    public Suggestion suggest(String name, @Nullable SchemaType wanted) throws NoSuggestion {
        if (records.isEmpty()) {
            throw new NoSuggestion("there are no JSON records to infer a schema from");
        }
        if (wanted == SchemaType.PROTOBUF) {
            throw new NoSuggestion(
                    "only Avro and JSON Schema can be inferred: request one of them");
        }
        var notes = new Notes();
        Value value = new Conclusion(notes).of(root);
        if (wanted != SchemaType.JSON) {
            try {
                var avro = new AvroWriter();
                String text = avro.write(value, name).toString();
                requireFit(SchemaType.AVRO, text);
                avro.notes().all().forEach(notes::add);
                return new Suggestion(SchemaType.AVRO, text, records.size(), notes.all());
            } catch (NoSuggestion e) {
                if (wanted == SchemaType.AVRO) {
                    throw new NoSuggestion(e.getMessage() + ". JSON Schema can express it");
                }
                notes.add("the schema is a JSON Schema, because " + e.getMessage());
            }
        }
        String text = JsonSchemaWriter.write(value, name).toString();
        requireFit(SchemaType.JSON, text);
        return new Suggestion(SchemaType.JSON, text, records.size(), notes.all());
    }

    private void requireFit(SchemaType type, String text) throws NoSuggestion {
        try {
            RecordCodec codec = SchemaParser.parse(SchemaSource.of(type, text)).codec();
            for (byte[] record : records) {
                codec.encode(record, 0, record.length, 0);
            }
        } catch (InvalidSchema | Misfit e) {
            throw new NoSuggestion(
                    "the records contain something that "
                            + type
                            + " cannot express: "
                            + e.getMessage());
        }
    }
}
