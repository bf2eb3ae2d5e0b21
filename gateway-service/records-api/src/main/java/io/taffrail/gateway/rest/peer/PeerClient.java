package io.taffrail.gateway.rest.peer;

import io.taffrail.gateway.access.CallerProofs;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.NodeImage;
import java.io.IOException;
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
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Sends HTTP requests to other gateways on behalf of a caller. */
public final class PeerClient implements AutoCloseable {

    public static final Duration CONNECT = Duration.ofSeconds(2);

    /** The request header that identifies the forwarding gateway. */
    private static final String PASSED_BY = "Taffrail-Passed-By";

    private static final String HTTP = "HTTP";
    private static final String AUTHORIZATION = "Authorization";
    private static final List<String> CREDENTIALS = List.of(AUTHORIZATION, "X-API-Key");
    private static final List<String> TRACING = List.of("traceparent", "tracestate");

    private final int nodeId;
    private final CallerProofs proofs;
    private final String scheme;
    private final boolean mayFallBack;
    private final HttpClient client;

    /**
     * @param tls the TLS context, which implies that all gateways use TLS; null for plaintext
     * @param isTransition whether other gateways may still use plaintext
     */
    public PeerClient(
            int nodeId, CallerProofs proofs, @Nullable SSLContext tls, boolean isTransition) {
        this.mayFallBack = isTransition && tls != null;
        this.nodeId = nodeId;
        this.proofs = proofs;
        this.scheme = tls == null ? "http://" : "https://";
        HttpClient.Builder builder =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(CONNECT);
        this.client = (tls == null ? builder : builder.sslContext(tls)).build();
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

    public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> body)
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
     * Forwards a request without a body, and copies the response.
     *
     * @param role why only that gateway can respond, such as "it delivers the webhook"
     */
    public void relay(HttpCall call, NodeImage peer, Duration timeout, String role)
            throws IOException, InterruptedException {
        String query = call.request().getQueryString();
        HttpRequest request =
                request(call, peer, call.path() + (query == null ? "" : "?" + query), timeout)
                        .method(call.method(), BodyPublishers.noBody())
                        .build();
        HttpResponse<byte[]> response;
        try {
            response = send(request, BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw new ProblemException(
                    Problem.of(
                            new Rejection(
                                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                                    "%s, and %s: retry".formatted(describe(peer, e), role))));
        }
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
