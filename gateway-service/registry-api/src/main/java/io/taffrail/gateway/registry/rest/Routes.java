package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.registry.Registry;
import io.taffrail.schema.Subject;
import io.taffrail.schema.rules.Refusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Which endpoint answers which path. */
final class Routes {

    private static final String CONTEXTS = "contexts";

    private final Registry registry;
    private final SubjectsEndpoint subjects;
    private final SchemasEndpoint schemas;
    private final SettingsEndpoint settings;
    private final CompatibilityEndpoint compatibility;
    private final ContextsEndpoint contexts;
    private final String version;

    Routes(
            Registry registry,
            SubjectsEndpoint subjects,
            SchemasEndpoint schemas,
            SettingsEndpoint settings,
            CompatibilityEndpoint compatibility,
            ContextsEndpoint contexts,
            String version) {
        this.registry = registry;
        this.subjects = subjects;
        this.schemas = schemas;
        this.settings = settings;
        this.compatibility = compatibility;
        this.contexts = contexts;
        this.version = version;
    }

    JsonNode answer(HttpCall call) throws IOException, InterruptedException {
        Unsupported.rejectParameters(call);
        List<String> path = new ArrayList<>(call.segments());
        String context = Subject.DEFAULT_CONTEXT;
        if (path.getFirst().equals(CONTEXTS)) {
            if (path.size() == 1) {
                return contexts.list(call);
            }
            String named = Subject.parseContext(path.get(1));
            if (named == null) {
                throw Refusal.invalidSubject(path.get(1));
            }
            if (path.size() == 2) {
                return contexts.delete(call, named);
            }
            // The rest of the path is meant within that context.
            context = named;
            path = path.subList(2, path.size());
        }
        return answer(new Scoped(registry, call, context, path));
    }

    private JsonNode answer(Scoped request) throws IOException, InterruptedException {
        return switch (request.segment(0)) {
            case "subjects" -> subjects.answer(request);
            case "schemas" -> schemas.answer(request);
            case "config" -> settings.config(request);
            case "mode" -> settings.mode(request);
            case "compatibility" -> compatibility.answer(request);
            case "v1" -> metadata(request);
            default -> throw request.unknown();
        };
    }

    private JsonNode metadata(Scoped request) {
        request.allow("GET");
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        return switch (request.segment(2)) {
            case "id" -> {
                answer.put("id", "");
                ObjectNode scope = answer.putObject("scope");
                scope.putArray("path");
                scope.putObject("clusters").put("schema-registry-cluster", "schema-registry");
                yield answer;
            }
            case "version" -> answer.put("version", version).put("commitId", "");
            default ->
                    throw new ProblemException(
                            Problem.notFound("no endpoint at " + request.call().path()));
        };
    }
}
