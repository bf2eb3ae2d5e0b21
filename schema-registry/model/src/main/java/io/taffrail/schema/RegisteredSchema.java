package io.taffrail.schema;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One version of a subject.
 *
 * @param subject its full name
 * @param version from 1
 * @param id what records carry; the same text has the same id in all subjects of a context
 * @param text in its canonical form
 * @param metadata as JSON, or null
 * @param ruleSet as JSON, or null
 * @param isDeleted whether it is deleted softly: its id still reads records
 * @param timestampMs when it was written, or -1 where that is not known
 */
public record RegisteredSchema(
        String subject,
        int version,
        int id,
        SchemaType type,
        String text,
        List<Reference> references,
        @Nullable String metadata,
        @Nullable String ruleSet,
        boolean isDeleted,
        long timestampMs) {

    public RegisteredSchema {
        references = List.copyOf(references);
    }

    public RegisteredSchema deleted(long nowMs) {
        return new RegisteredSchema(
                subject, version, id, type, text, references, metadata, ruleSet, true, nowMs);
    }

    RegisteredSchema with(List<Reference> pinned) {
        return new RegisteredSchema(
                subject,
                version,
                id,
                type,
                text,
                pinned,
                metadata,
                ruleSet,
                isDeleted,
                timestampMs);
    }

    /** What makes it another schema when it changes. */
    public SchemaContent content() {
        return new SchemaContent(type, text, references, metadata, ruleSet);
    }
}
