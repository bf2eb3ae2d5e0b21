package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.registry.Registry;
import io.taffrail.kernel.access.Operation;
import io.taffrail.schema.DataContract;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.Subject;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.format.ParsedSchema;
import io.taffrail.schema.rules.CompatibilityCheck;
import io.taffrail.schema.rules.Parsing;
import io.taffrail.schema.rules.RegistryException;
import io.taffrail.schema.rules.SchemaLookup;
import io.taffrail.schema.rules.SchemaRequest;
import io.taffrail.schema.rules.Scope;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code /compatibility}: whether a schema could be registered, without registering it. */
final class CompatibilityEndpoint {

    private final Registry registry;
    private final Parsing parsing;
    private final RegistryRequestReader requests;

    CompatibilityEndpoint(Registry registry, Parsing parsing, RegistryRequestReader requests) {
        this.registry = registry;
        this.parsing = parsing;
        this.requests = requests;
    }

    JsonNode check(RegistryRequest request) throws IOException, InterruptedException {
        boolean isForAll = request.size() == 4;
        Integer version = isForAll ? null : request.version(4);
        RegistryImage image = registry.current();
        Subject subject = request.subject(2, image);
        RegistryPermissions.require(request, Operation.DESCRIBE, subject.text());
        SchemaRequest wanted = requests.schema(request, subject);
        ParsedSchema next =
                new SchemaLookup(parsing).parse(image, subject, wanted, request.flag("normalize"));
        List<RegisteredSchema> before = before(image, subject.text(), isForAll, version);
        SubjectConfig config = Scope.config(image, subject.text());
        DataContract contract = wanted.contract().inherit(image.latest(subject.text()), config);
        List<String> incompatibilities =
                new CompatibilityCheck(parsing)
                        .incompatibilities(image, next, contract, before, config);

        return json(incompatibilities, request.flag("verbose"));
    }

    private static List<RegisteredSchema> before(
            RegistryImage image, String subject, boolean isForAll, @Nullable Integer version) {
        List<RegisteredSchema> all =
                image.versions(subject).values().stream()
                        .filter(each -> !each.isDeleted())
                        .toList();
        if (isForAll) {
            return all;
        }
        if (version == null) {
            return all.isEmpty() ? all : List.of(all.getLast());
        }
        if (all.isEmpty()) {
            throw RegistryException.unknownSubject(subject);
        }
        return all.stream()
                .filter(each -> each.version() == version)
                .findFirst()
                .map(List::of)
                .orElseThrow(() -> RegistryException.unknownVersion(version));
    }

    private static JsonNode json(List<String> incompatibilities, boolean isVerbose) {
        ObjectNode response =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("is_compatible", incompatibilities.isEmpty());
        if (isVerbose) {
            ArrayNode messages = response.putArray("messages");
            incompatibilities.forEach(messages::add);
        }
        return response;
    }
}
