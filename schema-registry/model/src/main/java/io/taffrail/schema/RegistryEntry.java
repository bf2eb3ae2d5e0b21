package io.taffrail.schema;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One record of the registry's topic, which changes the image. */
public sealed interface RegistryEntry {

    /** The new state of a version of a subject. */
    record SchemaWritten(RegisteredSchema schema) implements RegistryEntry {}

    /** A version is permanently deleted. */
    record SchemaRemoved(String subject, int version) implements RegistryEntry {}

    /** The versions of a subject up to the given one are soft-deleted. */
    record SubjectDeleted(String subject, int lastVersion) implements RegistryEntry {}

    /** The soft-deleted versions in the subject or context are permanently deleted. */
    record SubjectCleared(@Nullable String subject) implements RegistryEntry {}

    /**
     * @param subject a subject or context, or null for the whole registry
     * @param config null to inherit the settings of the enclosing scope again
     */
    record ConfigWritten(@Nullable String subject, @Nullable SubjectConfig config)
            implements RegistryEntry {}

    /** Sets or removes a mode, with the same scopes as {@link ConfigWritten}. */
    record ModeWritten(@Nullable String subject, @Nullable Mode mode) implements RegistryEntry {}

    record ContextWritten(String context, boolean isRemoved) implements RegistryEntry {}

    /**
     * The highest ids so far, by context. Deleting a schema removes its id from the log, and an id
     * must not be reused for another schema.
     */
    record IdsReserved(Map<String, Integer> lastIds) implements RegistryEntry {}

    /** An entry that this build ignores. It stays in the topic. */
    record Other(String kind) implements RegistryEntry {}
}
