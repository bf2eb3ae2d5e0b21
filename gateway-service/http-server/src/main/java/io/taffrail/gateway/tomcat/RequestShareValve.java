package io.taffrail.gateway.tomcat;

import io.taffrail.gateway.http.MonitoringPaths;
import io.taffrail.gateway.http.Problem;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;
import org.jspecify.annotations.Nullable;

/**
 * Divides the requests in progress ({@link GatewayEndpoint}) into nested shares. Long polls leave
 * room for uploads, both leave room for short requests, and all leave room for health checks and
 * metrics.
 */
final class RequestShareValve extends ValveBase {

    /** Enough for a burst of short requests to end. */
    private static final long WAIT_MS = 1_000;

    private final Share polls = Share.of("long polls", 5);
    private final Share uploads = Share.of("uploads and long polls", 6);
    private final Share requests = Share.of("requests", 7);

    private final List<Share> ofPoll = List.of(polls, uploads, requests);
    private final List<Share> ofUpload = List.of(uploads, requests);
    private final List<Share> ofShortRequest = List.of(requests);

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
        List<Share> held = new ArrayList<>(ofPoll.size());
        try {
            Share full = acquireAll(request, sharesOf(request, response), held);
            if (full == null) {
                getNext().invoke(request, response);
            } else {
                reject(request, response, full);
            }
        } finally {
            held.forEach(share -> share.permits().release());
        }
    }

    /** Adds the shares that it acquires to {@code held}. Returns one that is full, or null. */
    private @Nullable Share acquireAll(Request request, List<Share> needed, List<Share> held) {
        for (Share share : needed) {
            try {
                if (acquire(share.permits(), request)) {
                    held.add(share);
                    continue;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return share;
            }
            // The body of a short request may only have been sent separately from its headers.
            boolean isShortAfterAll =
                    needed.equals(ofUpload) && share.equals(uploads) && !isUploading(request, true);
            if (!isShortAfterAll) {
                return share;
            }
        }
        return null;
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

    private List<Share> sharesOf(Request request, Response response) {
        // Tomcat has already rejected a request that it could not parse.
        if (response.isError()) {
            return List.of();
        }
        boolean isUploading = isUploading(request, false);
        if (!isUploading && MonitoringPaths.contains(request.getRequestURI())) {
            return List.of();
        }
        if (mayWaitForRecords(request)) {
            return ofPoll;
        }
        return isUploading ? ofUpload : ofShortRequest;
    }

    /** An estimate, because the route is not known yet. A wrong match only gets a smaller share. */
    private static boolean mayWaitForRecords(Request request) {
        String query = String.valueOf(request.getQueryString());
        boolean hasWaitTime =
                query.contains("wait=")
                        || query.contains("timeout=")
                        || String.valueOf(request.getHeader("Prefer")).contains("wait");
        boolean isConsumerPoll =
                request.getRequestURI().startsWith("/consumers/")
                        && "GET".equals(request.getMethod());
        return hasWaitTime || isConsumerPoll || isHttp2Stream(request);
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
