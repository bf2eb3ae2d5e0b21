package io.taffrail.schema.suggest;

import io.taffrail.schema.SchemaType;
import java.util.List;

/**
 * A schema that all the records match.
 *
 * @param text the schema text
 * @param records the number of records it was inferred from
 * @param notes the uncertain parts of the inference
 */
public record Suggestion(SchemaType type, String text, int records, List<String> notes) {

    public Suggestion {
        notes = List.copyOf(notes);
    }
}
