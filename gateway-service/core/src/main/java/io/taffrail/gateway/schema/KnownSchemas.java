package io.taffrail.gateway.schema;

import io.taffrail.gateway.link.Answer;
import io.taffrail.schema.Affinity;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.ParsedSchema;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The schemas of the cluster, as this gateway has them in memory. */
public interface KnownSchemas {

    /** Of a gateway without a registry: no topic has a schema. */
    KnownSchemas NONE = new NoSchemas();

    /** A schema and the id that its records carry. */
    record KnownSchema(int id, ParsedSchema schema) {}

    /** A schema, and how closely it is related to a topic. */
    record RelatedSchema(KnownSchema schema, Affinity affinity) {}

    /**
     * Another object after each change of what is registered, so that answers can be kept until
     * then; null as long as it is not known what is.
     */
    @Nullable Object state();

    /**
     * Waits until all is known that was registered before the call, at any gateway. When that takes
     * long, what is known has to do.
     */
    void catchUp();

    /**
     * The newest schema of a subject or its alias, or none when it has no schema. Refused as long
     * as it is not known which: a record would be stored without the schema that its readers
     * expect.
     */
    Answer<Optional<KnownSchema>> latest(String subject);

    /** The same of one version. */
    Answer<Optional<KnownSchema>> version(String subject, int version);

    /** The same of all versions that are not deleted, by their numbers. */
    Answer<SortedMap<Integer, KnownSchema>> versions(String subject);

    /** Whether the subject has soft-deleted versions, which stored records may still use. */
    default boolean hasDeletedVersions(String subject) {
        return false;
    }

    /**
     * Whether a subject has the schema with that id, also as a version that is deleted but may come
     * back. Brokers ask the same where a topic's settings say so.
     */
    boolean isOf(String subject, int id);

    /**
     * By the id that a record carries; null when no schema has it. Waits for a moment when it is
     * not known, since it may have been registered just now.
     */
    @Nullable KnownSchema byId(int id);

    /** The schema that a record header names, or null. Waits like {@link #byId}. */
    @Nullable KnownSchema byHeader(SchemaHeader header);

    /** The schema for an id in the keys or values of a topic, or null. Waits like {@link #byId}. */
    @Nullable RelatedSchema inTopic(String topic, boolean isKey, int id);

    /**
     * Whether the permissions on a topic cover a subject that is named after a record type.
     *
     * @param added the schema to register, or null to read the subject
     */
    default boolean belongsTo(String topic, String subject, @Nullable ParsedSchema added) {
        return false;
    }

    /** Registers a schema under a subject, unless it is there already. Waits for the log. */
    Answer<KnownSchema> register(String subject, SchemaType type, String text);
}
