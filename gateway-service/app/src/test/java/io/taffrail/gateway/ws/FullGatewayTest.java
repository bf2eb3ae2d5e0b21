package io.taffrail.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.MemoryGateway;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A gateway at its connection limit rejects the next connection and keeps the others. */
class FullGatewayTest {

    private static MemoryGateway gateway;

    @BeforeAll
    static void start() {
        gateway =
                MemoryGateway.start(
                        Map.of(
                                "taffrail.gateway.sockets-max", "1",
                                "taffrail.gateway.streams-max", "1"));
        gateway.cluster().addTopic("orders", 1);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void aSocketAboveTheLimitIsRejectedWithTheReasonAndRetryAfter() throws Exception {
        try (var first = SocketProbe.open(gateway, "/ws")) {
            first.hearsNothingMore();
            assertThat(head())
                    .startsWith("HTTP/1.1 429")
                    .contains("Retry-After: ", "application/problem+json");
            first.hearsNothingMore();
        }
        await().until(() -> head().startsWith("HTTP/1.1 101"));
    }

    @Test
    void aStreamAboveTheLimitIsRejectedWithTheReasonAndRetryAfter() throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(gateway.uri("/topics/orders/sse")).build();
            var first = http.send(request, BodyHandlers.ofInputStream());
            HttpResponse<String> second = http.send(request, BodyHandlers.ofString());
            assertThat(second.statusCode()).isEqualTo(429);
            assertThat(second.headers().firstValue("Retry-After")).isPresent();
            assertThat(second.body()).contains("1 streams", "taffrail.gateway.streams-max");
            var eventSource =
                    HttpRequest.newBuilder(request.uri())
                            .headers("Accept", "text/event-stream", "Cache-Control", "no-cache");
            HttpResponse<String> third = http.send(eventSource.build(), BodyHandlers.ofString());
            assertThat(third.statusCode()).isEqualTo(200);
            assertThat(third.headers().firstValue("Content-Type")).hasValue("text/event-stream");
            assertThat(third.body()).matches("retry: \\d+000\n: .*streams-max.*\n");
            assertThat(first.body().read()).isPositive();
            first.body().close();
        }
    }

    private static String head() throws IOException {
        try (var raw = RawSocket.connect(gateway, "/ws")) {
            return raw.head();
        }
    }
}
