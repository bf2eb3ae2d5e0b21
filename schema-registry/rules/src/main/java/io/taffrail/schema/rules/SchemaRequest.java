package io.taffrail.schema.rules;

import io.taffrail.schema.Reference;
import io.taffrail.schema.SchemaContent;
import io.taffrail.schema.SchemaType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A schema as a client sends it.
 *
 * @param text may be missing, where only metadata or rules of the newest version change
 * @param id that it shall have, in import mode
 * @param version that it shall get
 */
public record SchemaRequest(
        @Nullable String text,
        SchemaType type,
        List<Reference> references,
        @Nullable String metadata,
        @Nullable String ruleSet,
        @Nullable Integer id,
        @Nullable Integer version) {

    public SchemaRequest {
        references = List.copyOf(references);
    }

    public static SchemaRequest of(SchemaType type, String text) {
        return new SchemaRequest(text, type, List.of(), null, null, null, null);
    }

    boolean hasText() {
        return text != null && !text.isBlank();
    }

    /**
     * @throws Refusal without a text
     */
    SchemaContent content() {
        if (text == null || text.isBlank()) {
            throw Refusal.invalidSchema(
                    "Empty schema: send it as a string in the \"schema\" field");
        }
        return new SchemaContent(type, text, references, metadata, ruleSet);
    }
}
