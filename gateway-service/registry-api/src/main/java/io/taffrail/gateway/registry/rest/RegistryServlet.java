package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.route.RouteMatch;
import io.taffrail.gateway.http.route.RouteServlet;
import io.taffrail.gateway.registry.Registry;
import io.taffrail.schema.Subject;
import io.taffrail.schema.rules.Parsing;
import io.taffrail.schema.rules.RegistryException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maps the schema registry's routes to its endpoints, and writes errors in the registry's format.
 */
public final class RegistryServlet extends RouteServlet {
    private static final long serialVersionUID = 1L;

    /** The path prefixes of the API. */
    public static final List<String> PATHS =
            List.of(
                    "/subjects",
                    "/schemas",
                    "/config",
                    "/mode",
                    "/compatibility",
                    "/contexts",
                    "/v1/metadata");

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final String JSON = "application/json";
    private static final String REGISTRY_JSON = "application/vnd.schemaregistry.v1+json";

    private final transient Registry registry;

    @FunctionalInterface
    private interface Endpoint {
        JsonNode handle(RegistryRequest request) throws IOException, InterruptedException;
    }

    /**
     * @param version the version of this build
     */
    public RegistryServlet(Registry registry, Parsing parsing, BodyReader bodies, String version) {
        this.registry = registry;
        var requests = new RegistryRequestReader(bodies);
        var subjects = new SubjectsEndpoint(registry, parsing, requests);
        var schemas = new SchemasEndpoint(registry, parsing);
        var settings = new SettingsEndpoint(registry, requests);
        var compatibility = new CompatibilityEndpoint(registry, parsing, requests);
        var contexts = new ContextsEndpoint(registry);
        serve("subjects.list", subjects::list);
        serve("subjects.look-up", subjects::lookUp);
        serve("subjects.delete", subjects::deleteSubject);
        serve("subjects.versions", subjects::versions);
        serve("subjects.register", subjects::register);
        serve("subjects.version", subjects::version);
        serve("subjects.delete-version", subjects::deleteVersion);
        serve("subjects.schema", subjects::schema);
        serve("subjects.referenced-by", subjects::referencedBy);
        serve("subjects.metadata", subjects::latestWith);
        serve("schemas.list", schemas::list);
        serve("schemas.types", _ -> SchemasEndpoint.types());
        serve("schemas.by-id", schemas::byId);
        serve("schemas.by-guid", schemas::byGuid);
        serve("schemas.config", settings::config);
        serve("schemas.mode", settings::mode);
        serve("schemas.compatibility", compatibility::check);
        serve("contexts.list", contexts::list);
        serve("contexts.delete", contexts::delete);
        serve("registry.id", _ -> id());
        serve("registry.deployment", _ -> NODES.objectNode().set("attributes", NODES.arrayNode()));
        serve(
                "registry.version",
                _ -> NODES.objectNode().put("version", version).put("commitId", ""));
    }

    private void serve(String name, Endpoint endpoint) {
        on(
                name,
                (call, path) -> {
                    UnsupportedFeatures.rejectParameters(call);
                    try {
                        byte[] body =
                                bytes(
                                        endpoint.handle(
                                                new RegistryRequest(
                                                        registry,
                                                        call,
                                                        context(call),
                                                        path.segments())));
                        call.send(200, mediaType(call.request()), body, body.length);
                    } catch (RegistryException rejection) {
                        fail(
                                call.request(),
                                call.response(),
                                rejection.code(),
                                String.valueOf(rejection.getMessage()));
                    }
                });
    }

    private static String context(HttpCall call) {
        List<String> path = call.segments();
        if (path.size() < 2 || !path.getFirst().equals("contexts")) {
            return Subject.DEFAULT_CONTEXT;
        }
        String context = Subject.parseContext(path.get(1));
        if (context == null) {
            throw RegistryException.invalidSubject(path.get(1));
        }
        return context;
    }

    private static JsonNode id() {
        ObjectNode response = NODES.objectNode().put("id", "");
        ObjectNode scope = response.putObject("scope");
        scope.putArray("path");
        scope.putObject("clusters").put("schema-registry-cluster", "schema-registry");
        return response;
    }

    /** The endpoints check the permission, because it applies to the topic behind an alias. */
    @Override
    protected void authorize(HttpCall call, RouteMatch path) {
        RegistryPermissions.requireUser(call.caller());
    }

    @Override
    protected void fail(HttpServletRequest request, HttpServletResponse response, Problem problem)
            throws IOException {
        if (problem.retryable()) {
            response.setHeader("Retry-After", Long.toString(problem.retryAfterS()));
        }
        fail(request, response, problem.errorCode(), problem.detail());
    }

    private static void fail(
            HttpServletRequest request, HttpServletResponse response, int code, String message)
            throws IOException {
        if (response.isCommitted()) {
            return;
        }
        boolean isOptions = code == 405 && request.getMethod().equals("OPTIONS");
        byte[] body =
                isOptions
                        ? new byte[0]
                        : bytes(NODES.objectNode().put("error_code", code).put("message", message));
        response.setStatus(isOptions ? 200 : code > 999 ? code / 100 : code);
        response.setContentType(mediaType(request));
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }

    private static byte[] bytes(JsonNode json) {
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** The registry's own media type, unless the client requests plain JSON. */
    private static String mediaType(HttpServletRequest request) {
        String accept = request.getHeader("Accept");
        boolean isPlain =
                accept != null && accept.contains(JSON) && !accept.contains("schemaregistry");
        return isPlain ? JSON : REGISTRY_JSON;
    }
}
