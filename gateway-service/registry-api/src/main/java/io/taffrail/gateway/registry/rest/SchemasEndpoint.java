package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.registry.Registry;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.Subject;
import io.taffrail.schema.rules.Parsing;
import io.taffrail.schema.rules.RegistryException;
import io.taffrail.schema.rules.SchemaLookup;
import java.util.List;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code /schemas}: lookups by the ids in records. A known schema is returned without catching up
 * with the log.
 */
final class SchemasEndpoint {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final Registry registry;
    private final Parsing parsing;

    SchemasEndpoint(Registry registry, Parsing parsing) {
        this.registry = registry;
        this.parsing = parsing;
    }

    JsonNode list(RegistryRequest request) {
        ArrayNode response = NODES.arrayNode();
        RegistryImage image = registry.current();
        var responses = new SchemaResponses(request, parsing, image);
        new Listing(request)
                .schemas(image)
                .forEach(schema -> response.add(responses.version(schema)));
        return response;
    }

    static JsonNode types() {
        ArrayNode response = NODES.arrayNode();
        for (SchemaType type : List.of(SchemaType.JSON, SchemaType.PROTOBUF, SchemaType.AVRO)) {
            response.add(type.name());
        }
        return response;
    }

    JsonNode byId(RegistryRequest request) {
        int id = request.id(2);
        RegistryImage image = registry.known();
        RegisteredSchema schema = SchemaLookup.byId(image, id, request.querySubject(image));
        boolean isChanging = request.size() == 4 && !request.segment(3).equals("schema");
        if (schema == null || isChanging) {
            image = registry.current();
            schema = SchemaLookup.byId(image, id, request.querySubject(image));
        }
        if (schema == null) {
            throw RegistryException.unknownSchema(id);
        }
        return switch (request.segment(3)) {
            case "" ->
                    withHighestId(
                            request,
                            image,
                            new SchemaResponses(request, parsing, image).ofId(schema));
            case "schema" -> new SchemaResponses(request, parsing, image).schemaOnly(schema);
            case "subjects" -> subjects(request, matchingVersions(request, image, schema));
            default -> versions(request.page(matchingVersions(request, image, schema).stream()));
        };
    }

    private static ObjectNode withHighestId(
            RegistryRequest request, RegistryImage image, ObjectNode response) {
        return request.flag("fetchMaxId")
                ? response.put("maxId", image.lastId(request.context()))
                : response;
    }

    private static List<RegisteredSchema> matchingVersions(
            RegistryRequest request, RegistryImage image, RegisteredSchema schema) {
        boolean isDeletedToo = request.flag("deleted");
        Subject subject = request.querySubject(image);
        return image.versionsOf(Subject.parse(schema.subject()).context(), schema.id()).stream()
                .filter(each -> isDeletedToo || !each.isDeleted())
                .filter(each ->
                        subject == null
                                || subject.name().isEmpty()
                                || Subject.parse(each.subject()).name().equals(subject.name()))
                .filter(each -> RegistryPermissions.maySee(request, each.subject()))
                .toList();
    }

    private static JsonNode subjects(RegistryRequest request, List<RegisteredSchema> matches) {
        ArrayNode response = NODES.arrayNode();
        request.page(matches.stream().map(RegisteredSchema::subject).distinct())
                .forEach(response::add);
        return response;
    }

    private static JsonNode versions(List<RegisteredSchema> matches) {
        ArrayNode response = NODES.arrayNode();
        matches.forEach(each ->
                response.addObject().put("subject", each.subject()).put("version", each.version()));
        return response;
    }

    JsonNode byGuid(RegistryRequest request) {
        UUID guid = guid(request.segment(2));
        RegistryImage image = registry.current();
        ArrayNode ids = NODES.arrayNode();
        RegisteredSchema any = null;
        for (String context : SchemaLookup.contexts(image)) {
            Integer id = image.idOf(context, guid);
            if (id != null) {
                ids.addObject().put("context", context).put("id", id);
                any = any == null ? image.schema(context, id) : any;
            }
        }
        if (any == null) {
            throw RegistryException.unknownSchema(request.segment(2));
        }
        return request.segment(3).equals("ids")
                ? ids
                : new SchemaResponses(request, parsing, image).ofId(any);
    }

    private static UUID guid(String text) {
        try {
            return UUID.fromString(text);
        } catch (IllegalArgumentException e) {
            throw RegistryException.unknownSchema(text);
        }
    }
}
