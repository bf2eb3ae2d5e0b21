package io.taffrail.gateway.http;

import io.taffrail.gateway.json.JsonBytes;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Writes error responses in the v2 proxy format, {@code {"error_code","message"}}, or as
 * problem+json for clients that accept it.
 */
public final class ProxyErrors {

    public static final String MEDIA_TYPE = "application/vnd.kafka.v2+json";

    private static final Pattern PROXY_API_PATHS =
            Pattern.compile("/(topics|consumers|brokers|v3)(/.*)?");

    /** The paths below those prefixes that are not part of the proxy APIs. */
    private static final Pattern NATIVE_API_PATHS =
            Pattern.compile(
                    "/topics/[^/]*/(records|partitions/[^/]*/records(/[^/]*)?|table(/[^/]*)?|(queues|webhooks|inbound|scheduled)(/.*)?|sse|ack|ws|produce)/?");

    private static final String EVENT_STREAM = "text/event-stream";

    private ProxyErrors() {}

    /** Responds in the format of the API that the request's path belongs to. */
    public static void respondByPath(
            HttpServletRequest request, HttpServletResponse response, Problem problem)
            throws IOException {
        String path = request.getRequestURI();
        if (PROXY_API_PATHS.matcher(path).matches() && !NATIVE_API_PATHS.matcher(path).matches()) {
            respond(request, response, problem);
        } else {
            respondWithProblem(request, response, problem);
        }
    }

    public static void respond(
            HttpServletRequest request, HttpServletResponse response, Problem problem)
            throws IOException {
        if (isOptions(request, response, problem)) {
            return;
        }
        String accept = request.getHeader("Accept");
        if (accept != null && accept.contains(Problem.MEDIA_TYPE)) {
            respondWithProblem(request, response, problem);
            return;
        }
        var out = new JsonBytes(128);
        out.ascii("{\"error_code\":").number(problem.errorCode());
        out.ascii(",\"message\":").string(problem.detail());
        send(
                response,
                problem,
                problem.proxyStatus(),
                request.getRequestURI().startsWith("/v3/") ? "application/json" : MEDIA_TYPE,
                out.raw((byte) '}').toByteArray());
    }

    public static void respondWithProblem(
            HttpServletRequest request, HttpServletResponse response, Problem problem)
            throws IOException {
        if (problem.retryable() && isEventSource(request)) {
            // No blank line follows: it would dispatch an event, which can clear the last id.
            String retry =
                    "retry: "
                            + problem.retryAfterS() * 1_000
                            + "\n: "
                            + problem.detail().replaceAll("\\R", " ")
                            + "\n";
            response.setHeader("Cache-Control", "no-store");
            send(response, problem, 200, EVENT_STREAM, retry.getBytes(StandardCharsets.UTF_8));
        } else if (!isOptions(request, response, problem)) {
            byte[] body = problem.toJson(request.getRequestURI());
            send(response, problem, problem.status(), Problem.MEDIA_TYPE, body);
        }
    }

    /** An EventSource reconnects when a stream ends, but never after a status other than 200. */
    private static boolean isEventSource(HttpServletRequest request) {
        return "GET".equals(request.getMethod())
                && EVENT_STREAM.equals(request.getHeader("Accept"))
                && "no-cache".equals(request.getHeader("Cache-Control"));
    }

    /**
     * OPTIONS requests the supported methods, which a 405 response already lists in {@code Allow}.
     * It is therefore sent with status 200 instead.
     */
    private static boolean isOptions(
            HttpServletRequest request, HttpServletResponse response, Problem problem) {
        if (!request.getMethod().equals("OPTIONS") || problem.status() != 405) {
            return false;
        }
        response.setStatus(200);
        response.setContentLength(0);
        return true;
    }

    private static void send(
            HttpServletResponse response,
            Problem problem,
            int status,
            String mediaType,
            byte[] body)
            throws IOException {
        if (response.isCommitted()) {
            return;
        }
        if (problem.retryable()) {
            response.setHeader("Retry-After", Long.toString(problem.retryAfterS()));
        }
        response.setStatus(status);
        response.setContentType(mediaType);
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }
}
