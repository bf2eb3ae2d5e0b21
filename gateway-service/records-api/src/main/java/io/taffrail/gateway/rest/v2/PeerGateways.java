package io.taffrail.gateway.rest.v2;

import io.taffrail.gateway.access.CallerProofs;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.rest.PathSegment;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.io.IOException;
import java.io.InputStream;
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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Forwards a request to the gateway that has the consumer, since a load balancer does not know it.
 * A request is forwarded only once: a gateway that gets it from another one answers it.
 */
final class PeerGateways {

    /** On a request: which gateway passed it on. */
    static final String PASSED_BY = "Taffrail-Passed-By";

    /** On an answer: the consumer is not here, so others may be asked. */
    static final String NOT_HERE = "Taffrail-Consumer-Elsewhere";

    private static final String HTTP = "HTTP";
    private static final Duration CONNECT = Duration.ofSeconds(2);
    private static final Duration PROMPT = Duration.ofSeconds(15);
    private static final Duration POLL =
            Duration.ofMillis(ConsumerEndpoint.TIMEOUT_MS_MAX).plus(PROMPT);
    private static final int REMEMBERED_MAX = 10_000;
    private static final String AUTHORIZATION = "Authorization";
    private static final List<String> REQUEST_HEADERS =
            List.of(
                    "Accept",
                    AUTHORIZATION,
                    "X-API-Key",
                    "Content-Type",
                    "traceparent",
                    "tracestate");
    private static final List<String> ANSWER_HEADERS =
            List.of(
                    "Content-Type",
                    "Cache-Control",
                    "Retry-After",
                    "Allow",
                    ConsumerEndpoint.BATCH_HEADER);

    private final Supplier<MetadataImage> image;
    private final int nodeId;
    private final CallerProofs proofs;
    private final String scheme;
    private final boolean mayFallBack;
    private final HttpClient client;

    /** The gateway that had a consumer the last time, to be asked first. */
    private final ConcurrentHashMap<List<String>, Integer> places = new ConcurrentHashMap<>();

    /**
     * @param tls how to encrypt, as all gateways do then; null without
     * @param isTransition whether other gateways may not use TLS yet
     */
    PeerGateways(
            Supplier<MetadataImage> image,
            int nodeId,
            CallerProofs proofs,
            @Nullable SSLContext tls,
            boolean isTransition) {
        this.mayFallBack = isTransition && tls != null;
        this.image = image;
        this.nodeId = nodeId;
        this.proofs = proofs;
        this.scheme = tls == null ? "http://" : "https://";
        HttpClient.Builder builder =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(CONNECT);
        this.client = (tls == null ? builder : builder.sslContext(tls)).build();
    }

    /**
     * Lets the gateway that has the consumer answer.
     *
     * @return false when no gateway has it, so that this one answers
     * @throws ProblemException when one that may have it cannot be asked
     */
    boolean pass(HttpCall call, byte[] body, String group, String name)
            throws IOException, InterruptedException {
        if (call.header(PASSED_BY) != null) {
            return false;
        }
        String query = call.request().getQueryString();
        String target = call.path() + (query == null ? "" : "?" + query);
        boolean isPoll = call.path().endsWith("/records");
        List<String> key = List.of(group, name);
        String unreached = null;
        for (NodeImage gateway : others(key)) {
            HttpRequest.Builder request = request(gateway, target, isPoll ? POLL : PROMPT);
            for (String header : REQUEST_HEADERS) {
                String value = call.header(header);
                if (value != null) {
                    request.setHeader(header, value);
                }
            }
            prove(call, request);
            request.method(
                    call.method(),
                    body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
            HttpResponse<InputStream> answer;
            try {
                answer = send(request.build(), BodyHandlers.ofInputStream());
            } catch (IOException e) {
                unreached = "gateway " + gateway.id() + " " + inWords(e);
                continue;
            }
            try (InputStream content = answer.body()) {
                if (answer.headers().firstValue(NOT_HERE).isPresent()) {
                    places.remove(key, gateway.id());
                    continue;
                }
                remember(key, gateway);
                relay(call, answer, content);
                return true;
            } catch (IOException e) {
                if (call.response().isCommitted()) {
                    throw e;
                }
                call.response().reset();
                throw away(name, "gateway " + gateway.id() + " aborted its response");
            }
        }
        if (unreached != null) {
            throw away(name, unreached);
        }
        return false;
    }

    /**
     * The other gateway answers the client, and not this node. The token of a page goes on as it
     * is, since it says what it is good for.
     */
    private void prove(HttpCall call, HttpRequest.Builder request) {
        boolean isOfPage = call.caller().scope() != null;
        String proof = isOfPage ? null : proofs.of(call.caller());
        if (proof != null) {
            request.setHeader(AUTHORIZATION, "Bearer " + proof);
        }
    }

    private <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> body)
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

    private static String inWords(IOException e) {
        return switch (e) {
            case HttpConnectTimeoutException _ -> "is not accepting connections";
            case HttpTimeoutException _ -> "did not respond in time";
            case ConnectException _ -> "is not accepting connections";
            case SSLException _ -> "failed the TLS handshake (" + e.getMessage() + ")";
            default -> "closed the connection";
        };
    }

    private static ProblemException away(String name, String why) {
        return new ProblemException(
                new Problem(
                        503,
                        50302,
                        "gateway-away",
                        "Gateway unreachable",
                        "consumer "
                                + name
                                + " is not on this gateway, and "
                                + why
                                + ": retry, or recreate the consumer if that gateway does not come back",
                        true));
    }

    private static void relay(HttpCall call, HttpResponse<InputStream> answer, InputStream content)
            throws IOException {
        var response = call.response();
        response.setStatus(answer.statusCode());
        for (String header : ANSWER_HEADERS) {
            answer.headers()
                    .firstValue(header)
                    .ifPresent(value -> response.setHeader(header, value));
        }
        answer.headers()
                .firstValueAsLong("Content-Length")
                .ifPresent(response::setContentLengthLong);
        content.transferTo(response.getOutputStream());
    }

    /** Whether a gateway that can be reached has the consumer. */
    boolean have(HttpCall call, String group, String name) throws InterruptedException {
        String target =
                "/consumers/"
                        + PathSegment.of(group)
                        + "/instances/"
                        + PathSegment.of(name)
                        + "/subscription";
        for (NodeImage gateway : others(List.of(group, name))) {
            HttpRequest.Builder request = request(gateway, target, CONNECT).GET();
            prove(call, request);
            try {
                int status = send(request.build(), BodyHandlers.discarding()).statusCode();
                if (status == 200) {
                    return true;
                }
            } catch (IOException e) {
                // A gateway that is down cannot reserve a name: its consumers are gone too.
            }
        }
        return false;
    }

    private HttpRequest.Builder request(NodeImage gateway, String target, Duration timeout) {
        Endpoint http = http(gateway);
        String host = http.host().contains(":") ? "[" + http.host() + "]" : http.host();
        return HttpRequest.newBuilder(URI.create(scheme + host + ":" + http.port() + target))
                .timeout(timeout)
                .setHeader(PASSED_BY, Integer.toString(nodeId));
    }

    /** The other active gateways, first the one that had the consumer the last time. */
    private List<NodeImage> others(List<String> key) {
        Integer known = places.get(key);
        List<NodeImage> others = new ArrayList<>();
        for (NodeImage gateway : image.get().gateways()) {
            boolean isReachable = gateway.id() != nodeId && http(gateway).listener().equals(HTTP);
            if (isReachable && known != null && gateway.id() == known) {
                others.addFirst(gateway);
            } else if (isReachable) {
                others.add(gateway);
            }
        }
        return others;
    }

    /** Other listeners are not for HTTP. */
    private static Endpoint http(NodeImage gateway) {
        Endpoint found = gateway.endpoint(HTTP);
        return found == null ? new Endpoint("NONE", "none", 0) : found;
    }

    private void remember(List<String> key, NodeImage gateway) {
        if (places.size() >= REMEMBERED_MAX) {
            places.clear();
        }
        places.put(key, gateway.id());
    }

    void close() {
        client.shutdownNow();
    }
}
