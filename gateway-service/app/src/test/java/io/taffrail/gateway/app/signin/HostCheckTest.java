package io.taffrail.gateway.app.signin;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.app.SecuredGateway;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When a gateway checks the host name of a request. */
@Tag("slow")
class HostCheckTest {

    private static final String PAGE = "page.example";

    @Test
    void withoutAuthenticationOnlyOwnNamesAndProbesAreServed() throws IOException {
        try (var gateway =
                MemoryGateway.start(
                        Map.of(
                                "taffrail.gateway.further-advertised",
                                "HOST://log.example.org:9392",
                                "taffrail.gateway.further-listeners",
                                "HOST://127.0.0.1:0"))) {
            assertThat(status(gateway, "/topics", PAGE, "X-Forwarded-Host: localhost"))
                    .isEqualTo(403);
            assertThat(status(gateway, "/metrics", PAGE, "Accept: */*")).isEqualTo(403);
            assertThat(status(gateway, "/healthz", PAGE, "Accept: */*")).isNotEqualTo(403);
            assertThat(status(gateway, "/topics", "log.example.org:8081", "Accept: */*"))
                    .isEqualTo(200);
            assertThat(
                            status(
                                    gateway,
                                    "/topics",
                                    "127.0.0.1:8080",
                                    "X-Forwarded-Host: proxy.example.org"))
                    .isEqualTo(200);
        }
    }

    @Test
    void withAuthenticationEveryNameIsServed() throws IOException {
        try (var secured = SecuredGateway.start(Map.of())) {
            assertThat(
                            status(
                                    secured.gateway(),
                                    "/topics",
                                    PAGE,
                                    "Authorization: "
                                            + SecuredGateway.basic(SecuredGateway.ROOT, "toor")))
                    .isEqualTo(200);
        }
    }

    @Test
    void optionalAuthenticationDoesNotReplaceTheCheck() throws IOException {
        try (var secured =
                SecuredGateway.start(Map.of("taffrail.gateway.sign-in.mode", "optional"))) {
            assertThat(status(secured.gateway(), "/topics", PAGE, "Accept: */*")).isEqualTo(403);
        }
    }

    /** Java's HTTP client does not let its caller set the host. */
    private static int status(MemoryGateway gateway, String path, String host, String header)
            throws IOException {
        try (var socket = new Socket("127.0.0.1", gateway.port())) {
            socket.getOutputStream()
                    .write(
                            "GET %s HTTP/1.1\r\nHost: %s\r\n%s\r\n\r\n"
                                    .formatted(path, host, header)
                                    .getBytes(US_ASCII));
            return Integer.parseInt(
                    new String(socket.getInputStream().readNBytes(12), US_ASCII).substring(9));
        }
    }
}
