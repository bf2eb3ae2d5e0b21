package io.taffrail.faults;

import io.taffrail.faults.WriteOperation.Outcome;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends HTTP requests to one gateway, and switches to the next one after a failure. Not
 * thread-safe.
 */
final class FailoverHttpClient implements AutoCloseable {

    private static final long RETRY_NS = 50_000_000;
    private static final long GIVE_UP_NS = 60_000_000_000L;
    private static final Duration RESPONSE_WITHIN = Duration.ofSeconds(3);
    private static final int NO_RESPONSE = 0;
    private static final int NOT_SENT = -1;

    private final List<String> gateways;
    private final HttpClient http =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(Duration.ofSeconds(1))
                    .build();
    private int gateway;

    /**
     * The last response to a request.
     *
     * @param wasRetried whether an earlier attempt may have been stored
     */
    record Response(int status, String body, String etag, boolean wasRetried) {

        Outcome outcome() {
            if (status / 100 == 2) {
                return Outcome.OK;
            }
            return status / 100 == 4 && status != 409 && status != 429
                    ? Outcome.FAILED
                    : Outcome.UNKNOWN;
        }

        /** The numeric field of that name in the record with that index, or -1. */
        long number(String field, int index) {
            return Pattern.compile("\"" + field + "\":(\\d+)")
                    .matcher(body)
                    .results()
                    .skip(index)
                    .mapToLong(match -> Long.parseLong(match.group(1)))
                    .findFirst()
                    .orElse(-1);
        }

        /** The outcome for the record with that index. */
        WriteOperation operation(
                String client, long number, int index, long startNs, boolean mayRepeat) {
            return new WriteOperation(
                    client,
                    number,
                    (int) number("partition", index),
                    startNs,
                    System.nanoTime(),
                    outcome(),
                    number("offset", index),
                    mayRepeat);
        }
    }

    /**
     * @param gateways such as {@code http://127.0.0.1:8080}
     */
    FailoverHttpClient(List<String> gateways) {
        this.gateways = gateways;
    }

    static JsonNode parse(String json) {
        return JsonMapper.shared().readTree(json);
    }

    static String json(Map<String, ?> fields) {
        return JsonMapper.shared().writeValueAsString(fields);
    }

    /** The body of a successful response, or an empty object. */
    JsonNode get(String path) {
        return bodyOf(send("GET", path, "", "Accept", "application/json"));
    }

    /** The body of a successful response, or an empty object. */
    JsonNode post(String path, Map<String, ?> body) {
        return bodyOf(send("POST", path, json(body), "Content-Type", "application/json"));
    }

    private static JsonNode bodyOf(Response response) {
        return parse(response.outcome() == Outcome.OK ? response.body() : "{}");
    }

    /** Sends an idempotent request that must succeed. */
    JsonNode require(String method, String path, Map<String, ?> body) {
        Response response =
                sendUntilKnown(method, path, json(body), "Content-Type", "application/json");
        if (response.outcome() != Outcome.OK) {
            throw new IllegalStateException(
                    "%s %s returned %d: %s"
                            .formatted(method, path, response.status(), response.body()));
        }
        return parse(response.body());
    }

    /** Retries until the outcome is known, for at most a minute. */
    Response sendUntilKnown(String method, String path, String body, String... headers) {
        long startNs = System.nanoTime();
        boolean wasRetried = false;
        while (true) {
            Response last = send(method, path, body, headers);
            if (last.outcome() != Outcome.UNKNOWN || System.nanoTime() - startNs > GIVE_UP_NS) {
                return new Response(last.status(), last.body(), last.etag(), wasRetried);
            }
            wasRetried |= last.status() != NOT_SENT;
        }
    }

    /**
     * @param headers alternating names and values
     */
    Response send(String method, String path, String body, String... headers) {
        return send(method, path, HttpRequest.BodyPublishers.ofString(body), headers);
    }

    /** Sends lines without stating their length. */
    Response upload(String path, String lines) {
        var unsized =
                HttpRequest.BodyPublishers.fromPublisher(
                        HttpRequest.BodyPublishers.ofString(lines));
        return send("POST", path, unsized, "Content-Type", "application/x-ndjson");
    }

    private Response send(
            String method, String path, HttpRequest.BodyPublisher body, String... headers) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(gateways.get(gateway) + path))
                        .timeout(RESPONSE_WITHIN)
                        .headers(headers)
                        .method(method, body)
                        .build();
        Response response = send(request);
        if (response.outcome() == Outcome.UNKNOWN) {
            switchGateway();
            LockSupport.parkNanos(RETRY_NS);
        }
        return response;
    }

    private Response send(HttpRequest request) {
        try {
            var response = http.send(request, HttpResponse.BodyHandlers.ofString());
            String etag = response.headers().firstValue("ETag").orElse("");
            // An inbound endpoint has the record's position in its headers.
            String body =
                    !response.body().isEmpty()
                            ? response.body()
                            : Stream.of("partition", "offset")
                                    .flatMap(field ->
                                            response.headers().firstValue("Kafka-" + field).stream()
                                                    .map(number ->
                                                            "\"%s\":%s".formatted(field, number)))
                                    .collect(Collectors.joining(",", "{", "}"));
            return new Response(response.statusCode(), body, etag, false);
        } catch (IOException e) {
            return new Response(
                    e instanceof ConnectException ? NOT_SENT : NO_RESPONSE, "", "", false);
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Sends one frame on a new WebSocket, and returns the first response. */
    Response sendFrame(String frame) {
        var reply = new FirstFrame();
        var socket =
                http.newWebSocketBuilder()
                        .connectTimeout(RESPONSE_WITHIN)
                        .buildAsync(
                                URI.create(
                                        gateways.get(gateway).replaceFirst("http", "ws") + "/ws"),
                                reply);
        Response response =
                socket.thenCompose(open -> open.sendText(frame, true))
                        .thenCompose(_ -> reply.text)
                        .orTimeout(RESPONSE_WITHIN.toMillis(), TimeUnit.MILLISECONDS)
                        .thenApply(text ->
                                new Response(
                                        parse(text).has("results")
                                                ? 200
                                                : parse(text).path("status").asInt(NO_RESPONSE),
                                        text,
                                        "",
                                        false))
                        .exceptionally(_ -> new Response(NO_RESPONSE, "", "", false))
                        .join();
        var _ = socket.thenAccept(WebSocket::abort);
        if (response.outcome() == Outcome.UNKNOWN) {
            switchGateway();
        }
        return response;
    }

    private static final class FirstFrame implements WebSocket.Listener {
        final CompletableFuture<String> text = new CompletableFuture<>();
        private final StringBuilder parts = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(
                WebSocket socket, CharSequence part, boolean isLast) {
            parts.append(part);
            if (isLast) {
                text.complete(parts.toString());
            }
            socket.request(1);
            return null;
        }
    }

    void switchGateway() {
        gateway = (gateway + 1) % gateways.size();
    }

    @Override
    public void close() {
        http.close();
    }
}
