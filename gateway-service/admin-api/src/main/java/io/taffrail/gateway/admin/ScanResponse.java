package io.taffrail.gateway.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.erasure.Progress;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.IncompleteResponseException;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.tomcat.RequestConnection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.plan.Plan;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The response to a request that can scan for hours. A client that accepts server-sent events gets
 * the progress, which also keeps proxies from timing out. The scan stops when the client is gone.
 */
final class ScanResponse implements Progress {
    static final String EVENTS = "text/event-stream";

    private static final long REPORT_MS = 250;

    private final HttpCall call;
    private final Clock clock;
    private final boolean isStream;
    private long nextReportMs;

    ScanResponse(HttpCall call, Clock clock) {
        this.call = call;
        this.clock = clock;
        this.isStream = call.accepts(EVENTS);
        this.nextReportMs = clock.stopwatchMs();
    }

    @Override
    public void report(String step, long done, long total) {
        if (clock.stopwatchMs() >= nextReportMs) {
            nextReportMs = clock.stopwatchMs() + REPORT_MS;
            try {
                requireCaller();
                if (isStream) {
                    send("progress", Plan.target("step", step, "done", done, "total", total));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    void requireCaller() throws IOException {
        if (RequestConnection.isClosed()) {
            throw gone();
        }
    }

    void finish(int status, Object result) throws IOException {
        if (isStream) {
            send("result", result);
        } else {
            call.json(status, JsonMapper.shared().writeValueAsBytes(result));
        }
    }

    /** Until the first event, a failure has its own status. */
    void fail(ProblemException failure) throws IOException {
        if (!call.response().isCommitted()) {
            throw failure;
        }
        Problem problem = failure.problem();
        send("error", new Failures.Failure(problem.errorCode(), problem.detail()));
    }

    private void send(String type, Object data) throws IOException {
        if (!call.response().isCommitted()) {
            call.response().setContentType(EVENTS + ";charset=UTF-8");
            call.response().setHeader("Cache-Control", "no-store");
            HttpCall.disableProxyBuffering(call.response());
        }
        String json = JsonMapper.shared().writeValueAsString(data);
        try {
            OutputStream out = call.response().getOutputStream();
            out.write("event: %s\ndata: %s\n\n".formatted(type, json).getBytes(UTF_8));
            out.flush();
        } catch (IOException e) {
            throw gone();
        }
    }

    private static IncompleteResponseException gone() {
        return new IncompleteResponseException("the client has disconnected");
    }
}
