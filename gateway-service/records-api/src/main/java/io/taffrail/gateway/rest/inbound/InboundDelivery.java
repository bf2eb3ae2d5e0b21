package io.taffrail.gateway.rest.inbound;

import static io.taffrail.gateway.http.ProblemException.orProblem;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.body.RequestBody;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.inbound.InboundConfig;
import io.taffrail.gateway.inbound.InboundEvent;
import io.taffrail.gateway.inbound.InboundResult;
import io.taffrail.gateway.inbound.Sender;
import io.taffrail.gateway.inbound.Signature;
import io.taffrail.gateway.inbound.Unverified;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.rest.write.KeyedSender;
import io.taffrail.gateway.rest.write.ProduceRequest;
import io.taffrail.gateway.rest.write.RecordPosition;
import io.taffrail.gateway.rest.write.RequestHeaders;
import io.taffrail.gateway.rest.write.RequestKey;
import io.taffrail.gateway.rest.write.WriteTarget;
import io.taffrail.gateway.tomcat.QueryTokenValve;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.access.ClientQuotas;
import io.taffrail.protocol.records.RecordHeader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
    private static final String ENCODING = "content-encoding";
    private static final List<String> ALWAYS_KEPT = List.of("content-type", ENCODING);

    private final HttpCall call;
    private final InboundServices services;
    private final InboundIndex index;
    private final StrangerLimits limits;
    private final ClientQuotas rates;
    private InboundIndex.Entry entry;

    /** Null until the request is verified. */
    private @Nullable InboundEvent event;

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
        this.index = index;
        this.limits = limits;
        this.rates = rates;
    }

    static ProblemException unknownUrl() {
        return new ProblemException(
                Problem.notFound(
                        "no inbound endpoint has this URL: copy it from `taffrail inbound list`"));
    }

    void run() throws IOException, InterruptedException {
        Problem problem;
        try (var admission = limits.admission(entry.share())) {
            if (isSlacksCheck(admission)) {
                admission.close();
                limits.delayRejection(call);
                report(InboundResult.Outcome.SETUP, 200, null, null);
                call.send(200, "text/plain", new byte[0], 0);
                return;
            }
            byte[] body = verifiedBody(admission);
            long heapBytes =
                    (long) HEAP_PER_BYTE * body.length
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
                accept(body);
                return;
            }
        } catch (Unverified e) {
            problem = Problem.unauthorized(String.valueOf(e.getMessage()));
        } catch (ProblemException e) {
            problem = e.problem();
        }
        reject(problem);
    }

    private byte[] verifiedBody(StrangerLimits.Admission admission)
            throws Unverified, IOException, InterruptedException {
        Signature signature = entry.config().signature();
        Signature.Claim claim =
                signature == null ? null : signature.claim(call::header, services.clock().nowMs());
        var _ = secrets();
        if (signature == null) {
            requireUrlSecret();
        }
        requireWithinRate();
        byte[] body = admission.read(call.request(), limitBytes());
        // A secret may have been revoked while the body arrived.
        InboundIndex.Entry current = index.find(entry.endpoint().path());
        if (current == null) {
            throw unknownUrl();
        }
        entry = current;
        if (signature == null || claim == null) {
            requireUrlSecret();
        } else {
            Objects.requireNonNull(entry.config().signature()).verify(claim, body, secrets());
        }
        // Only verified requests count, so that a stranger cannot use up the sender's rate.
        var _ = spend(1);
        return body;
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
                && InboundEvent.isSlacksCheck(admission.read(call.request(), CHECK_BYTES_MAX));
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

    private List<Webhook.Secret> secrets() throws Unverified {
        List<Webhook.Secret> secrets = services.activeSecrets(entry.endpoint());
        if (secrets.isEmpty()) {
            throw new Unverified(
                    "the endpoint has no secret yet: set the one that the sender has issued");
        }
        return secrets;
    }

    private void requireUrlSecret() throws Unverified {
        String token = QueryTokenValve.token(call.request());
        if (token == null) {
            throw new Unverified(
                    "the URL has no access_token: give the sender the whole URL, with its query");
        }
        if (secrets().stream()
                .noneMatch(each ->
                        MessageDigest.isEqual(
                                token.getBytes(UTF_8), each.text().getBytes(UTF_8)))) {
            throw new Unverified(
                    "the access_token of the URL is wrong or was revoked: give the sender the current URL");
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

    private void accept(byte[] body) throws IOException, InterruptedException {
        InboundEvent verified = InboundEvent.of(entry.config(), call::header, decompressed(body));
        event = verified;
        byte[] response = verified.setupResponse();
        if (response != null) {
            report(InboundResult.Outcome.SETUP, 200, null, null);
            call.send(200, "text/plain", response, response.length);
            return;
        }
        RecordPosition position = write(verified, body);
        boolean isRetry = call.response().containsHeader(KeyedSender.REPLAYED);
        report(
                isRetry ? InboundResult.Outcome.DUPLICATE : InboundResult.Outcome.STORED,
                200,
                position,
                verified.omissions(entry.config()));
        call.response().setHeader("Kafka-Partition", Integer.toString(position.partition()));
        call.response().setHeader("Kafka-Offset", Long.toString(position.offset()));
        // Slack would show a body to the user of a slash command.
        call.send(200, "text/plain", new byte[0], 0);
    }

    private RecordPosition write(InboundEvent verified, byte[] body) throws InterruptedException {
        CallerAccess creator = services.creator(entry.endpoint());
        String obstacle = services.obstacle(entry.endpoint(), creator);
        if (obstacle != null) {
            throw new ProblemException(Problem.overloaded(obstacle));
        }
        HttpCall.setCaller(call.request(), creator);
        TopicDirectory topics = services.pipeline().topics();
        TopicImage topic = orProblem(topics.findWritable(topic(), creator));
        byte[] id = verified.id();
        return Objects.requireNonNull(
                services.pipeline()
                        .writeOne(
                                call,
                                id == null
                                        ? null
                                        : RequestKey.ofDelivery(entry.endpoint().path(), id),
                                new WriteTarget(topics, topic(), creator, () -> topic),
                                () -> record(verified, body),
                                ProduceAcks.ALL,
                                true));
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
                        .distinct()
                        .toList(),
                headers);
        return ProduceRequest.typed(
                call,
                new NewRecord(
                        verified.key(),
                        body,
                        headers,
                        NewRecord.ANY_PARTITION,
                        services.clock().nowMs()));
    }

    private void reject(Problem cause) throws IOException, InterruptedException {
        Problem sent = event == null ? cause : forSender(cause);
        InboundResult.Outcome outcome =
                switch (sent.status()) {
                    case 401 -> InboundResult.Outcome.UNAUTHORIZED;
                    case 413 -> InboundResult.Outcome.TOO_LARGE;
                    case 429 -> InboundResult.Outcome.THROTTLED;
                    default -> InboundResult.Outcome.FAILED;
                };
        report(outcome, sent.status(), null, cause.detail());
        if (event == null) {
            limits.delayRejection(call);
        }
        call.problem(sent);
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

    private void report(
            InboundResult.Outcome outcome,
            int status,
            @Nullable RecordPosition position,
            @Nullable String reason) {
        services.onResult().accept(outcome);
        entry.results()
                .add(
                        new InboundResult(
                                services.clock().nowMs(),
                                outcome,
                                status,
                                call.request().getRemoteAddr(),
                                event == null ? null : InboundResult.shown(event.id()),
                                event == null ? null : InboundResult.shown(event.type()),
                                position == null ? null : position.partition(),
                                position == null ? null : position.offset(),
                                reason));
    }

    private String topic() {
        return entry.endpoint().id().topic();
    }
}
