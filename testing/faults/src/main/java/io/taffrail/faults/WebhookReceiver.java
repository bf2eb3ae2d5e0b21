package io.taffrail.faults;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** A topic's webhook and its endpoint, which accepts every delivery. */
final class WebhookReceiver implements AutoCloseable {

    static final String NAME = "webhook";

    private static final int BACKLOG = 256;

    private final RecordedTopic topic;
    private final HttpServer server;

    WebhookReceiver(RecordedTopic topic, URI url, FailoverHttpClient http) throws IOException {
        this.topic = topic;
        http.require("PUT", path(), Map.of("url", url + "/" + topic.name()));
        this.server =
                HttpServer.create(new InetSocketAddress(url.getHost(), url.getPort()), BACKLOG);
        server.createContext(
                "/" + topic.name(),
                exchange -> {
                    try (exchange) {
                        String body =
                                new String(
                                        exchange.getRequestBody().readAllBytes(),
                                        StandardCharsets.UTF_8);
                        topic.history().add(ReadRecord.of(NAME, FailoverHttpClient.parse(body)));
                        exchange.sendResponseHeaders(204, -1);
                    }
                });
        // A gateway that is paused in the middle of a request must not block the others.
        server.setExecutor(Thread::startVirtualThread);
        server.start();
    }

    void on(String path, HttpHandler handler) {
        server.createContext(path, handler);
    }

    String path() {
        return "/topics/%s/webhooks/receiver".formatted(topic.name());
    }

    String group() {
        return "webhook:%s:receiver".formatted(topic.name());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
