package io.taffrail.gateway.rest.inbound;

import static io.taffrail.gateway.http.ProblemException.orProblem;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.body.RequestBody;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.inbound.InboundConfig;
import io.taffrail.gateway.inbound.InboundEvent;
import io.taffrail.gateway.inbound.InboundResult;
import io.taffrail.gateway.inbound.Sender;
import io.taffrail.gateway.inbound.SenderResponse;
import io.taffrail.gateway.inbound.Unverified;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.rest.write.ExpandedRecords;
import io.taffrail.gateway.rest.write.KeyedSender;
import io.taffrail.gateway.rest.write.ProduceRequest;
import io.taffrail.gateway.rest.write.RecordPosition;
import io.taffrail.gateway.rest.write.RequestHeaders;
import io.taffrail.gateway.rest.write.RequestKey;
import io.taffrail.gateway.rest.write.WritePipeline;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.access.ClientQuotas;
import io.taffrail.protocol.records.RecordHeader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One POST to an inbound endpoint: it is verified, written once, and reported. Nothing is logged,
 * because anyone can send it.
 */
final class InboundDelivery {

    /** A sender catches up in bursts. */
    private static final int BURST_S = 10;

    /** The body is encoded for the owner of its key, decoded there, and copied into a batch. */
    private static final int HEAP_PER_BYTE = 4;

    private static final int CHECK_BYTES_MAX = 256;

    /** So many events of an array are written at once. */
    private static final int EVENTS_AT_ONCE = 500;

    private static final String ENCODING = "content-encoding";
    private static final List<String> ALWAYS_KEPT = List.of("content-type", ENCODING);

    private final HttpCall call;
    private final InboundServices services;
    private final Verification verification;
    private final StrangerLimits limits;
    private final ClientQuotas rates;
    private InboundIndex.Entry entry;

    InboundDelivery(
            HttpCall call,
            InboundIndex.Entry entry,
            InboundServices services,
            InboundIndex index,
            StrangerLimits limits,
            ClientQuotas rates) {
        this.call = call;
        this.entry = entry;
        this.services = services;
        this.verification = new Verification(call, services, index, entry);
        this.limits = limits;
        this.rates = rates;
    }

    static ProblemException unknownUrl() {
        return new ProblemException(
                Problem.notFound(
                        "no inbound endpoint has this URL: copy it from `taffrail inbound list`"));
    }

    static void respond(HttpCall call, SenderResponse response) throws IOException {
        byte[] body = response.body().getBytes(UTF_8);
        call.response().setHeader("X-Content-Type-Options", "nosniff");
        call.send(response.status(), response.mediaType(), body, body.length);
    }

    void run() throws IOException, InterruptedException {
        Problem problem;
        try (var admission = limits.admission(entry.share())) {
            if (isSlacksCheck(admission)) {
                admission.close();
                limits.delayRejection(call);
                setUp(SenderResponse.EMPTY);
                return;
            }
            verification.checkHeaders();
            requireWithinRate();
            Verification.Verified verified = verification.read(admission, limitBytes());
            entry = verification.entry();
            entry.health().onVerified(verified.secret(), services.clock().nowMs());
            // Only verified requests count, so that a stranger cannot use up the sender's rate.
            var _ = spend(1);
            long heapBytes =
                    (long) HEAP_PER_BYTE * verified.body().length
                            + (call.header(ENCODING) == null ? 0 : 2L * limitBytes());
            try (var _ =
                    heapBytes <= HEAP_PER_BYTE * HeldBytes.FIRST_BYTES
                            ? null
                            : services.pipeline()
                                    .bodies()
                                    .memory()
                                    .atomic()
                                    .takeInProgress(heapBytes)) {
                admission.close();
                accept(verified);
                return;
            }
        } catch (Unverified e) {
            if (e.hasWrongSecret()) {
                entry.health().onWrongSecret(services.clock().nowMs());
            }
            problem = Problem.unauthorized(String.valueOf(e.getMessage()));
        } catch (ProblemException e) {
            problem = e.problem();
        }
        // Only the sender can use up the rate, but anyone may have sent this request.
        if (verification.isAuthentic() || problem.status() == 429) {
            reportRejection(
                    InboundEvent.ofHeaders(
                            entry.config(), verification.isAuthentic() ? call::header : _ -> null),
                    problem,
                    problem);
        } else {
            report(null, outcomeOf(problem), problem.status(), null, problem.detail());
        }
        limits.delayRejection(call);
        call.problem(problem);
    }

    private void setUp(SenderResponse response) throws IOException {
        report(null, InboundResult.Outcome.SETUP, response.status(), null, null);
        respond(call, response);
    }

    private void accept(Verification.Verified verified) throws IOException, InterruptedException {
        Sender sender = entry.config().sender();
        byte[] content = decompressed(verified.body());
        if (SenderResponse.toSetup(
                        sender, call.request().getQueryString(), content, verified.secret())
                instanceof SenderResponse setup) {
            setUp(setup);
            return;
        }
        SenderResponse success = SenderResponse.toEvents(sender, content);
        Problem failure = null;
        boolean areRepeated = true;
        var portions =
                InboundEvent.allOf(entry.config(), call::header, content)
                        .gather(Gatherers.windowFixed(EVENTS_AT_ONCE))
                        .iterator();
        // An invalid event does not keep the others from being stored.
        while (portions.hasNext() && (failure == null || !failure.retryable())) {
            List<InboundEvent> events = portions.next();
            try (var expanded = services.pipeline().expandedRecords()) {
                List<WritePipeline.Pending> writes = write(events, verified.body(), expanded);
                for (int i = 0; i < events.size(); i++) {
                    try {
                        areRepeated &= confirm(events.get(i), writes.get(i).await(), success);
                    } catch (ProblemException e) {
                        Problem sent = forSender(e.problem());
                        reportRejection(events.get(i), e.problem(), sent);
                        failure = failure != null && failure.retryable() ? failure : sent;
                    }
                }
            }
        }
        if (failure != null) {
            call.problem(failure);
            return;
        }
        if (areRepeated) {
            call.response().setHeader(KeyedSender.REPLAYED, "true");
        }
        respond(call, success);
    }

    /** Returns whether an earlier request has stored the event. */
    private boolean confirm(
            InboundEvent event, WritePipeline.Stored stored, SenderResponse response) {
        RecordPosition position = stored.position();
        entry.health()
                .onStored(
                        report(
                                event,
                                stored.isRepeated()
                                        ? InboundResult.Outcome.DUPLICATE
                                        : InboundResult.Outcome.STORED,
                                response.status(),
                                position,
                                event.omissions(entry.config())));
        call.response().setHeader("Kafka-Partition", Integer.toString(position.partition()));
        call.response().setHeader("Kafka-Offset", Long.toString(position.offset()));
        return stored.isRepeated();
    }

    /** Starts one write for each event. */
    private List<WritePipeline.Pending> write(
            List<InboundEvent> events, byte[] body, ExpandedRecords expanded) {
        CallerAccess creator = services.creator(entry.endpoint());
        HttpCall.setCaller(call.request(), creator);
        String obstacle = services.obstacle(entry.endpoint(), creator);
        CallResult<TopicImage> topic = services.pipeline().topics().findWritable(topic(), creator);
        List<WritePipeline.Pending> writes = new ArrayList<>();
        for (InboundEvent event : events) {
            byte[] identity = event.identity();
            try {
                if (obstacle != null) {
                    throw new ProblemException(Problem.overloaded(obstacle));
                }
                writes.add(
                        services.pipeline()
                                .start(
                                        call,
                                        identity == null
                                                ? null
                                                : RequestKey.ofDelivery(
                                                        entry.endpoint().path(), identity),
                                        orProblem(topic),
                                        expanded,
                                        () -> record(event, body)));
            } catch (ProblemException e) {
                writes.add(() -> {
                    throw e;
                });
            }
        }
        return writes;
    }

    private int limitBytes() {
        return Math.min(
                services.pipeline().bodies().bytesMax(),
                services.pipeline().topics().recordBytesMax(topic()));
    }

    /**
     * Slack tests the certificate of a URL without a signature. Other unsigned requests fail next.
     */
    private boolean isSlacksCheck(StrangerLimits.Admission admission)
            throws IOException, InterruptedException {
        long announced = call.request().getContentLengthLong();
        return entry.config().sender() == Sender.SLACK
                && call.header("X-Slack-Signature") == null
                && announced > 0
                && announced <= CHECK_BYTES_MAX
                && SenderResponse.isSlacksCheck(admission.read(call.request(), CHECK_BYTES_MAX));
    }

    /** The bytes in which pointers are looked up. The record keeps the body as it was sent. */
    private byte[] decompressed(byte[] body) throws IOException {
        try {
            return call.header(ENCODING) == null
                    ? body
                    : RequestBody.read(
                            new ByteArrayInputStream(body), call.header(ENCODING), limitBytes());
        } catch (ProblemException unreadable) {
            return body;
        }
    }

    private void requireWithinRate() {
        long waitMs = spend(0);
        if (waitMs > 0) {
            throw new ProblemException(
                    Problem.of(
                            new Rejection(
                                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                                    "the endpoint accepts %d requests per second: retry, or raise its rate_max"
                                            .formatted(entry.config().rateMax()),
                                    waitMs)));
        }
    }

    private long spend(int requests) {
        return rates.spend(
                entry.endpoint().urlId(),
                entry.config().rateMax(),
                BURST_S,
                requests,
                services.clock().stopwatchMs());
    }

    private NewRecord record(InboundEvent verified, byte[] body) {
        List<RecordHeader> headers = new ArrayList<>();
        if (verified.type() != null) {
            headers.add(new RecordHeader(InboundConfig.TYPE_HEADER, verified.type()));
        }
        if (verified.id() != null) {
            headers.add(new RecordHeader(InboundConfig.ID_HEADER, verified.id()));
        }
        RequestHeaders.keep(
                call,
                Stream.concat(ALWAYS_KEPT.stream(), entry.config().keptHeaders().stream())
                        .filter(name -> verified.element() == null || !name.equals(ENCODING))
                        .distinct()
                        .toList(),
                headers);
        if (verified.element() != null
                && call.mediaType().equals("application/cloudevents-batch+json")) {
            headers.replaceAll(each ->
                    each.key().equals("content-type")
                            ? new RecordHeader(
                                    each.key(), "application/cloudevents+json".getBytes(UTF_8))
                            : each);
        }
        if (verified.validationTokens() != null) {
            headers.add(new RecordHeader("validation-tokens", verified.validationTokens()));
        }
        return ProduceRequest.typed(
                call,
                new NewRecord(
                        verified.key(),
                        Objects.requireNonNullElse(verified.element(), body),
                        headers,
                        NewRecord.ANY_PARTITION,
                        services.clock().nowMs()));
    }

    private void reportRejection(InboundEvent event, Problem cause, Problem sent) {
        InboundResult result = report(event, outcomeOf(sent), sent.status(), null, cause.detail());
        // After 409, another request is storing the same event.
        if (sent.status() != 409 && !services.isRejectionKnown(entry.endpoint())) {
            entry.health()
                    .onRejected(result, sent.retryable() && entry.config().sender().retries());
        }
    }

    private static InboundResult.Outcome outcomeOf(Problem sent) {
        return switch (sent.status()) {
            case 401 -> InboundResult.Outcome.UNAUTHORIZED;
            case 413 -> InboundResult.Outcome.TOO_LARGE;
            case 429 -> InboundResult.Outcome.THROTTLED;
            default -> InboundResult.Outcome.FAILED;
        };
    }

    /** The cause names users and topics. The sender should retry whatever the owner can repair. */
    private static Problem forSender(Problem cause) {
        String detail =
                "the event is not confirmed: the endpoint's owner can see why with `taffrail inbound results`";
        boolean keepsStatus = cause.retryable() || cause.status() == 413 || cause.status() == 422;
        return keepsStatus
                ? new Problem(
                        cause.status(),
                        cause.errorCode(),
                        cause.kind(),
                        cause.title(),
                        detail,
                        cause.retryable(),
                        cause.retryAfterS())
                : Problem.overloaded(detail);
    }

    /**
     * @param event null unless the request is authentic
     */
    private InboundResult report(
            @Nullable InboundEvent event,
            InboundResult.Outcome outcome,
            int status,
            @Nullable RecordPosition position,
            @Nullable String reason) {
        services.onResult().accept(outcome);
        var result =
                new InboundResult(
                        services.clock().nowMs(),
                        outcome,
                        status,
                        call.request().getRemoteAddr(),
                        event == null ? null : InboundResult.shown(event.id()),
                        event == null ? null : InboundResult.shown(event.type()),
                        position == null ? null : position.partition(),
                        position == null ? null : position.offset(),
                        reason);
        entry.results().add(result);
        return result;
    }

    private String topic() {
        return entry.endpoint().id().topic();
    }
}
