package io.taffrail.gateway.rest.peer;

import io.taffrail.gateway.access.CallerProofs;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.metadata.DutyWatch;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.ToIntFunction;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Sends HTTP requests to other gateways on behalf of a caller. */
public final class PeerClient implements AutoCloseable {

    public static final Duration CONNECT = Duration.ofSeconds(2);

    /** The request header that identifies the forwarding gateway. */
    private static final String PASSED_BY = "Taffrail-Passed-By";

    /** Covers a failover with the default session timeout. */
    private static final long SUCCESSOR_WAIT_MS = 4_000;

    private static final int TRANSFER_BYTES = 32 * 1024;
    private static final String HTTP = "HTTP";
    private static final String AUTHORIZATION = "Authorization";
    private static final List<String> CREDENTIALS = List.of(AUTHORIZATION, "X-API-Key");
    private static final List<String> TRACING = List.of("traceparent", "tracestate");

    private final int nodeId;
    private final CallerProofs proofs;
    private final String scheme;
    private final boolean mayFallBack;
    private final HttpClient client;
    private final ClusterMetadata metadata;
    private final DutyWatch duties;

    /**
     * @param tls the TLS context, which implies that all gateways use TLS; null for plaintext
     * @param isTransition whether other gateways may still use plaintext
     */
    public PeerClient(
            int nodeId,
            ClusterMetadata metadata,
            CallerProofs proofs,
            @Nullable SSLContext tls,
            boolean isTransition) {
        this.mayFallBack = isTransition && tls != null;
        this.nodeId = nodeId;
        this.proofs = proofs;
        this.scheme = tls == null ? "http://" : "https://";
        HttpClient.Builder builder =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(CONNECT);
        this.client = (tls == null ? builder : builder.sslContext(tls)).build();
        this.metadata = metadata;
        this.duties = new DutyWatch(metadata::image);
        metadata.listen(_ -> duties.check());
    }

    /** A request is forwarded only once. */
    public static boolean isForwarded(HttpCall call) {
        return call.header(PASSED_BY) != null;
    }

    /** Whether it is another gateway that serves HTTP. */
    public boolean isPeer(NodeImage gateway) {
        return gateway.id() != nodeId && gateway.endpoint(HTTP) != null;
    }

    /**
     * Builds a request that the peer authorizes as the caller. A browser token is forwarded
     * unchanged, because it contains its own scope.
     */
    public HttpRequest.Builder request(
            HttpCall call, NodeImage peer, String target, Duration timeout) {
        Endpoint http = Objects.requireNonNull(peer.endpoint(HTTP));
        String host = http.host().contains(":") ? "[" + http.host() + "]" : http.host();
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(scheme + host + ":" + http.port() + target))
                        .timeout(timeout)
                        .setHeader(PASSED_BY, Integer.toString(nodeId));
        copyHeaders(call, TRACING, request);
        String proof = call.caller().scope() != null ? null : proofs.of(call.caller());
        if (proof == null) {
            copyHeaders(call, CREDENTIALS, request);
            return request;
        }
        // Unlike the client's own credentials, the proof includes the client's address.
        return request.setHeader(AUTHORIZATION, "Bearer " + proof);
    }

    public static void copyHeaders(HttpCall call, List<String> names, HttpRequest.Builder request) {
        for (String name : names) {
            String value = call.header(name);
            if (value != null) {
                request.setHeader(name, value);
            }
        }
    }

    /** Fails as soon as the peer is fenced. */
    public <T> HttpResponse<T> send(
            NodeImage peer, HttpRequest request, HttpResponse.BodyHandler<T> body)
            throws IOException, InterruptedException {
        return send(Duty.serves(peer.id()), request, body);
    }

    private <T> HttpResponse<T> send(
            Duty duty, HttpRequest request, HttpResponse.BodyHandler<T> body)
            throws IOException, InterruptedException {
        return during(duty, () -> exchange(request, body));
    }

    /** Copies a response body, and fails as soon as the peer is fenced. */
    public void transfer(NodeImage peer, InputStream body, OutputStream out)
            throws IOException, InterruptedException {
        byte[] buffer = new byte[TRANSFER_BYTES];
        Duty duty = Duty.serves(peer.id());
        for (int length;
                (length = during(duty, () -> body.readNBytes(buffer, 0, buffer.length))) > 0; ) {
            out.write(buffer, 0, length);
        }
    }

    /** The HTTP client closes its connection when it is interrupted. */
    private <T> T during(Duty duty, Callable<T> step) throws IOException, InterruptedException {
        var task = new FutureTask<>(step);
        try (var _ = duties.watch(duty, () -> task.cancel(true))) {
            Thread.startVirtualThread(task);
            return task.get();
        } catch (CancellationException e) {
            throw new HttpTimeoutException("gateway " + duty.nodeId() + " was fenced or replaced");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure
                    ? failure
                    : new IOException(e.getCause());
        } finally {
            task.cancel(true);
        }
    }

    private <T> HttpResponse<T> exchange(HttpRequest request, HttpResponse.BodyHandler<T> body)
            throws IOException, InterruptedException {
        try {
            return client.send(request, body);
        } catch (SSLException e) {
            // Only this failure shows that the peer has no TLS, and has not seen the request.
            if (!mayFallBack || !String.valueOf(e.getMessage()).contains("plaintext connection")) {
                throw e;
            }
            URI plain = URI.create(request.uri().toString().replaceFirst("https", "http"));
            return client.send(
                    HttpRequest.newBuilder(request, (_, _) -> true).uri(plain).build(), body);
        }
    }

    /**
     * Forwards a request without a body to the gateway that owns its subject, and copies the
     * response. If that gateway is lost, a request that reads or was not sent is repeated at its
     * successor.
     *
     * @param role why only that gateway can respond, such as "it delivers the webhook"
     * @return false if this gateway must respond itself
     */
    public boolean relay(
            HttpCall call, ToIntFunction<MetadataImage> owner, Duration timeout, String role)
            throws IOException, InterruptedException {
        return relay(
                call, BodyPublishers.noBody(), call.method().equals("GET"), owner, timeout, role);
    }

    /** The same for a request whose body has been read. */
    public boolean relay(
            HttpCall call,
            byte[] body,
            ToIntFunction<MetadataImage> owner,
            Duration timeout,
            String role)
            throws IOException, InterruptedException {
        return relay(call, BodyPublishers.ofByteArray(body), false, owner, timeout, role);
    }

    /** The same for a request to a particular gateway, which is safe to repeat. */
    public boolean relayIdempotent(
            HttpCall call, byte[] body, int gateway, Duration timeout, String role)
            throws IOException, InterruptedException {
        return relay(call, BodyPublishers.ofByteArray(body), true, _ -> gateway, timeout, role);
    }

    private boolean relay(
            HttpCall call,
            HttpRequest.BodyPublisher body,
            boolean isIdempotent,
            ToIntFunction<MetadataImage> owner,
            Duration timeout,
            String role)
            throws IOException, InterruptedException {
        String query = call.request().getQueryString();
        String target = call.path() + (query == null ? "" : "?" + query);
        while (true) {
            MetadataImage image = metadata.image();
            NodeImage peer = image.node(owner.applyAsInt(image));
            if (peer == null || peer.fenced() || !isPeer(peer) || isForwarded(call)) {
                return false;
            }
            var duty = new Duty(peer.id(), now -> owner.applyAsInt(now) == peer.id());
            HttpRequest request =
                    request(call, peer, target, timeout).method(call.method(), body).build();
            HttpResponse<byte[]> response;
            try {
                // Only the gateway that has received a change can report its outcome.
                response =
                        send(
                                isIdempotent ? duty : Duty.serves(peer.id()),
                                request,
                                BodyHandlers.ofByteArray());
            } catch (IOException e) {
                boolean isRepeatable = isIdempotent || isUnsent(e);
                if (isRepeatable && metadata.await(duty::hasEnded, SUCCESSOR_WAIT_MS).join()) {
                    continue;
                }
                String advice =
                        isRepeatable
                                ? "retry"
                                : "the request may have taken effect, so check before you retry";
                throw new ProblemException(
                        Problem.of(
                                new Rejection(
                                        ErrorCode.COORDINATOR_NOT_AVAILABLE,
                                        "%s, and %s: %s"
                                                .formatted(describe(peer, e), role, advice))));
            }
            if (!isIdempotent || response.statusCode() < 500 || !duty.hasEnded(metadata.image())) {
                copy(response, call);
                return true;
            }
        }
    }

    private static boolean isUnsent(IOException failure) {
        return failure instanceof ConnectException
                || failure instanceof HttpConnectTimeoutException
                || failure instanceof SSLHandshakeException;
    }

    private static void copy(HttpResponse<byte[]> response, HttpCall call) throws IOException {
        call.response().setStatus(response.statusCode());
        for (String name : List.of("Content-Type", "Retry-After")) {
            response.headers()
                    .firstValue(name)
                    .ifPresent(value -> call.response().setHeader(name, value));
        }
        call.response().getOutputStream().write(response.body());
    }

    /** Such as "gateway 1001 did not respond in time". */
    public static String describe(NodeImage peer, IOException failure) {
        return "gateway "
                + peer.id()
                + switch (failure) {
                    case HttpConnectTimeoutException _, ConnectException _ ->
                            " is not accepting connections";
                    case HttpTimeoutException _ -> " did not respond in time";
                    case SSLException e -> " failed the TLS handshake (" + e.getMessage() + ")";
                    default -> " closed the connection";
                };
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
