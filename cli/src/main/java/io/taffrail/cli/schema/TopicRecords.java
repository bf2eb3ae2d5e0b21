package io.taffrail.cli.schema;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.schema.SchemaIdPrefix;
import io.taffrail.schema.format.InputEncoder;
import io.taffrail.schema.format.SchemaViolation;
import io.taffrail.schema.lookup.RegistrySchemas.Numbered;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serializes keys and values with the schemas of a topic.
 *
 * @param keys empty if keys have no schema
 * @param values empty if values have no schema
 * @param hasKeyVersions whether the topic is compacted and its key schema has several versions
 */
public record TopicRecords(
        Optional<Numbered> keys, Optional<Numbered> values, boolean hasKeyVersions) {

    /** For a topic without schemas. */
    public static final TopicRecords PLAIN =
            new TopicRecords(Optional.empty(), Optional.empty(), false);

    public static TopicRecords of(ClusterSchemas schemas, String topic, boolean isCompacted) {
        // The list of subjects omits aliases, so each subject is requested.
        Optional<Numbered> keys = schemas.latest(topic + "-key");
        return new TopicRecords(
                keys,
                schemas.latest(topic + "-value"),
                isCompacted && keys.isPresent() && schemas.versionCount(topic + "-key") > 1);
    }

    /**
     * @param place the location in the input, for the message if the key does not match the schema
     */
    public byte @Nullable [] key(byte @Nullable [] key, String place) {
        return encoded(key, keys, place, "key");
    }

    public byte @Nullable [] value(byte @Nullable [] value, String place) {
        return encoded(value, values, place, "value");
    }

    /** Whether the value matches the schema, if there is one. */
    public boolean acceptsValue(byte[] value) {
        try {
            value(value, "");
            return true;
        } catch (CommandFailure violation) {
            return false;
        }
    }

    private static byte @Nullable [] encoded(
            byte @Nullable [] data, Optional<Numbered> schema, String place, String part) {
        if (data == null
                || schema.isEmpty()
                || SchemaIdPrefix.of(data, 0, data.length) != SchemaIdPrefix.NONE) {
            return data;
        }
        Numbered with = schema.get();
        if (with.encodingRejection() instanceof String why) {
            throw new CommandFailure(
                    "%s: the %s cannot be encoded, because schema %s %s"
                            .formatted(place, part, with.id(), why));
        }
        try {
            byte[] record = new InputEncoder(with.schema()).encode(data, SchemaIdPrefix.SIZE_BYTES);
            SchemaIdPrefix.put(record, with.id());
            return record;
        } catch (SchemaViolation e) {
            throw new CommandFailure(
                    "%s: the %s does not match schema %s: %s"
                            .formatted(place, part, with.id(), e.getMessage()));
        }
    }
}
