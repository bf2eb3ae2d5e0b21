package io.taffrail.gateway.webhook;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.AttemptOutcome;
import io.taffrail.gateway.delivery.Message;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class WebhookSenderTest {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    /** The endpoint reads the start of the request, responds and closes the connection. */
    private static Attempt send(int bodyBytes, String response) throws IOException {
        try (var server = new ServerSocket(0, 1, LOOPBACK)) {
            Thread.startVirtualThread(() -> {
                try (Socket socket = server.accept()) {
                    var _ = socket.getInputStream().read(new byte[4_096]);
                    socket.getOutputStream().write(response.getBytes(US_ASCII));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            String origin = "http://127.0.0.1:" + server.getLocalPort();
            try (var sender =
                    new WebhookSender(
                            new AllowList(List.of(origin)),
                            _ -> List.of(LOOPBACK),
                            1,
                            Clock.system())) {
                return sender.send(
                        new WebhookSender.Endpoint(
                                URI.create(origin),
                                List.of(WebhookSecrets.generate()),
                                Map.of(),
                                true),
                        new Message("id", null, new byte[bodyBytes]));
            }
        }
    }

    @Test
    void aStatusCountsEvenIfTheEndpointDoesNotReadTheBody() throws IOException {
        Attempt attempt = send(16 << 20, "HTTP/1.1 413 Too Large\r\nContent-Length: 0\r\n\r\n");

        assertThat(attempt.status()).isEqualTo(413);
        assertThat(attempt.outcome()).isEqualTo(AttemptOutcome.FAILED);
    }

    @Test
    void aConnectionThatClosesDuringTheBodyDeliversNothing() throws IOException {
        assertThat(send(16 << 20, "").outcome()).isEqualTo(AttemptOutcome.OVERLOADED);
    }

    @Test
    void retryAfterIsSecondsOrADate() {
        assertThat(WebhookSender.retryAfterMs("120", 0)).isEqualTo(120_000);
        assertThat(WebhookSender.retryAfterMs("Thu, 01 Jan 1970 00:01:00 GMT", 15_000))
                .isEqualTo(45_000);
        assertThat(WebhookSender.retryAfterMs("-1", 0)).isZero();
    }

    @Test
    void aStaleConnectionIsRetriedOnANewOne() throws IOException {
        Set<InetSocketAddress> used = ConcurrentHashMap.newKeySet();
        var server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    var _ = exchange.getRequestBody().readAllBytes();
                    if (used.remove(exchange.getRemoteAddress())) {
                        throw new IOException("closes the connection at its second request");
                    }
                    if (!"close".equals(exchange.getRequestHeaders().getFirst("Connection"))) {
                        used.add(exchange.getRemoteAddress());
                    }
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        server.start();
        String origin = "http://order_service:" + server.getAddress().getPort();
        try (var sender =
                new WebhookSender(
                        new AllowList(List.of(origin, "127.0.0.1/32")),
                        _ -> List.of(LOOPBACK),
                        1,
                        Clock.system())) {
            for (int i = 0; i < 6; i++) {
                Attempt attempt =
                        sender.send(
                                new WebhookSender.Endpoint(
                                        AllowList.parse(origin),
                                        List.of(WebhookSecrets.generate()),
                                        Map.of(),
                                        true),
                                new Message("id", null, new byte[1]));
                assertThat(attempt.status()).as("%s", attempt).isEqualTo(204);
            }
        } finally {
            server.stop(0);
        }
    }

    @Test
    void anEndpointThatHasStoppedIsUnreachableDespiteAKeptAliveConnection() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    var _ = exchange.getRequestBody().readAllBytes();
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        server.start();
        String origin = "http://127.0.0.1:" + server.getAddress().getPort();
        var secrets = List.of(WebhookSecrets.generate());
        var message = new Message("id", null, new byte[1]);
        try (var sender =
                new WebhookSender(
                        new AllowList(List.of(origin)),
                        _ -> List.of(LOOPBACK),
                        1,
                        Clock.system())) {
            assertThat(
                            sender.send(
                                            new WebhookSender.Endpoint(
                                                    URI.create(origin), secrets, Map.of(), true),
                                            message)
                                    .status())
                    .isEqualTo(204);
            server.stop(0);

            assertThat(
                            sender.send(
                                            new WebhookSender.Endpoint(
                                                    URI.create(origin), secrets, Map.of(), true),
                                            message)
                                    .outcome())
                    .isEqualTo(AttemptOutcome.UNREACHABLE);
        }
    }

    @Test
    void anInvalidResponseIsNotAFailedConnection() throws IOException {
        for (String header :
                List.of("X: " + "x".repeat(9_000), "Content-Length: many", "no colon")) {
            Attempt attempt = send(1, "HTTP/1.1 500 Error\r\n" + header + "\r\n\r\n");

            assertThat(attempt.outcome()).as("%s", attempt).isEqualTo(AttemptOutcome.FAILED);
        }
    }

    @Test
    void tooManyResponseHeadersAreReportedWithTheLimit() throws IOException {
        assertThat(send(1, "HTTP/1.1 200 OK\r\n" + "X: 1\r\n".repeat(70) + "\r\n").error())
                .contains("limit of 64 headers");
    }
}
