package io.taffrail.systemtest.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.InvalidSchema;
import io.taffrail.schema.format.SchemaParser;
import io.taffrail.schema.format.SchemaSource;
import io.taffrail.schema.format.SchemaViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Matches frames against the served document. An undeclared field is a mismatch. */
final class AsyncApiDocument {
    private final JsonNode root;
    private final JsonNode definitions;

    AsyncApiDocument(JsonNode root) {
        this.root = root;
        this.definitions =
                JsonMapper.shared()
                        .readTree(
                                root.at("/components/schemas")
                                        .toString()
                                        .replace("#/components/schemas/", "#/definitions/"));
        definitions.forEach(AsyncApiDocument::close);
    }

    private static void close(JsonNode node) {
        if (node instanceof ObjectNode object
                && object.has("properties")
                && !object.has("additionalProperties")) {
            object.put("additionalProperties", false);
        }
        node.forEach(AsyncApiDocument::close);
    }

    List<String> brokenReferences() {
        return root.findValuesAsString("$ref").stream()
                .filter(reference -> root.at(reference.substring(1)).isMissingNode())
                .toList();
    }

    /** Every schema of a frame, once for each of its types, such as {@code SignalFrame pong}. */
    Set<String> frames() {
        Set<String> frames = new TreeSet<>();
        for (String union : List.of("ClientFrame", "ServerFrame")) {
            for (String name : alternatives(root.at("/components/schemas/" + union))) {
                types(name).forEach(type -> frames.add(name + " " + type));
            }
        }
        return frames;
    }

    /**
     * The schemas that describe the frame, named as in {@link #frames}.
     *
     * @param action the gateway's action: send or receive
     */
    List<String> matches(String address, String action, JsonNode frame) throws InvalidSchema {
        String type = frame.path("type").asString("");
        List<String> matches = new ArrayList<>();
        for (JsonNode operation : root.get("operations")) {
            if (operation.get("action").asString().equals(action)
                    && resolve(operation.get("channel"))
                            .get("address")
                            .asString()
                            .equals(address)) {
                for (JsonNode message : operation.get("messages")) {
                    for (String name : alternatives(resolve(message).get("payload"))) {
                        if ((types(name).isEmpty() || types(name).contains(type))
                                && isValid(name, frame)) {
                            matches.add(name + " " + type);
                        }
                    }
                }
            }
        }
        return matches;
    }

    private List<String> types(String schema) {
        return definitions
                .get(schema)
                .at("/properties/type/enum")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    private List<String> alternatives(JsonNode schema) {
        JsonNode union = resolve(schema).path("anyOf");
        return (union.isMissingNode() ? schema : union)
                .findValuesAsString("$ref").stream()
                        .map(reference -> reference.replaceFirst(".*/", ""))
                        .toList();
    }

    private JsonNode resolve(JsonNode node) {
        return node.has("$ref") ? resolve(root.at(node.get("$ref").asString().substring(1))) : node;
    }

    private boolean isValid(String name, JsonNode frame) throws InvalidSchema {
        ObjectNode schema = JsonMapper.shared().createObjectNode().set("definitions", definitions);
        schema.putArray("allOf").addObject().put("$ref", "#/definitions/" + name);
        byte[] bytes = frame.toString().getBytes(UTF_8);
        try {
            SchemaParser.parse(SchemaSource.of(SchemaType.JSON, schema.toString()))
                    .codec()
                    .encode(bytes, 0, bytes.length, 0);
            return true;
        } catch (SchemaViolation mismatch) {
            return false;
        }
    }
}
