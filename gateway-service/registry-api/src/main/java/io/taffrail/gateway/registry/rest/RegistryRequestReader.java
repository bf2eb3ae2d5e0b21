package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonFault;
import io.taffrail.schema.Compatibility;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaReference;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.Subject;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.rules.RegistryException;
import io.taffrail.schema.rules.SchemaRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Parses request bodies. */
final class RegistryRequestReader {

    private static final Logger LOG = LoggerFactory.getLogger(RegistryRequestReader.class);
    private static final JsonMapper JSON = new JsonMapper();
    private static final int UNKNOWN_MAX = 100;

    private static final Set<String> SCHEMA_FIELDS =
            Set.of(
                    "schema",
                    "schemaType",
                    "references",
                    "metadata",
                    "ruleSet",
                    "id",
                    "version",
                    "subject",
                    "guid",
                    "ts",
                    "schemaTagsToAdd",
                    "schemaTagsToRemove",
                    "propagateSchemaTags",
                    "deleted");

    private final BodyReader bodies;
    private final Set<String> unknown = ConcurrentHashMap.newKeySet();

    RegistryRequestReader(BodyReader bodies) {
        this.bodies = bodies;
    }

    SchemaRequest schema(RegistryRequest request, Subject user)
            throws IOException, InterruptedException {
        JsonNode body = object(request.call());
        boolean isSchemaItself =
                !body.has("schema") && (body.path("type").isString() || body.has("$schema"));
        if (isSchemaItself) {
            // The body is the schema file itself, without an envelope.
            SchemaType type = body.has("$schema") ? SchemaType.JSON : SchemaType.AVRO;
            return SchemaRequest.of(type, body.toString());
        }
        body.propertyNames().forEach(this::warnIfUnknown);
        UnsupportedFeatures.rejectTags(body);
        String typeName = text(body, "schemaType");
        SchemaType type = SchemaType.parse(typeName);
        if (type == null) {
            throw RegistryException.invalidSchema(
                    "Invalid schema type " + typeName + ": use AVRO, JSON or PROTOBUF");
        }
        return new SchemaRequest(
                schemaText(body.path("schema")),
                type,
                references(request, user, field(body, "references", JsonNode::isArray, "an array")),
                json(body, "metadata"),
                ruleSet(body, "ruleSet"),
                number(body, "id"),
                number(body, "version"));
    }

    /** An unknown field has no effect, so it is logged for the sender. */
    private void warnIfUnknown(String name) {
        boolean isNew =
                !SCHEMA_FIELDS.contains(name) && unknown.size() < UNKNOWN_MAX && unknown.add(name);
        if (isNew) {
            LOG.warn("the schema field \"{}\" has no effect in this registry", name);
        }
    }

    /** The schema may be a string, or inline JSON. */
    private static @Nullable String schemaText(JsonNode schema) {
        if (schema.isMissingNode() || schema.isNull()) {
            return null;
        }
        return schema.isString() ? schema.stringValue() : schema.toString();
    }

    private static List<SchemaReference> references(
            RegistryRequest request, Subject user, JsonNode list) {
        List<SchemaReference> references = new ArrayList<>();
        for (JsonNode each : list) {
            String name = text(each, "name");
            String subject = text(each, "subject");
            Integer version = number(each, "version");
            if (name == null || subject == null || version == null) {
                throw RegistryException.invalidSchema(
                        "invalid reference "
                                + each
                                + ": use {\"name\":..,\"subject\":..,\"version\":1}");
            }
            String used = Subject.within(user.context(), subject).text();
            RegistryImage image = request.registry().known();
            if (!new ReadableVersions(request, image, used)
                    .includes(
                            version > 0 ? image.versions(used).get(version) : image.latest(used))) {
                RegistryPermissions.requireVisible(request, used);
            }
            references.add(new SchemaReference(name, subject, version));
        }
        return references;
    }

    /** Parses settings. In a write request, the level is named {@code compatibility}. */
    SubjectConfig config(HttpCall call) throws IOException, InterruptedException {
        JsonNode body = object(call);
        Map<String, String> additional = new TreeMap<>();
        body.forEachEntry((name, value) -> {
            switch (name) {
                case "compatibility", "compatibilityLevel", "normalize", "alias" -> {
                    return;
                }
                case "compatibilityGroup" -> text(body, name);
                case "defaultMetadata", "overrideMetadata" -> json(body, name);
                case "defaultRuleSet", "overrideRuleSet" -> ruleSet(body, name);
                default -> UnsupportedFeatures.rejectSetting(name, value);
            }
            additional.put(name, value.toString());
        });
        String level = text(body, "compatibility");
        level = level == null ? text(body, "compatibilityLevel") : level;
        Compatibility compatibility = level == null ? null : Compatibility.parse(level);
        if (level != null && compatibility == null) {
            throw RegistryException.invalidCompatibility(level);
        }
        JsonNode normalize =
                field(
                        body,
                        "normalize",
                        value ->
                                value.isBoolean()
                                        || (value.isString()
                                                && value.stringValue().matches("true|false")),
                        "true or false");
        return new SubjectConfig(
                compatibility,
                normalize.isMissingNode() ? null : normalize.asBoolean(),
                text(body, "alias"),
                additional);
    }

    /** The text of one field of the body; empty if it is absent. */
    String textField(HttpCall call, String name) throws IOException, InterruptedException {
        String text = text(object(call), name);
        return text == null ? "" : text;
    }

    private JsonNode object(HttpCall call) throws IOException, InterruptedException {
        try (Body body = bodies.readControl(call.request())) {
            byte[] text = body.bytes();
            JsonFault fault = JsonFault.of(text, 0, text.length);
            if (fault != null) {
                throw new ProblemException(
                        Problem.badRequest("the body is not valid JSON at " + fault));
            }
            JsonNode object = JSON.readTree(text);
            if (!object.isObject()) {
                throw new ProblemException(
                        Problem.badRequest("the body is not an object: send {\"schema\":\"..\"}"));
            }
            return object;
        } catch (JacksonException e) {
            throw new ProblemException(
                    Problem.badRequest("the body cannot be parsed: " + e.getOriginalMessage()));
        }
    }

    /** A missing node if the field is absent or null. */
    private static JsonNode field(
            JsonNode node, String name, Predicate<JsonNode> isValid, String expected) {
        JsonNode value = node.path(name);
        if (value.isMissingNode() || value.isNull()) {
            return MissingNode.getInstance();
        }
        if (!isValid.test(value)) {
            String given = value.isContainer() ? "" : " " + value;
            throw new ProblemException(
                    Problem.badRequest("Invalid " + name + given + ". Use " + expected + "."));
        }
        return value;
    }

    private static @Nullable String text(JsonNode node, String name) {
        JsonNode value = field(node, name, JsonNode::isString, "a string");
        return value.isMissingNode() ? null : value.stringValue();
    }

    private static @Nullable Integer number(JsonNode node, String name) {
        JsonNode value =
                field(
                        node,
                        name,
                        each ->
                                each.isInt()
                                        || (each.isString()
                                                && each.stringValue().matches("-?[0-9]{1,9}")),
                        "an integer up to " + Integer.MAX_VALUE);
        return value.isMissingNode() ? null : value.asInt();
    }

    private static @Nullable String json(JsonNode node, String name) {
        JsonNode value = field(node, name, JsonNode::isObject, "an object");
        return value.isMissingNode() ? null : value.toString();
    }

    /** Rules are merged by name. */
    private static @Nullable String ruleSet(JsonNode node, String name) {
        String json = json(node, name);
        Set<String> names = new HashSet<>();
        for (JsonNode rules : node.path(name)) {
            for (JsonNode rule : rules) {
                String ruleName = text(rule, "name");
                if (ruleName == null || !names.add(ruleName)) {
                    throw RegistryException.invalidRuleSet(
                            "The rule "
                                    + rule
                                    + " has no name, or that of another rule: give it a unique name");
                }
            }
        }
        return json;
    }
}
