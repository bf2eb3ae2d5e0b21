package io.taffrail.gateway.app.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.http.route.Route;
import io.taffrail.gateway.http.route.RouteTable;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.InvalidSchema;
import io.taffrail.schema.format.SchemaParser;
import io.taffrail.schema.format.SchemaSource;
import io.taffrail.schema.format.SchemaViolation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The served document, against which bodies are validated. An undeclared field is a violation. */
final class OpenApiDocument {
    private final JsonNode root;
    private final Map<Route, JsonNode> operations = new LinkedHashMap<>();

    OpenApiDocument(String json) {
        root = JsonMapper.shared().readTree(json);
        for (var path : root.get("paths").properties()) {
            for (var method : path.getValue().properties()) {
                operations.put(
                        RouteTable.of(method.getKey().toUpperCase(Locale.ROOT), path.getKey()),
                        method.getValue());
            }
        }
    }

    Map<Route, JsonNode> operations() {
        return operations;
    }

    /** The route with the fewest variables that matches a path. */
    Route route(String method, String path) {
        return operations.keySet().stream()
                .filter(route -> route.method().equals(method))
                .filter(route ->
                        path.replaceFirst("\\?.*", "")
                                .matches(route.pattern().replaceAll("\\{\\w+}", "[^/]+")))
                .min(
                        Comparator.comparingLong(
                                route -> route.pattern().chars().filter(c -> c == '{').count()))
                .orElseThrow(() -> new AssertionError(method + " " + path + " is not described"));
    }

    List<String> brokenReferences() {
        return root.findValuesAsString("$ref").stream()
                .filter(reference -> root.at(reference.substring(1)).isMissingNode())
                .toList();
    }

    /**
     * @param message a request body or a response of the document
     */
    List<String> violations(JsonNode message, String contentType, String body)
            throws InvalidSchema {
        if (message.isMissingNode()) {
            return List.of("is not described");
        }
        if (body.isEmpty()) {
            return List.of();
        }
        String mediaType = contentType.replaceFirst(";.*", "");
        JsonNode content = message.path("content");
        JsonNode schema = content.path(content.has(mediaType) ? mediaType : "*/*").path("schema");
        if (schema.isMissingNode()) {
            return List.of("has no type for " + mediaType);
        }
        if (!mediaType.endsWith("json") || schema.path("type").asString("").equals("string")) {
            return List.of();
        }
        ObjectNode whole = JsonMapper.shared().createObjectNode();
        whole.putArray("allOf").add(closed(schema, whole.putObject("definitions")));
        var codec = SchemaParser.parse(SchemaSource.of(SchemaType.JSON, whole.toString())).codec();
        List<String> violations = new ArrayList<>();
        for (String value : mediaType.endsWith("ndjson") ? body.lines().toList() : List.of(body)) {
            byte[] bytes = value.getBytes(UTF_8);
            try {
                codec.encode(bytes, 0, bytes.length, 0);
            } catch (SchemaViolation e) {
                violations.add(e.getMessage() + " in " + value);
            }
        }
        return violations;
    }

    /** A copy that allows no additional fields, with the types that it uses in the definitions. */
    private JsonNode closed(JsonNode schema, ObjectNode definitions) {
        JsonNode copy = schema.deepCopy();
        close(copy, definitions);
        return copy;
    }

    private void close(JsonNode node, ObjectNode definitions) {
        if (node instanceof ObjectNode object) {
            if (object.has("properties") && !object.has("additionalProperties")) {
                object.put("additionalProperties", false);
            }
            if (object.has("$ref")) {
                String reference = object.get("$ref").asString();
                String name = reference.substring(reference.lastIndexOf('/') + 1);
                object.put("$ref", "#/definitions/" + name);
                if (!definitions.has(name)) {
                    definitions.putNull(name);
                    definitions.set(name, closed(root.at(reference.substring(1)), definitions));
                }
            }
        }
        node.forEach(child -> close(child, definitions));
    }
}
