package io.taffrail.schema;

import io.taffrail.schema.RegistryEntry.ConfigWritten;
import io.taffrail.schema.RegistryEntry.ContextWritten;
import io.taffrail.schema.RegistryEntry.IdsReserved;
import io.taffrail.schema.RegistryEntry.ModeWritten;
import io.taffrail.schema.RegistryEntry.Other;
import io.taffrail.schema.RegistryEntry.SchemaRemoved;
import io.taffrail.schema.RegistryEntry.SchemaWritten;
import io.taffrail.schema.RegistryEntry.SubjectCleared;
import io.taffrail.schema.RegistryEntry.SubjectDeleted;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes the records of the registry's topic in Confluent's format, so that the topic can be
 * copied in either direction. Keys are byte-identical to Confluent's, because the topic is
 * compacted.
 */
public final class RegistryEntryCodec {

    static final JsonMapper JSON = new JsonMapper();
    static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final int MAGIC = 0;
    private static final int SCHEMA_MAGIC = 1;
    private static final String LAST_IDS = "lastIds";
    private static final String TENANT = "default";

    private RegistryEntryCodec() {}

    /** A stored record. A null value is a tombstone. */
    public record Stored(byte[] key, byte @Nullable [] value) {}

    /** The record is not a valid registry entry. */
    public static final class UnreadableEntry extends Exception {
        private static final long serialVersionUID = 1L;

        UnreadableEntry(String message, @Nullable Throwable cause) {
            super(message, cause, false, false);
        }
    }

    public static Stored write(RegistryEntry entry) {
        return switch (entry) {
            case SchemaWritten(RegisteredSchema schema) ->
                    stored(schemaKey(schema.subject(), schema.version()), SchemaJson.write(schema));
            case SchemaRemoved(String subject, int version) ->
                    stored(schemaKey(subject, version), null);
            case SubjectDeleted(String subject, int lastVersion) ->
                    stored(
                            key("DELETE_SUBJECT", subject),
                            NODES.objectNode().put("subject", subject).put("version", lastVersion));
            case SubjectCleared(String subject) ->
                    stored(key("CLEAR_SUBJECT", subject), subjectValue(subject));
            case ConfigWritten(String subject, SubjectConfig config) ->
                    stored(
                            key("CONFIG", subject),
                            config == null
                                    ? null
                                    : ConfigJson.write(subjectValue(subject), config));
            case ModeWritten(String subject, Mode mode) ->
                    stored(
                            key("MODE", subject),
                            mode == null ? null : subjectValue(subject).put("mode", mode.name()));
            case ContextWritten(String context, boolean isRemoved) ->
                    stored(
                            contextKey(context),
                            isRemoved
                                    ? null
                                    : NODES.objectNode()
                                            .put("tenant", TENANT)
                                            .put("context", context));
            case IdsReserved(var lastIds) -> {
                ObjectNode value = NODES.objectNode();
                ObjectNode ids = value.putObject(LAST_IDS);
                lastIds.forEach(ids::put);
                yield stored(NODES.objectNode().put("keytype", "NOOP").put("magic", MAGIC), value);
            }
            case Other(String kind) ->
                    throw new IllegalArgumentException(kind + " is only read, never written");
        };
    }

    private static Stored stored(ObjectNode key, @Nullable ObjectNode value) {
        return new Stored(
                JSON.writeValueAsBytes(key), value == null ? null : JSON.writeValueAsBytes(value));
    }

    private static ObjectNode schemaKey(String subject, int version) {
        return NODES.objectNode()
                .put("keytype", "SCHEMA")
                .put("subject", subject)
                .put("version", version)
                .put("magic", SCHEMA_MAGIC);
    }

    private static ObjectNode contextKey(String context) {
        return NODES.objectNode()
                .put("keytype", "CONTEXT")
                .put("tenant", TENANT)
                .put("context", context)
                .put("magic", MAGIC);
    }

    private static ObjectNode key(String kind, @Nullable String subject) {
        ObjectNode key = NODES.objectNode().put("keytype", kind);
        if (subject != null) {
            key.put("subject", subject);
        }
        return key.put("magic", MAGIC);
    }

    private static ObjectNode subjectValue(@Nullable String subject) {
        ObjectNode value = NODES.objectNode();
        return subject == null ? value : value.put("subject", subject);
    }

    public static RegistryEntry read(byte[] key, byte @Nullable [] value) throws UnreadableEntry {
        try {
            JsonNode keyNode = JSON.readTree(key);
            JsonNode valueNode =
                    value == null || value.length == 0 ? NODES.missingNode() : JSON.readTree(value);
            return read(keyNode, valueNode);
        } catch (JacksonException | IllegalArgumentException e) {
            throw new UnreadableEntry(
                    "a record of the registry's topic cannot be read: " + e.getMessage(), e);
        }
    }

    private static RegistryEntry read(JsonNode key, JsonNode value) {
        String kind = key.path("keytype").asString("");
        String subject = text(key, "subject");
        boolean isGone = !value.isObject();
        return switch (kind) {
            case "SCHEMA" -> {
                int version = key.path("version").asInt();
                String name = subject == null ? "" : subject;
                yield isGone
                        ? new SchemaRemoved(name, version)
                        : new SchemaWritten(SchemaJson.read(name, version, value));
            }
            case "DELETE_SUBJECT" ->
                    isGone || subject == null
                            ? new Other(kind)
                            : new SubjectDeleted(subject, value.path("version").asInt());
            case "CLEAR_SUBJECT" -> isGone ? new Other(kind) : new SubjectCleared(subject);
            case "CONFIG" -> new ConfigWritten(subject, isGone ? null : ConfigJson.read(value));
            case "MODE" ->
                    new ModeWritten(
                            subject,
                            isGone ? null : Mode.parse(value.path("mode").asString("READWRITE")));
            case "CONTEXT" -> {
                String context = text(key, "context");
                yield context == null ? new Other(kind) : new ContextWritten(context, isGone);
            }
            case "NOOP" -> {
                var lastIds = new java.util.TreeMap<String, Integer>();
                value.path(LAST_IDS)
                        .forEachEntry((context, id) -> lastIds.put(context, id.asInt()));
                yield lastIds.isEmpty() ? new Other(kind) : new IdsReserved(lastIds);
            }
            default -> new Other(kind);
        };
    }

    static @Nullable String text(JsonNode node, String name) {
        JsonNode field = node.path(name);
        return field.isString() ? field.stringValue() : null;
    }
}
