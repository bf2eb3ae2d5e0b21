package io.taffrail.gateway.webhook;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class SenderTest {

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
                    new Sender(
                            new AllowList(List.of(origin)),
                            _ -> List.of(LOOPBACK),
                            1,
                            Clock.system())) {
                return sender.send(
                        URI.create(origin),
                        List.of(Secrets.generate()),
                        new Sender.Message("id", null, new byte[bodyBytes]));
            }
        }
    }

    @Test
    void aStatusCountsEvenIfTheEndpointDoesNotReadTheBody() throws IOException {
        Attempt attempt = send(16 << 20, "HTTP/1.1 413 Too Large\r\nContent-Length: 0\r\n\r\n");

        assertThat(attempt.status()).isEqualTo(413);
        assertThat(attempt.outcome()).isEqualTo(Outcome.FAILED);
    }

    @Test
    void aConnectionThatClosesDuringTheBodyDeliversNothing() throws IOException {
        assertThat(send(16 << 20, "").outcome()).isEqualTo(Outcome.OVERLOADED);
    }

    @Test
    void tooManyResponseHeadersAreReportedWithTheLimit() throws IOException {
        assertThat(send(1, "HTTP/1.1 200 OK\r\n" + "X: 1\r\n".repeat(70) + "\r\n").error())
                .contains("limit of 64 headers");
    }
}
