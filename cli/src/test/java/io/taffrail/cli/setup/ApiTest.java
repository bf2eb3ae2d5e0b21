package io.taffrail.cli.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.taffrail.cli.command.GatewayClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiTest {

    private final AtomicInteger requests = new AtomicInteger();
    private HttpServer server;

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource({"503, 503", "500, 50003", "504, 50003"})
    void aTemporaryFailureIsRetried(int status, int errorCode) throws Exception {
        try (Api api = failingOnce(status, errorCode)) {
            assertThat(api.get("topics/orders").path("topic_name").asString()).isEqualTo("orders");
        }
        assertThat(requests).hasValue(2);
    }

    @Test
    void anotherServerErrorIsNotRetried() throws Exception {
        try (Api api = failingOnce(500, 50002)) {
            assertThatThrownBy(() -> api.get("topics/orders")).isInstanceOf(Rejection.class);
        }
        assertThat(requests).hasValue(1);
    }

    @Test
    void aPlanThatItsFirstAttemptHasOutdatedIsNotReportedAsUnapplied() throws Exception {
        try (Api api = failingOnce(500, 50003, 409)) {
            assertThatThrownBy(() -> api.send("PUT", "topics?plan_id=1", null))
                    .hasMessageStartingWith("The request may have been applied");
        }
        assertThat(requests).hasValue(2);
    }

    private Api failingOnce(int status, int errorCode) throws IOException {
        return failingOnce(status, errorCode, 200);
    }

    private Api failingOnce(int status, int errorCode, int laterStatus) throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    boolean isFirst = requests.getAndIncrement() == 0;
                    String json =
                            isFirst
                                    ? "{\"error_code\":%d,\"message\":\"no\"}".formatted(errorCode)
                                    : "{\"topic_name\":\"orders\"}";
                    exchange.sendResponseHeaders(isFirst ? status : laterStatus, 0);
                    exchange.getResponseBody().write(json.getBytes(UTF_8));
                    exchange.close();
                });
        server.start();
        return new Api(GatewayClient.at("http://127.0.0.1:" + server.getAddress().getPort()));
    }
}
