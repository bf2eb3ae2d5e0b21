package io.taffrail.gateway.rest.v2;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.rest.peer.PathSegment;
import io.taffrail.gateway.rest.peer.PeerClient;
import io.taffrail.gateway.tomcat.RequestConnection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Forwards a request to the gateway that hosts the consumer, which a load balancer cannot know. A
 * request is forwarded at most once: the receiving gateway responds itself.
 */
final class PeerGateways {

    /**
     * The response header that means the consumer is not on this gateway, so others may be tried.
     */
    static final String NOT_HERE = "Taffrail-Consumer-Elsewhere";

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration POLL_TIMEOUT =
            Duration.ofMillis(ConsumerEndpoint.TIMEOUT_MS_MAX).plus(REQUEST_TIMEOUT);
    private static final long DISCONNECT_CHECK_MS = 50;
    private static final int REMEMBERED_MAX = 10_000;
    private static final List<String> REQUEST_HEADERS = List.of("Accept", "Content-Type");
    private static final List<String> RESPONSE_HEADERS =
            List.of(
                    "Content-Type",
                    "Cache-Control",
                    "Retry-After",
                    "Allow",
                    ConsumerEndpoint.BATCH_HEADER);

    private final Supplier<MetadataImage> image;
    private final PeerClient client;

    /** The last known gateway of each consumer, which is tried first. */
    private final ConcurrentHashMap<List<String>, Integer> lastGateways = new ConcurrentHashMap<>();

    PeerGateways(Supplier<MetadataImage> image, PeerClient client) {
        this.image = image;
        this.client = client;
    }

    /**
     * Relays the response of the gateway that hosts the consumer.
     *
     * @return false if no gateway hosts it, so that this gateway must respond
     * @throws ProblemException if a gateway that may host it is unreachable
     */
    boolean forward(HttpCall call, byte[] body, String group, String name)
            throws IOException, InterruptedException {
        if (PeerClient.isForwarded(call)) {
            return false;
        }
        String query = call.request().getQueryString();
        String target = call.path() + (query == null ? "" : "?" + query);
        boolean isPoll = call.path().endsWith("/records");
        List<String> key = List.of(group, name);
        String unreached = null;
        for (NodeImage gateway : others(key)) {
            HttpRequest.Builder request =
                    client.request(call, gateway, target, isPoll ? POLL_TIMEOUT : REQUEST_TIMEOUT);
            PeerClient.copyHeaders(call, REQUEST_HEADERS, request);
            request.method(
                    call.method(),
                    body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
            HttpResponse<InputStream> response;
            try {
                response =
                        isPoll
                                ? poll(gateway, request.build())
                                : client.send(
                                        gateway, request.build(), BodyHandlers.ofInputStream());
            } catch (IOException e) {
                if (isPoll && RequestConnection.isClosed()) {
                    throw e;
                }
                unreached = PeerClient.describe(gateway, e);
                continue;
            }
            try (InputStream content = response.body()) {
                if (response.headers().firstValue(NOT_HERE).isPresent()) {
                    lastGateways.remove(key, gateway.id());
                    continue;
                }
                remember(key, gateway);
                copyHead(call, response);
                client.transfer(gateway, content, call.response().getOutputStream());
                return true;
            } catch (IOException e) {
                if (call.response().isCommitted()) {
                    throw e;
                }
                call.response().reset();
                throw unreachable(name, "gateway " + gateway.id() + " aborted its response");
            }
        }
        if (unreached != null) {
            throw unreachable(name, unreached);
        }
        return false;
    }

    /**
     * Cancels the forwarded poll when the client disconnects, so that the peer consumes no records.
     */
    private HttpResponse<InputStream> poll(NodeImage gateway, HttpRequest request)
            throws IOException, InterruptedException {
        var response =
                new FutureTask<>(() -> client.send(gateway, request, BodyHandlers.ofInputStream()));
        Thread.ofVirtual().name("forwarded-poll").start(response);
        try {
            while (true) {
                try {
                    return response.get(DISCONNECT_CHECK_MS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    // The HTTP client closes its connection when it is interrupted.
                    if (RequestConnection.isClosed() && response.cancel(true)) {
                        throw new IOException("the client has disconnected", e);
                    }
                }
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure
                    ? failure
                    : new IOException(e.getCause());
        } finally {
            response.cancel(true);
        }
    }

    private static ProblemException unreachable(String name, String why) {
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

    private static void copyHead(HttpCall call, HttpResponse<InputStream> result) {
        var response = call.response();
        response.setStatus(result.statusCode());
        for (String header : RESPONSE_HEADERS) {
            result.headers()
                    .firstValue(header)
                    .ifPresent(value -> response.setHeader(header, value));
        }
        result.headers()
                .firstValueAsLong("Content-Length")
                .ifPresent(response::setContentLengthLong);
    }

    /** Whether a reachable gateway hosts the consumer. */
    boolean hasConsumer(HttpCall call, String group, String name) throws InterruptedException {
        String target =
                "/consumers/"
                        + PathSegment.of(group)
                        + "/instances/"
                        + PathSegment.of(name)
                        + "/subscription";
        for (NodeImage gateway : others(List.of(group, name))) {
            HttpRequest.Builder request =
                    client.request(call, gateway, target, PeerClient.CONNECT).GET();
            try {
                int status =
                        client.send(gateway, request.build(), BodyHandlers.discarding())
                                .statusCode();
                if (status == 200) {
                    return true;
                }
            } catch (IOException e) {
                // A gateway that is down cannot reserve a name: its consumers are gone too.
            }
        }
        return false;
    }

    /** The other active gateways, starting with the consumer's last known gateway. */
    private List<NodeImage> others(List<String> key) {
        Integer known = lastGateways.get(key);
        List<NodeImage> others = new ArrayList<>();
        for (NodeImage gateway : image.get().gateways()) {
            boolean isReachable = client.isPeer(gateway);
            if (isReachable && known != null && gateway.id() == known) {
                others.addFirst(gateway);
            } else if (isReachable) {
                others.add(gateway);
            }
        }
        return others;
    }

    private void remember(List<String> key, NodeImage gateway) {
        if (lastGateways.size() >= REMEMBERED_MAX) {
            lastGateways.clear();
        }
        lastGateways.put(key, gateway.id());
    }
}
