package io.taffrail.gateway.http.route;

import io.taffrail.gateway.http.DryRunResult;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.IncompleteResponseException;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.ProxyErrors;
import io.taffrail.gateway.http.ResponseAbort;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a request's route in the {@link RouteTable}, checks its permission, calls its handler, and
 * turns exceptions into responses. A plain servlet, because Spring MVC's overhead exceeds the time
 * needed to process a record.
 */
public class RouteServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(RouteServlet.class);

    private final transient Map<String, Handler> handlers = new HashMap<>();

    @FunctionalInterface
    public interface Handler {
        void handle(HttpCall call, RouteMatch path)
                throws IOException, InterruptedException, ServletException;
    }

    /** Supplies the handler that the route table names. Call it before the servlet is in use. */
    public final void on(String name, Handler handler) {
        handlers.put(name, handler);
    }

    public final Set<String> handlerNames() {
        return Set.copyOf(handlers.keySet());
    }

    /** False if a GET changes something, so that its response must not be discarded. */
    protected boolean supportsHead() {
        return true;
    }

    protected void fail(HttpServletRequest request, HttpServletResponse response, Problem problem)
            throws IOException {
        ProxyErrors.respondByPath(request, response, problem);
    }

    @Override
    protected final void service(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        try {
            dispatch(
                    RouteTable.isInbound(request)
                            ? HttpCall.withoutQuery(request, response)
                            : new HttpCall(request, response));
        } catch (DryRunResult result) {
            new HttpCall(request, response).json(200, result.toJson());
        } catch (ProblemException e) {
            failOrAbort(request, response, e.problem());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failOrAbort(request, response, Problem.overloaded("the gateway is shutting down"));
        } catch (IncompleteResponseException e) {
            ResponseAbort.mark(request, e);
        } catch (IOException e) {
            // The client has disconnected, or the gateway whose response was being relayed.
            if (response.isCommitted()) {
                ResponseAbort.mark(request);
            }
            LOG.debug(
                    "{} {} ended: {}", request.getMethod(), request.getRequestURI(), e.toString());
        } catch (RuntimeException | ServletException e) {
            LOG.error("{} {} failed", request.getMethod(), request.getRequestURI(), e);

            failOrAbort(request, response, Problem.internalError());
        }
    }

    private void failOrAbort(
            HttpServletRequest request, HttpServletResponse response, Problem problem)
            throws IOException {
        if (response.isCommitted()) {
            ResponseAbort.mark(request);
        } else {
            fail(request, response, problem);
        }
    }

    private void dispatch(HttpCall call)
            throws IOException, InterruptedException, ServletException {
        List<String> segments = RouteTable.withoutContext(call.segments());
        RouteMatch path = RouteTable.find(call.method(), segments);
        Handler handler = path == null ? null : handlers.get(path.route().handler());
        if (path == null || handler == null || (call.method().equals("HEAD") && !supportsHead())) {
            throw new ProblemException(unmatched(call, segments));
        }
        authorize(call, path);
        handler.handle(call, path);
    }

    protected void authorize(HttpCall call, RouteMatch path) {
        if (path.route().requirement()
                        instanceof
                        RouteRequirement.Permission(var operation, var kind, String variable)
                && variable != null) {
            String name = path.get(variable);
            // A read can name several topics.
            if (operation == Operation.READ && kind == ResourceKind.TOPIC) {
                List.of(name.split(",", -1)).forEach(each -> call.require(operation, kind, each));
            } else {
                call.require(operation, kind, name);
            }
        }
    }

    private Problem unmatched(HttpCall call, List<String> path) {
        List<Route> siblings =
                RouteTable.withSameRoot(path).stream()
                        .filter(route -> handlers.containsKey(route.handler()))
                        .filter(route -> route.segments().size() == path.size())
                        .filter(route -> route.matchesStart(path, path.size() - 1))
                        .toList();
        String allowed =
                siblings.stream()
                        .filter(route -> route.matches(path))
                        .map(Route::method)
                        .collect(Collectors.joining(", "));
        if (!allowed.isEmpty()) {
            call.response().setHeader("Allow", allowed);
            return Problem.methodNotAllowed(call.method(), allowed);
        }
        String endings =
                siblings.stream()
                        .map(route -> route.segments().getLast())
                        .distinct()
                        .collect(Collectors.joining(", "));
        String advice = endings.isEmpty() ? "" : "end the path with one of " + endings + ", or ";
        return Problem.notFound(
                "no endpoint at %s: %ssee /openapi.json for the available endpoints"
                        .formatted(call.path(), advice));
    }
}
