package io.taffrail.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.taffrail.cli.Captured;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a command reports when a proxy or a failing gateway responds. */
class GatewayClientTest {

    private static final int NO_RESPONSE = 0;

    private final List<String> writes = new CopyOnWriteArrayList<>();
    private volatile int readStatus = 200;
    private volatile int writeStatus = 204;
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    boolean isRead = exchange.getRequestMethod().equals("GET");
                    if (!isRead) {
                        writes.add(exchange.getRequestURI().getPath());
                    }
                    int status = isRead ? readStatus : writeStatus;
                    if (status != NO_RESPONSE) {
                        exchange.sendResponseHeaders(status, -1);
                    }
                    exchange.close();
                });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aRedirectIsNotASuccess() {
        readStatus = 308;
        writeStatus = 308;

        assertThat(abort().output()).contains("returned a redirect (status 308)");
        assertThat(Captured.run("connector", "list", "--connect", url()).output())
                .contains("returned status 308");
    }

    @Test
    void aWriteWithoutAResponseMayHaveBeenApplied() {
        writeStatus = NO_RESPONSE;

        assertThat(abort().output()).contains("may have applied the request");
    }

    @Test
    void anEmptySubjectIsNotTheWholeRegistry() {
        assertThat(Captured.run("schema", "config", "", "NONE", "--http", url()).output())
                .contains("The subject is empty");
        assertThat(writes).isEmpty();
    }

    private Captured abort() {
        return Captured.run(
                "transaction", "abort", "t", "--plan-id", "0123456789abcdef", "--http", url());
    }

    private String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }
}
