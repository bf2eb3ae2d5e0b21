package io.taffrail.gateway.tomcat;

import io.taffrail.gateway.http.Problem;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;

/**
 * Divides the requests in progress ({@link GatewayEndpoint}) into nested shares. Long polls leave
 * room for uploads, both leave room for short requests, and all leave room for health checks and
 * metrics.
 */
final class RequestShareValve extends ValveBase {

    private static final Set<String> MONITORING =
            Set.of(
                    "/healthz",
                    "/healthy",
                    "/readyz",
                    "/ready",
                    "/status/ready",
                    "/_health",
                    "/metrics");

    /** Enough for a burst of short requests to end. */
    private static final long WAIT_MS = 1_000;

    private static final int POLLS = 0;
    private static final int UPLOADS = 1;
    private static final int OTHERS = 2;

    private final List<Share> shares =
            List.of(
                    Share.of("long polls", 5),
                    Share.of("uploads and long polls", 6),
                    Share.of("requests", 7));

    private record Share(String name, int max, Semaphore permits) {
        static Share of(String name, int eighths) {
            int max = GatewayEndpoint.REQUESTS_MAX / 8 * eighths;
            return new Share(name, max, new Semaphore(max));
        }
    }

    RequestShareValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        // Tomcat has already rejected a request that it could not parse.
        int first = response.isError() ? shares.size() : firstShare(request);
        int next = first;
        try {
            for (; next < shares.size(); next++) {
                if (acquire(shares.get(next).permits(), request)) {
                    continue;
                }
                if (first == UPLOADS && next == UPLOADS && !isUploading(request, true)) {
                    // Its body was only sent separately from its headers.
                    first = OTHERS;
                } else {
                    reject(request, response, shares.get(next));
                    return;
                }
            }
            getNext().invoke(request, response);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            reject(request, response, shares.get(next));
        } finally {
            for (int i = first; i < next; i++) {
                shares.get(i).permits().release();
            }
        }
    }

    private static boolean acquire(Semaphore permits, Request request) throws InterruptedException {
        // The endpoint limits only the HTTP/1.1 requests that wait here.
        boolean mayWait =
                !permits.hasQueuedThreads()
                        || !RequestConnection.isHttp2(request)
                        || permits.getQueueLength() < GatewayEndpoint.REQUESTS_MAX / 16;
        return permits.tryAcquire(mayWait ? WAIT_MS : 0, TimeUnit.MILLISECONDS);
    }

    /** With HTTP/2, a stream of records remains a request in progress. */
    private static boolean isHttp2Stream(Request request) {
        if (!RequestConnection.isHttp2(request) || !"GET".equals(request.getMethod())) {
            return false;
        }
        String accepted = String.valueOf(request.getHeader("Accept"));
        return request.getRequestURI().endsWith("/sse")
                || accepted.contains("event-stream")
                || accepted.contains("ndjson")
                || accepted.contains("jsonl");
    }

    private int firstShare(Request request) {
        String path = request.getRequestURI();
        boolean isUploading = isUploading(request, false);
        if (!isUploading && (path.startsWith("/actuator/") || MONITORING.contains(path))) {
            return shares.size();
        }
        String query = request.getQueryString();
        if ((query != null && (query.contains("wait=") || query.contains("timeout=")))
                || String.valueOf(request.getHeader("Prefer")).contains("wait")
                || isHttp2Stream(request)
                || (path.startsWith("/consumers/") && "GET".equals(request.getMethod()))) {
            return POLLS;
        }
        return isUploading ? UPLOADS : OTHERS;
    }

    /**
     * Whether Tomcat's buffer has less than the whole body.
     *
     * @param mayRead whether to read what has arrived on the socket first
     */
    static boolean isUploading(Request request, boolean mayRead) {
        long length = request.getContentLengthLong();
        if (length <= 0) {
            return RequestConnection.isHttp2(request)
                    ? length < 0 && !request.isFinished()
                    : request.getHeader("Transfer-Encoding") != null;
        }
        request.getCoyoteRequest().action(ActionCode.AVAILABLE, mayRead);
        return request.getCoyoteRequest().getAvailable() < length;
    }

    private static void reject(Request request, Response response, Share share) throws IOException {
        Problem problem =
                Problem.overloaded(
                        "the gateway has %d %s in progress: retry, add gateways, or increase TAFFRAIL_HEAP"
                                .formatted(share.max(), share.name()));
        response.setStatus(problem.status());
        response.setHeader("Retry-After", "1");
        response.setContentType(Problem.MEDIA_TYPE);
        response.getOutputStream().write(problem.toJson(request.getRequestURI()));
    }
}
