package io.taffrail.gateway.dashboard.rest;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.dashboard.trace.RecordTracer;
import io.taffrail.gateway.dashboard.trace.TraceViews;
import io.taffrail.gateway.dashboard.trace.TraceViews.Trace;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.rest.write.ProduceRequest;
import io.taffrail.kernel.runtime.Clock;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/** Sends a record and streams its trace: one line of JSON for each update. */
@RestController
@RequestMapping("/ui/v1")
@Tag(name = "dashboard")
public final class TraceController {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final RecordTracer tracer;
    private final BodyReader bodies;
    private final Clock clock;

    public TraceController(RecordTracer tracer, BodyReader bodies, Clock clock) {
        this.tracer = tracer;
        this.bodies = bodies;
        this.clock = clock;
    }

    /**
     * The body is the record's value. The key, partition and headers are passed as for {@code
     * /topics/{topic}/records}.
     */
    @PostMapping("/topics/{topic}/follow")
    @Operation(summary = "Append a record and trace its steps")
    @ApiResponse(
            responseCode = "200",
            description = "One line for each step, with the trace so far.",
            content =
                    @Content(
                            mediaType = "application/x-ndjson",
                            schema = @Schema(implementation = TraceViews.Trace.class)))
    void follow(
            HttpServletRequest request,
            HttpServletResponse response,
            @PathVariable("topic") String topic)
            throws IOException, InterruptedException {
        long receivedNs = clock.nanoTime();
        try (Body body = bodies.read(request)) {
            NewRecord record =
                    ProduceRequest.of(new HttpCall(request, response))
                            .record(body.bytes(), clock.nowMs());
            CallResult<Trace> result =
                    tracer.trace(
                            HttpCall.caller(request),
                            topic,
                            record,
                            receivedNs,
                            trace -> write(response, trace));
            orProblem(result);
        }
    }

    /** False when the client has disconnected. */
    private static boolean write(HttpServletResponse response, Trace trace) {
        try {
            if (!response.isCommitted()) {
                response.setContentType("application/x-ndjson");
                response.setHeader("Cache-Control", "no-store");
                HttpCall.disableProxyBuffering(response);
            }
            OutputStream out = response.getOutputStream();
            out.write(JSON.writeValueAsBytes(trace));
            out.write('\n');
            out.flush();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
