package io.taffrail.protocol.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.ServerConfig;
import io.taffrail.protocol.server.WireServer;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IsolationGuardTest {

    private final Queue<Runnable> checks = new ConcurrentLinkedQueue<>();
    private volatile boolean hasLostControllers;
    private volatile boolean isIsolated;

    private WireServer server;

    @BeforeEach
    void start() throws IOException {
        var lookup =
                new ApiHandler() {
                    @Override
                    public ApiRange range() {
                        return ApiRange.of(ApiKeys.FIND_COORDINATOR, 0, 0);
                    }

                    @Override
                    public void handle(Exchange exchange) {
                        exchange.respond(new FindCoordinatorResponseData());
                    }
                };
        var guard =
                new IsolationGuard(
                        () -> hasLostControllers,
                        () -> CompletableFuture.supplyAsync(() -> isIsolated, checks::add));
        var router = new ApiRouter();
        router.add(List.of(guard.around(lookup, Exchange::closeQuietly)));
        server =
                WireServer.start(
                        ServerConfig.on("127.0.0.1", 0),
                        router,
                        Clock.system(),
                        RequestObserver.NONE);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aGatewayWithAControllerRespondsWithoutACheck() throws IOException {
        assertThat(responds()).isTrue();
        assertThat(checks).isEmpty();
    }

    @Test
    void anOutageOfTheControllersDelaysNoRequestAndRunsOneCheckAtATime() throws IOException {
        hasLostControllers = true;

        assertThat(List.of(responds(), responds())).containsOnly(true);
        assertThat(checks).hasSize(1);
        checks.remove().run();
        assertThat(responds()).isTrue();
    }

    @Test
    void anIsolatedGatewayClosesTheConnectionUntilItHasAControllerAgain() throws IOException {
        hasLostControllers = true;
        isIsolated = true;
        responds();
        checks.remove().run();

        assertThat(responds()).isFalse();
        hasLostControllers = false;
        assertThat(responds()).isTrue();
    }

    /** Sends FindCoordinator v0 without a client id or a group. */
    private boolean responds() throws IOException {
        ByteBuffer request =
                ByteBuffer.allocate(16).putInt(12).putShort(ApiKeys.FIND_COORDINATOR.id);
        request.putShort((short) 0).putInt(1).putShort((short) -1).putShort((short) 0);
        try (var socket = new Socket("127.0.0.1", server.port())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(request.array());
            return socket.getInputStream().read() >= 0;
        }
    }
}
