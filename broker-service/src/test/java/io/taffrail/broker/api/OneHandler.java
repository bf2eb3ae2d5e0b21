package io.taffrail.broker.api;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.ApiVersionsHandler;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.ServerConfig;
import io.taffrail.protocol.server.WireServer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * One or more handlers behind a listener, and a client that sends them requests over a connection.
 */
final class OneHandler implements AutoCloseable {

    private final NodeClient client = new NodeClient(ClientConfig.named("test"));
    private final WireServer server;

    OneHandler(ApiHandler handler) throws Exception {
        this(handler, () -> AccessRules.NONE);
    }

    /**
     * @param rules supplies the current access rules
     */
    OneHandler(ApiHandler handler, Supplier<AccessRules> rules) throws Exception {
        this(List.of(handler), rules);
    }

    OneHandler(List<ApiHandler> handlers, Supplier<AccessRules> rules) throws Exception {
        var router = new ApiRouter();
        var features = new ApiVersionsHandler.Features(-1, List.of());
        router.add(handlers);
        router.add(List.of(new ApiVersionsHandler(router, () -> features)));
        var config =
                new ServerConfig(
                        "127.0.0.1",
                        0,
                        1,
                        4 << 20,
                        1 << 20,
                        1 << 20,
                        32,
                        NodeMemory.OF_PROCESS,
                        5,
                        60_000);
        server = WireServer.start(config, router, Clock.system(), RequestObserver.NONE, rules);
    }

    NodeAddress address() {
        return new NodeAddress("127.0.0.1", server.port());
    }

    NodeClient client() {
        return client;
    }

    <T extends ApiMessage> T ask(ApiMessage request, Class<T> response) throws Exception {
        return send(request, response).get(10, TimeUnit.SECONDS);
    }

    /** Sends the request in exactly that version. */
    <T extends ApiMessage> T askExactly(ApiMessage request, short version, Class<T> response)
            throws Exception {
        var at = new NodeAddress("127.0.0.1", server.port());
        return client.sendExactly(
                        at, LanePurpose.GENERAL.lane(), request, version, 10_000, response)
                .get(10, TimeUnit.SECONDS);
    }

    /** For a request whose response may be delayed. */
    <T extends ApiMessage> CompletableFuture<T> send(ApiMessage request, Class<T> response) {
        return client.send(new NodeAddress("127.0.0.1", server.port()), request, response);
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}
