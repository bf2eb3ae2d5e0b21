package io.taffrail.schema;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** The content of a schema, independent of where it is registered. Equal contents share an id. */
public record SchemaContent(
        SchemaType type,
        String text,
        List<SchemaReference> references,
        @Nullable String metadata,
        @Nullable String ruleSet) {

    public SchemaContent {
        references = List.copyOf(references);
    }

    /** Whether both are the same schema, regardless of how their references were pinned. */
    public boolean isSameAs(SchemaContent other) {
        return hasDefinitionOf(other)
                && Objects.equals(metadata, other.metadata)
                && Objects.equals(ruleSet, other.ruleSet);
    }

    /** Like {@link #isSameAs}, but ignores metadata and rules. */
    public boolean hasDefinitionOf(SchemaContent other) {
        return type == other.type && text.equals(other.text) && hasReferencesOf(other);
    }

    public boolean hasReferencesOf(SchemaContent other) {
        return pinned().equals(other.pinned());
    }

    /**
     * Whether a registry may have printed the text: compact JSON, or the lines of a .proto file.
     */
    public boolean hasStoredLayout() {
        try {
            return type == SchemaType.PROTOBUF
                    ? text.endsWith("\n")
                    : RegistryEntryCodec.JSON.readTree(text).toString().equals(text);
        } catch (JacksonException _) {
            return false;
        }
    }

    private List<SchemaReference> pinned() {
        return references.stream()
                .map(each -> new SchemaReference(each.name(), each.subject(), each.version()))
                .toList();
    }

    /**
     * Confluent's hash, which does not cover the type. Record headers contain it, so it must never
     * change.
     */
    public UUID guid() {
        return hash(
                metadata == null ? null : GuidInput.ofMetadata(metadata),
                ruleSet == null ? null : GuidInput.ofRules(ruleSet));
    }

    /** Stored records can contain this GUID, which hashes the JSON text of metadata and rules. */
    public UUID legacyGuid() {
        return hash(metadata, ruleSet);
    }

    private UUID hash(@Nullable String ofMetadata, @Nullable String ofRules) {
        try {
            MessageDigest hash = MessageDigest.getInstance("MD5");
            hash.update(bytes(text));
            for (SchemaReference reference : references) {
                hash.update(bytes(reference.name()));
                hash.update(bytes(reference.subject()));
                hash.update(
                        ByteBuffer.allocate(Integer.BYTES).putInt(0, reference.storedVersion()));
            }
            update(hash, ofMetadata);
            update(hash, ofRules);
            ByteBuffer sum = ByteBuffer.wrap(hash.digest());
            return new UUID(sum.getLong(), sum.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("MD5 is not available", e);
        }
    }

    private static void update(MessageDigest hash, @Nullable String part) {
        if (part != null) {
            hash.update((byte) 1);
            hash.update(bytes(part));
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
