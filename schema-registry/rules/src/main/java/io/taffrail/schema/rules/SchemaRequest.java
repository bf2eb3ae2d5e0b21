package io.taffrail.schema.rules;

import io.taffrail.schema.DataContract;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaContent;
import io.taffrail.schema.SchemaReference;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.Subject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A schema as a client sends it.
 *
 * @param text may be null if only the metadata or rules of the latest version change
 * @param id the requested id, in import mode
 * @param version the requested version
 */
public record SchemaRequest(
        @Nullable String text,
        SchemaType type,
        List<SchemaReference> references,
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

    public DataContract contract() {
        return new DataContract(metadata, ruleSet);
    }

    /**
     * Returns a copy in which references to version -1 are pinned to the latest versions, for a
     * schema of the given subject.
     */
    SchemaRequest pinned(RegistryImage image, Subject user) {
        List<SchemaReference> pinned =
                references.stream().map(each -> pin(image, user.text(), each)).toList();
        return new SchemaRequest(text, type, pinned, metadata, ruleSet, id, version);
    }

    private static SchemaReference pin(
            RegistryImage image, String user, SchemaReference reference) {
        if (reference.isPinned()) {
            return new SchemaReference(reference.name(), reference.subject(), reference.version());
        }
        String subject = reference.subjectFrom(user);
        if (subject.equals(user)) {
            throw RegistryException.invalidSchema(
                    "the reference "
                            + reference.name()
                            + " names the latest version of the schema's own subject: specify a version number");
        }
        RegisteredSchema latest = image.latest(subject);
        return latest == null
                ? reference
                : new SchemaReference(reference.name(), reference.subject(), latest.version());
    }

    /** Whether it is an import. */
    public boolean hasId() {
        return id != null && id >= 0;
    }

    boolean hasText() {
        return text != null && !text.isBlank();
    }

    /**
     * @throws RegistryException if there is no text
     */
    SchemaContent content() {
        if (text == null || text.isBlank()) {
            throw RegistryException.invalidSchema(
                    "Empty schema: send it as a string in the \"schema\" field");
        }
        return new SchemaContent(type, text, references, metadata, ruleSet);
    }
}
