package io.taffrail.gateway.schema;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.schema.Affinity;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.ParsedSchema;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** This gateway's in-memory copy of the cluster's schemas. */
public interface KnownSchemas {

    /** For a gateway without a registry, where no topic has a schema. */
    KnownSchemas NONE = new NoSchemas();

    /**
     * A schema and the id that its records carry.
     *
     * @param encodingRejection why a gateway must not encode data with it, or null
     */
    record KnownSchema(int id, ParsedSchema schema, @Nullable String encodingRejection) {}

    /** A schema, and how closely it is related to a topic. */
    record RelatedSchema(KnownSchema schema, Affinity affinity) {}

    /**
     * A token that changes with every change of the registry, so that lookups can be cached until
     * then. Null until the registry is loaded.
     */
    @Nullable Object state();

    /**
     * Waits until everything that was registered at any gateway before the call is known. If that
     * takes too long, it returns with the current state.
     */
    void catchUp();

    /**
     * The latest schema of a subject or its alias, or empty if there is none. Rejected until the
     * registry is loaded, because a record could otherwise be stored without the schema that its
     * consumers expect.
     */
    CallResult<Optional<KnownSchema>> latest(String subject);

    /** An earlier version or another subject must not bypass a rule for the topic's records. */
    default KnownSchema forWritingTo(String topic, boolean isKey, KnownSchema schema) {
        TopicSubjects own = TopicSubjects.of(topic);
        KnownSchema checked = forSubject(isKey ? own.key() : own.value(), schema);
        if (RecordNames.of(schema.schema()) instanceof String name) {
            for (String subject : List.of(topic + "-" + name, name)) {
                // Another application can have a record of the same name.
                if (versions(subject)
                                instanceof
                                CallResult.Success<SortedMap<Integer, KnownSchema>>(var versions)
                        && versions.values().stream().anyMatch(each -> each.id() == schema.id())) {
                    checked = forSubject(subject, checked);
                }
            }
        }
        return checked;
    }

    /** An earlier version must not bypass a rule that the subject has gained since. */
    default KnownSchema forSubject(String subject, KnownSchema schema) {
        return schema.encodingRejection() == null
                        && latest(subject)
                                instanceof CallResult.Success<Optional<KnownSchema>>(var latest)
                        && latest.map(KnownSchema::encodingRejection).orElse(null)
                                instanceof String why
                ? new KnownSchema(
                        schema.id(),
                        schema.schema(),
                        "is not the latest of subject %s, which %s".formatted(subject, why))
                : schema;
    }

    /** Like {@code latest}, for a specific version. */
    CallResult<Optional<KnownSchema>> version(String subject, int version);

    /** Like {@code latest}, for all versions that are not deleted, by version number. */
    CallResult<SortedMap<Integer, KnownSchema>> versions(String subject);

    /**
     * False only if no schema that was registered before the call can apply to the topic's keys.
     * Rejected until the registry is loaded.
     */
    default CallResult<Boolean> mayEncodeKeys(String topic) {
        return CallResult.of(true);
    }

    /** Whether the subject has soft-deleted versions, which stored records may still use. */
    default boolean hasDeletedVersions(String subject) {
        return false;
    }

    /**
     * Whether a subject has the schema with that id, including soft-deleted versions. Brokers make
     * the same check if a topic's settings require it.
     */
    boolean isRegisteredUnder(String subject, int id);

    /**
     * The schema with the id that a record carries, or null. Waits briefly for an unknown id,
     * because it may have just been registered.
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

    /** Registers a schema under a subject, unless it is already registered. Blocks on the log. */
    CallResult<KnownSchema> register(String subject, SchemaType type, String text);
}
