package io.taffrail.systemtest.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a topic of one partition over each HTTP API, and checks that no record is missing. */
final class TopicReaders {

    private static final Duration WAIT = Duration.ofMinutes(5);
    private static final String V2 = "application/vnd.kafka.v2+json";
    private static final Pattern OFFSET = Pattern.compile("\"offset\":(\\d+)");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String url;
    private final LongAdder retries = new LongAdder();

    /** A topic and the number of its records. */
    record Topic(String name, int count) {}

    /** Expects each offset once, in order. */
    private static final class Offsets {
        private long next;

        void take(CharSequence text) {
            for (Matcher found = OFFSET.matcher(text); found.find(); next++) {
                assertThat(Long.parseLong(found.group(1))).isEqualTo(next);
            }
        }
    }

    TopicReaders(String url) {
        this.url = url;
    }

    /** The number of requests that were rejected with 429 or 503, and retried. */
    long retries() {
        return retries.sum();
    }

    /** NDJSON, server-sent events or a search. */
    void stream(Topic topic, String resource, String accept) throws Exception {
        String path =
                "/topics/%s/%sfrom=earliest&limit=%d".formatted(topic.name, resource, topic.count);
        var offsets = new Offsets();
        try (Stream<String> lines =
                send(request(path).header("Accept", accept), BodyHandlers.ofLines())) {
            lines.filter(line -> line.contains("\"timestamp\"")).forEach(offsets::take);
        }
        assertThat(offsets.next).as(path).isEqualTo(topic.count);
    }

    void pages(Topic topic) throws Exception {
        for (var offsets = new Offsets(); offsets.next < topic.count; ) {
            String path =
                    "/topics/%1$s/records?limit=5000&from=%1$s:0=%2$d"
                            .formatted(topic.name, offsets.next);
            offsets.take(send(request(path), BodyHandlers.ofString()));
        }
    }

    void polls(Topic topic) throws Exception {
        String group = "/consumers/" + UUID.randomUUID();
        String instance = group + "/instances/c";
        post(group, "{\"name\":\"c\",\"auto.offset.reset\":\"earliest\"}", "Content-Type", V2);
        post(
                instance + "/subscription",
                "{\"topics\":[\"" + topic.name + "\"]}",
                "Content-Type",
                V2);
        for (var offsets = new Offsets(); offsets.next < topic.count; ) {
            offsets.take(
                    send(request(instance + "/records?timeout=5000"), BodyHandlers.ofString()));
        }
        send(request(instance).DELETE(), BodyHandlers.ofString());
    }

    void socket(Topic topic) throws Exception {
        var done = new CompletableFuture<Void>();
        var listener =
                new WebSocket.Listener() {
                    private final Offsets offsets = new Offsets();
                    private final StringBuilder head = new StringBuilder();

                    @Override
                    public CompletionStage<?> onText(
                            WebSocket from, CharSequence part, boolean isLast) {
                        head.append(part, 0, Math.min(part.length(), 200 - head.length()));
                        if (isLast) {
                            offsets.take(head);
                            head.setLength(0);
                        }
                        if (offsets.next == topic.count) {
                            done.complete(null);
                        }
                        from.request(1);
                        return null;
                    }

                    @Override
                    public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
                        onError(from, new IOException("closed with " + code + " " + reason));
                        return null;
                    }

                    @Override
                    public void onError(WebSocket from, Throwable error) {
                        done.completeExceptionally(error);
                    }
                };
        URI address =
                URI.create(
                        url.replace("http", "ws") + "/topics/" + topic.name + "/ws?from=earliest");
        WebSocket socket = http.newWebSocketBuilder().buildAsync(address, listener).get();
        try {
            done.get(WAIT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            socket.abort();
        }
    }

    void post(String path, String body, String... headers) throws Exception {
        send(
                request(path).headers(headers).POST(BodyPublishers.ofString(body)),
                BodyHandlers.ofString());
    }

    String get(String path) throws Exception {
        return send(request(path), BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url + path)).timeout(WAIT);
    }

    private <T> T send(HttpRequest.Builder request, BodyHandler<T> body) throws Exception {
        while (true) {
            HttpResponse<T> response = http.send(request.build(), body);
            if (response.statusCode() != 429 && response.statusCode() != 503) {
                assertThat(response.statusCode())
                        .as(() -> response + " " + response.body())
                        .isLessThan(300);
                return response.body();
            }
            retries.increment();
            // As Retry-After specifies.
            TimeUnit.SECONDS.sleep(1);
        }
    }
}
