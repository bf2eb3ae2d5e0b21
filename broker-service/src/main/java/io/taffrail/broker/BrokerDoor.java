package io.taffrail.broker;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.access.ClientQuotas;
import io.taffrail.protocol.access.Guard;
import io.taffrail.protocol.access.Meter;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.legacy.LegacyVersions;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.ApiVersionsHandler;
import io.taffrail.protocol.server.FurtherListener;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.ServerConfig;
import io.taffrail.protocol.server.WireServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The broker's Kafka listeners: the default listener and one for each additional advertised name.
 */
final class BrokerDoor implements AutoCloseable {

    private final WireServer server;
    private final List<Endpoint> endpoints;

    private BrokerDoor(WireServer server, List<Endpoint> endpoints) {
        this.server = server;
        this.endpoints = endpoints;
    }

    /**
     * @param guests the handlers of other roles in this process, which take precedence over the
     * broker's own
     * @param images this node's current metadata image
     * @param access the access rules in effect on this node
     */
    static BrokerDoor open(
            BrokerConfig config,
            List<ApiHandler> guests,
            List<ApiHandler> handlers,
            Supplier<MetadataImage> images,
            Supplier<AccessRules> access,
            Clock clock,
            RequestObserver observer,
            NodeSecurity security)
            throws IOException {
        var router = new ApiRouter();
        router.add(
                List.of(
                        new ApiVersionsHandler(
                                router, () -> ApiVersionsHandler.Features.of(images.get()))));
        var quotas = new ClientQuotas(() -> images.get().access());
        router.add(Meter.before(Guard.before(guests, images), quotas, clock));
        router.add(
                LegacyVersions.before(
                        Meter.before(Guard.before(handlers, images), quotas, clock), clock));
        WireServer server =
                WireServer.start(
                        ServerConfig.on(config.host(), config.port()),
                        router,
                        clock,
                        observer,
                        access,
                        security::listener);
        server.limitConnections(Meter.ofConnections(quotas, clock));
        int port = config.advertisedPort() == 0 ? server.port() : config.advertisedPort();
        List<Endpoint> endpoints = new ArrayList<>();
        endpoints.add(new Endpoint(Listeners.KAFKA, config.advertisedHost(), port));
        for (FurtherListener further : config.furtherListeners()) {
            int boundPort = server.listen(further.name(), further.host(), further.port());
            endpoints.add(further.endpoint(boundPort));
        }
        return new BrokerDoor(server, List.copyOf(endpoints));
    }

    /** The advertised endpoints, starting with the default listener. */
    List<Endpoint> endpoints() {
        return endpoints;
    }

    int port() {
        return server.port();
    }

    /** The total size in bytes of the requests in flight. */
    long heldRequestBytes() {
        return server.heldRequestBytes();
    }

    @Override
    public void close() {
        server.close();
    }
}
