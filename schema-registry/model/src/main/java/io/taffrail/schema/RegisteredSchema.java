package io.taffrail.schema;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One version of a subject.
 *
 * @param subject the fully qualified name
 * @param version starts at 1
 * @param id the id that records carry; the same text has the same id in all subjects of a context
 * @param text in canonical form
 * @param metadata as JSON, or null
 * @param ruleSet as JSON, or null
 * @param isDeleted whether it is soft-deleted; its id can still be used to read records
 * @param timestampMs when it was written, or -1 if unknown
 */
public record RegisteredSchema(
        String subject,
        int version,
        int id,
        SchemaType type,
        String text,
        List<SchemaReference> references,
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

    RegisteredSchema with(List<SchemaReference> pinned) {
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

    /** The parts that determine the schema's identity. */
    public SchemaContent content() {
        return new SchemaContent(type, text, references, metadata, ruleSet);
    }
}
