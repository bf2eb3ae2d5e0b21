package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.http.DryRunResult;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.registry.Registry;
import io.taffrail.schema.rules.Parsing;
import io.taffrail.schema.rules.Refusal;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Everything under the registry's paths: calls what answers, and turns refusals into answers. */
public final class RegistryServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    /** The paths of the API; each has others below it. */
    public static final List<String> PATHS =
            List.of(
                    "/subjects",
                    "/schemas",
                    "/config",
                    "/mode",
                    "/compatibility",
                    "/contexts",
                    "/v1/metadata");

    private static final Logger LOG = LoggerFactory.getLogger(RegistryServlet.class);
    private static final String JSON = "application/json";
    private static final String REGISTRY_JSON = "application/vnd.schemaregistry.v1+json";

    private final transient Routes routes;

    /**
     * @param version of this build
     */
    public RegistryServlet(Registry registry, Parsing parsing, BodyReader bodies, String version) {
        var requests = new RequestReader(bodies);
        this.routes =
                new Routes(
                        registry,
                        new SubjectsEndpoint(registry, parsing, requests),
                        new SchemasEndpoint(registry, parsing),
                        new SettingsEndpoint(registry, requests),
                        new CompatibilityEndpoint(registry, parsing, requests),
                        new ContextsEndpoint(registry),
                        version);
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        try {
            var call = new HttpCall(request, response);
            RegistryRights.requireUser(call.caller());
            send(call, 200, routes.answer(call));
        } catch (DryRunResult result) {
            new HttpCall(request, response).json(200, result.toJson());
        } catch (Refusal refusal) {
            fail(request, response, refusal.code(), String.valueOf(refusal.getMessage()));
        } catch (ProblemException e) {
            Problem problem = e.problem();
            if (problem.retryable()) {
                response.setHeader("Retry-After", Long.toString(problem.retryAfterS()));
            }
            fail(request, response, problem.errorCode(), problem.detail());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            fail(request, response, 503, "the gateway is shutting down");
        } catch (IOException e) {
            LOG.debug(
                    "{} {} ended: {}", request.getMethod(), request.getRequestURI(), e.toString());
        } catch (RuntimeException e) {
            LOG.error("{} {} failed", request.getMethod(), request.getRequestURI(), e);
            fail(request, response, 500, "internal error in the gateway; see its log");
        }
    }

    private static void send(HttpCall call, int status, JsonNode answer) throws IOException {
        byte[] body = answer.toString().getBytes(java.nio.charset.StandardCharsets.UTF_8);
        call.send(status, mediaType(call.request()), body, body.length);
    }

    private static void fail(
            HttpServletRequest request, HttpServletResponse response, int code, String message)
            throws IOException {
        if (response.isCommitted()) {
            return;
        }
        boolean isOptions = code == 405 && request.getMethod().equals("OPTIONS");
        byte[] body =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("error_code", code)
                        .put("message", message)
                        .toString()
                        .getBytes(java.nio.charset.StandardCharsets.UTF_8);
        int hundredths = 100;
        response.setStatus(isOptions ? 200 : code > 999 ? code / hundredths : code);
        response.setContentType(mediaType(request));
        response.setContentLength(isOptions ? 0 : body.length);
        if (!isOptions) {
            response.getOutputStream().write(body);
        }
    }

    /** The registry's own type, unless the client wants plain JSON. */
    private static String mediaType(HttpServletRequest request) {
        String accept = request.getHeader("Accept");
        boolean isPlain =
                accept != null && accept.contains(JSON) && !accept.contains("schemaregistry");
        return isPlain ? JSON : REGISTRY_JSON;
    }
}
