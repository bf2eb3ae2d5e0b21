package io.taffrail.cli.connector;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A mock Kafka Connect worker that returns the responses that the test registers. */
public final class RecordedWorker implements AutoCloseable {

    private final HttpServer server;
    private final Map<String, String> responses = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final AtomicInteger rebalancing = new AtomicInteger();
    private volatile boolean isSilent;

    public RecordedWorker() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /**
     * @param request such as {@code GET /connectors/orders/status}
     */
    public RecordedWorker knows(String request, String response) {
        responses.put(request, response);
        return this;
    }

    /** Rejects the given number of requests first, as before and during a rebalance. */
    void rebalances(int times) {
        rebalancing.set(times);
    }

    /** Closes all later connections without a response. */
    void hangUp() {
        isSilent = true;
    }

    /** The mutating requests, each with its body. */
    public List<String> changes() {
        return requests.stream()
                .filter(each -> !each.startsWith("GET") && !each.contains("/validate"))
                .toList();
    }

    private void respond(HttpExchange exchange) throws IOException {
        if (isSilent) {
            exchange.close();
            return;
        }
        String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        int rejections = rebalancing.getAndUpdate(left -> Math.max(0, left - 1));
        if (rejections > 1) {
            send(
                    exchange,
                    500,
                    error(500, "Request cannot be completed because a rebalance is expected"));
            return;
        }
        if (rejections > 0) {
            send(exchange, 409, error(409, "Cannot complete request because of a rebalance"));
            return;
        }
        requests.add((request + " " + body).strip());
        String known = responses.get(request);
        if (known == null && exchange.getRequestMethod().equals("GET")) {
            send(exchange, 404, error(404, "Connector not found"));
        } else {
            send(exchange, 200, known == null ? "" : known);
        }
    }

    private static String error(int code, String message) {
        return "{\"error_code\":%d,\"message\":\"%s\"}".formatted(code, message);
    }

    private static void send(HttpExchange exchange, int status, String response)
            throws IOException {
        byte[] bytes = response.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    /** The arguments of a command that uses this worker. */
    String[] words(String... command) {
        var words = new ArrayList<String>(List.of("connector"));
        words.addAll(List.of(command));
        words.addAll(List.of("--connect", url()));
        return words.toArray(String[]::new);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
