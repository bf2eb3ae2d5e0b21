package io.taffrail.systemtest.queues;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.taffrail.systemtest.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An endpoint on loopback that records its requests, and can be stopped and started again. */
public final class WebhookReceiver implements AutoCloseable {

    public record Request(Headers headers, String body) {

        public JsonNode json() {
            return JsonMapper.shared().readTree(body);
        }

        public String value() {
            return json().get("value").asString();
        }

        /** Verified with the Standard Webhooks library. */
        public boolean isSignedWith(String secret) {
            try {
                new Webhook(secret).verify(body, HttpHeaders.of(headers, (_, _) -> true));
                return true;
            } catch (WebhookVerificationException | EmptyWebhookSecretException e) {
                return false;
            }
        }
    }

    @FunctionalInterface
    public interface Behaviour {
        void respond(Request request, HttpExchange exchange) throws IOException;
    }

    private final int port = FreePorts.next();
    private final Map<String, Queue<Request>> requests = new ConcurrentHashMap<>();
    private final Map<String, Behaviour> behaviours = new ConcurrentHashMap<>();
    private HttpServer server;

    public WebhookReceiver() throws IOException {
        start();
    }

    public void start() throws IOException {
        server =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 1_024);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", this::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String name = exchange.getRequestURI().getPath().substring(1);
        var request =
                new Request(
                        exchange.getRequestHeaders(),
                        new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        log(name).add(request);
        behaviours.getOrDefault(name, status(204)).respond(request, exchange);
    }

    private Queue<Request> log(String name) {
        return requests.computeIfAbsent(name, _ -> new ConcurrentLinkedQueue<>());
    }

    public static Behaviour status(int status) {
        return (_, exchange) -> {
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        };
    }

    /** Changes how the path responds. The default is 204. */
    public void on(String name, Behaviour behaviour) {
        behaviours.put(name, behaviour);
    }

    public List<Request> requests(String name) {
        return List.copyOf(log(name));
    }

    public String origin() {
        return "http://127.0.0.1:" + port;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
