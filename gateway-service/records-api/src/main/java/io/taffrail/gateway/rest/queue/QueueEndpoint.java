package io.taffrail.gateway.rest.queue;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.body.JsonBody;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.route.RouteMatch;
import io.taffrail.gateway.http.route.RouteServlet;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.json.JsonFault;
import io.taffrail.gateway.json.JsonFields;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.queue.ExcludedBacklog;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.queue.QueueWorker;
import io.taffrail.gateway.queue.Settlement;
import io.taffrail.gateway.queue.SharedRequests;
import io.taffrail.gateway.rest.connection.HttpStreams;
import io.taffrail.gateway.rest.read.ReadEndpoint;
import io.taffrail.gateway.rest.read.SubscribeQuery;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.tomcat.RequestConnection;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.plan.PlanException;
import io.taffrail.plan.Times;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.GatewayFetch;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.protocol.wire.WorkerSession;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The handlers of {@code /topics/{t}/queues}. */
public final class QueueEndpoint {

    private static final int BODY_BYTES_MAX = 256 * 1024;
    private static final long REDRIVE_DEFAULT = 100;

    /**
     * Even without {@code wait}, a request is retried during an election or while the queue loads.
     */
    private static final long RETRY_FOR_MS = 4_000;

    /**
     * Delays redelivery after a failed write, so that an undeliverable record does not block
     * others.
     */
    private static final long FAILED_WRITE_DELAY_MS = 1_000;

    private final QueueServices services;
    private final BodyReader bodies;
    private final HttpStreams streams;
    private final WorkerSockets sockets;
    private final QueueAdministration administration;
    private final SharedRequests shared;

    /** An interface, because the WebSocket package depends on this package. */
    @FunctionalInterface
    public interface WorkerSockets {
        void upgradeWorker(HttpCall call, String topic, String group, QueueWorker.Options options)
                throws IOException, ServletException;
    }

    public QueueEndpoint(
            QueueServices services, BodyReader bodies, HttpStreams streams, WorkerSockets sockets) {
        this.services = services;
        this.bodies = bodies;
        this.streams = streams;
        this.sockets = sockets;
        this.administration = new QueueAdministration(services);
        this.shared = new SharedRequests(services.memory());
    }

    public void addTo(RouteServlet servlet) {
        servlet.on("queues.list", (call, path) -> administration.list(call, path.topic()));
        servlet.on(
                "queues.describe",
                (call, path) -> administration.describe(call, path.topic(), path.group()));
        servlet.on(
                "queues.put",
                (call, path) ->
                        administration.put(
                                call,
                                path.topic(),
                                path.group(),
                                body(bodies, call, PutRequest.class, PutRequest::validated)));
        servlet.on(
                "queues.delete",
                (call, path) -> administration.delete(call, path.topic(), path.group()));
        servlet.on("queues.receive", (call, path) -> receive(call, worker(call, path)));
        servlet.on("queues.settle", this::settle);
        servlet.on(
                "queues.redrive",
                (call, path) -> redrive(call, orProblem(worker(call, path).queue())));
        servlet.on("queues.dismiss", this::dismiss);
        servlet.on(
                "queues.socket",
                (call, path) -> {
                    // An HTTP error is more informative than a close code.
                    var _ = worker(call, path);
                    sockets.upgradeWorker(call, path.topic(), path.group(), options(call));
                });
    }

    private QueueWorker worker(HttpCall call, RouteMatch path) {
        return orProblem(
                QueueWorker.open(
                        services,
                        call.caller(),
                        path.topic(),
                        path.group(),
                        WorkerSession.UNLIMITED));
    }

    private static QueueWorker.Options options(HttpCall call) {
        String lock = call.query("lock");
        long lockMs;
        try {
            lockMs = lock == null ? QueueCommand.GROUP_DEFAULT : Times.durationMs(lock);
        } catch (PlanException e) {
            throw new ProblemException(Problem.badRequest("Invalid lock: " + e.getMessage()));
        }
        orProblem(new GatewayFetch(lockMs).rejection());
        return new QueueWorker.Options(
                call.number("limit", QueueWorker.LIMIT_DEFAULT, 1, QueueWorker.LIMIT_MAX),
                lockMs,
                SubscribeQuery.encoding(call, Framing.ELEMENT));
    }

    private void receive(HttpCall call, QueueWorker worker)
            throws IOException, InterruptedException {
        QueueWorker.Options options = options(call);
        int waitMs = ReadEndpoint.waitMs(call);
        List<String> finished =
                body(
                        bodies,
                        call,
                        ReceiveRequest.class,
                        request -> Settlement.receipts("ack", request.ack()));
        var head = new JsonBytes(64).ascii("{");
        if (!finished.isEmpty()) {
            var ack =
                    new Settlement(Settlement.Kind.ACK, finished, QueueCommand.GROUP_DEFAULT, null);
            ack.appendResults(head, orProblem(shared.settle(worker, ack))).ascii(",");
        }
        head.ascii("\"records\":[");
        orProblem(call.caller().overQuota(QuotaKey.CONSUMER_BYTE_RATE));
        try (HttpStreams.Slot _ = waitMs > 0 ? streams.enterRequest() : () -> {}) {
            CompletableFuture<Void> ended = services.streams().opened(worker::stop);
            try {
                poll(call, worker, options, waitMs, head);
            } finally {
                // The locks outlive the request, and this gateway.
                var _ =
                        worker.session()
                                .close(WorkerSession.Step.KEEP)
                                .thenRun(() -> ended.complete(null));
            }
        }
    }

    private void poll(
            HttpCall call,
            QueueWorker worker,
            QueueWorker.Options options,
            int waitMs,
            JsonBytes head)
            throws IOException, InterruptedException {
        long startMs = services.monotonicMs();
        var backlog = new ExcludedBacklog(worker);
        while (true) {
            CallResult<List<String>> result;
            long leftMs;
            try (HeldBytes held = services.memory().hold()) {
                result = shared.receive(worker, options, held);
                List<String> locked = result.fold(receipts -> receipts, _ -> List.of());
                if (!locked.isEmpty() && waitMs > 0 && RequestConnection.isClosed()) {
                    worker.returnUndelivered(locked, 0);
                    result = CallResult.of(List.of());
                }
                long allowedMs =
                        result instanceof CallResult.Success<?>
                                ? waitMs
                                : Math.max(waitMs, RETRY_FOR_MS);
                long elapsedMs = services.monotonicMs() - startMs;
                leftMs = allowedMs - elapsedMs;
                if (worker.isStopped()
                        || !QueueWorker.shouldRetry(result)
                        || (leftMs <= 0 && !orProblem(backlog.shouldContinue(elapsedMs, waitMs)))) {
                    List<String> receipts = orProblem(result);
                    if (receipts.isEmpty()) {
                        held.truncate(0);
                    }
                    try {
                        send(call, head, held);
                    } catch (IOException e) {
                        worker.returnUndelivered(receipts, FAILED_WRITE_DELAY_MS);
                        throw e;
                    }
                    return;
                }
            }
            worker.awaitRetry(result, leftMs, RequestConnection::isClosed);
            if (RequestConnection.isClosed()) {
                // A client that has half-closed the connection still reads the response.
                call.json(200, head.ascii("]}\n").toByteArray());
                return;
            }
        }
    }

    private static void send(HttpCall call, JsonBytes head, HeldBytes records) throws IOException {
        byte[] tail = {']', '}', '\n'};
        call.response().setStatus(200);
        call.response().setContentType("application/json");
        RequestConnection.declareLength(
                call.request(), call.response(), head.size() + records.size() + tail.length);
        OutputStream out = call.response().getOutputStream();
        out.write(head.array(), 0, head.size());
        records.writeTo(out);
        out.write(tail);
        out.flush();
    }

    private void settle(HttpCall call, RouteMatch path) throws IOException, InterruptedException {
        QueueWorker worker = worker(call, path);
        Settlement.Kind kind =
                Objects.requireNonNull(Settlement.Kind.of(path.segments().getLast()));
        Settlement settlement =
                parse(bodies, call, text -> Settlement.parse(kind, fields(text), Set.of()));
        List<QueueResult> results = orProblem(shared.settle(worker, settlement));
        orProblem(settlement.commonError(results));
        JsonBytes out =
                settlement.appendResults(new JsonBytes(256).ascii("{"), results).ascii("}\n");
        boolean isComplete = results.stream().allMatch(each -> each.error() == null);
        call.json(isComplete ? 200 : 207, out.toByteArray());
    }

    /**
     * @param listsDeleted whether the response lists the dead letters whose records were deleted
     * @param only the records to redrive; null for all
     */
    private record RedriveRequest(
            @Nullable Long limit,
            @JsonProperty("list_deleted") @Nullable Boolean listsDeleted,
            @Nullable Set<@Nullable SourceRecord> only) {

        RedriveRequest validated() {
            if (limit != null && (limit < 1 || limit > QueueWorker.LIMIT_MAX)) {
                throw new IllegalArgumentException(
                        "\"limit\" is %d: use 1 to %d".formatted(limit, QueueWorker.LIMIT_MAX));
            }
            if (only != null
                    && only.stream()
                            .anyMatch(each ->
                                    each == null
                                            || each.partition() == null
                                            || each.offset() == null)) {
                throw new IllegalArgumentException(
                        "each element of \"only\" needs a partition and an offset");
            }
            return this;
        }

        int lettersMax() {
            return Objects.requireNonNullElse(limit, REDRIVE_DEFAULT).intValue();
        }

        boolean selects(DeadLetter letter) {
            return only == null
                    || only.contains(new SourceRecord(letter.partition(), letter.offset()));
        }
    }

    private record SourceRecord(@Nullable Integer partition, @Nullable Long offset) {}

    private record PutRequest(
            @Nullable JsonNode configs,
            @JsonProperty("keep_unread") @Nullable Boolean keepUnread,
            @Nullable JsonNode filter,
            @JsonProperty("rate_limit") @Nullable Double rateLimit) {

        QueueAdministration.Put validated() {
            return new QueueAdministration.Put(
                    QueueAdministration.changes(configs, filter, rateLimit), keepUnread);
        }
    }

    private record ReceiveRequest(@Nullable List<String> ack) {}

    private record DismissRequest(
            @Nullable Long limit, @Nullable Set<@Nullable SourceRecord> only) {
        RedriveRequest validated() {
            return new RedriveRequest(limit, null, only).validated();
        }
    }

    private ReservedMemory reserveForLetters() throws InterruptedException {
        return orProblem(services.memory().reading().take(WorkQueue.REDRIVE_BYTES_MAX));
    }

    private void dismiss(HttpCall call, RouteMatch path) throws IOException, InterruptedException {
        WorkQueue queue = orProblem(worker(call, path).queue());
        RedriveRequest request =
                body(bodies, call, DismissRequest.class, DismissRequest::validated);
        administration.confirmDismissal(call, path.topic(), path.group());
        WorkQueue.Redriven dismissed;
        try (ReservedMemory _ = reserveForLetters()) {
            dismissed = orProblem(queue.dismiss(request.lettersMax(), request::selects));
        }
        ObjectNode json =
                JsonMapper.shared()
                        .createObjectNode()
                        .put("examined", dismissed.examined())
                        .put("dismissed", dismissed.redriven())
                        .put("remaining", dismissed.remaining());
        call.json(200, JsonMapper.shared().writeValueAsBytes(json));
    }

    private void redrive(HttpCall call, WorkQueue queue) throws IOException, InterruptedException {
        RedriveRequest request =
                body(bodies, call, RedriveRequest.class, RedriveRequest::validated);
        WorkQueue.Redriven redriven;
        try (ReservedMemory _ = reserveForLetters()) {
            redriven = orProblem(queue.redrive(request.lettersMax(), request::selects));
        }
        ObjectNode json =
                JsonMapper.shared()
                        .createObjectNode()
                        .put("examined", redriven.examined())
                        .put("redriven", redriven.redriven())
                        .put("deleted", redriven.deleted().size())
                        .put("postponed", redriven.postponed())
                        .put("remaining", redriven.remaining());
        if (Boolean.TRUE.equals(request.listsDeleted())) {
            ArrayNode records = json.putArray("deleted_records");
            for (WorkQueue.Deleted each : redriven.deleted()) {
                records.addObject()
                        .put("partition", each.partition())
                        .put("offset", each.offset())
                        .put("dead_letter_partition", each.letterPartition())
                        .put("dead_letter_offset", each.letterOffset());
            }
        }
        if (request.only() != null) {
            ArrayNode records = json.putArray("waiting_records");
            for (DeadLetter each : redriven.waiting()) {
                records.addObject()
                        .put("partition", each.partition())
                        .put("offset", each.offset())
                        .put("delivery_count", each.deliveryCount())
                        .put("message", each.message());
            }
        }
        call.json(200, JsonMapper.shared().writeValueAsBytes(json));
    }

    /** A settlement is also a WebSocket frame, so both use one parser. */
    private static JsonFields fields(byte[] body) {
        byte[] text = JsonBody.orEmptyObject(body);
        if (!JsonObject.isObject(text, 0, text.length)) {
            JsonFault fault = JsonFault.of(text, 0, text.length);
            throw new IllegalArgumentException(
                    fault == null
                            ? "the body is not a JSON object"
                            : "the body is not valid JSON at " + fault);
        }
        return JsonFields.of(new JsonObject(text, 0, text.length));
    }

    /**
     * Reads a JSON object of any media type. An empty body has no fields.
     *
     * @param validation rejects the request with an {@link IllegalArgumentException}
     */
    public static <R, T> T body(
            BodyReader bodies, HttpCall call, Class<R> type, Function<R, T> validation)
            throws IOException, InterruptedException {
        return parse(bodies, call, text -> validation.apply(JsonBody.readOptional(text, type)));
    }

    private static <T> T parse(BodyReader bodies, HttpCall call, Function<byte[], T> parser)
            throws IOException, InterruptedException {
        try (Body body = bodies.readControl(call.request())) {
            byte[] text = body.bytes();
            if (text.length > BODY_BYTES_MAX) {
                throw new ProblemException(
                        Problem.tooLarge(
                                "the body has %d bytes, but the limit is %d: split the request"
                                        .formatted(text.length, BODY_BYTES_MAX)));
            }
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Problem.badRequest(String.valueOf(e.getMessage())));
        }
    }
}
