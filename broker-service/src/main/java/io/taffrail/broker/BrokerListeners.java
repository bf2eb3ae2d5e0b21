package io.taffrail.broker;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.access.ApiAuthorizer;
import io.taffrail.protocol.access.ClientQuotas;
import io.taffrail.protocol.access.QuotaEnforcer;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.legacy.LegacyVersions;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.server.AdditionalListener;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.ApiVersionsHandler;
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
final class BrokerListeners implements AutoCloseable {

    private final WireServer server;
    private final List<Endpoint> endpoints;

    private BrokerListeners(WireServer server, List<Endpoint> endpoints) {
        this.server = server;
        this.endpoints = endpoints;
    }

    /**
     * @param sharedHandlers the handlers of other roles in this process, which take precedence over
     *     the broker's own
     * @param images this node's current metadata image
     * @param access the access rules in effect on this node
     */
    static BrokerListeners open(
            BrokerConfig config,
            List<ApiHandler> sharedHandlers,
            List<ApiHandler> handlers,
            Supplier<MetadataImage> images,
            Supplier<AccessRules> access,
            Clock clock,
            RequestObserver observer,
            NodeSecurity security)
            throws IOException {
        var router = new ApiRouter();
        router.add(List.of(new ApiVersionsHandler(router, config.nodeId(), images)));
        var quotas = new ClientQuotas(() -> images.get().access());
        router.add(QuotaEnforcer.wrap(ApiAuthorizer.wrap(sharedHandlers, images), quotas, clock));
        router.add(
                LegacyVersions.wrap(
                        QuotaEnforcer.wrap(ApiAuthorizer.wrap(handlers, images), quotas, clock),
                        clock));
        WireServer server =
                WireServer.start(
                        ServerConfig.on(config.host(), config.port()),
                        router,
                        clock,
                        observer,
                        access,
                        security::listener);
        server.limitConnections(QuotaEnforcer.ofConnections(quotas, clock));
        int port = config.advertisedPort() == 0 ? server.port() : config.advertisedPort();
        List<Endpoint> endpoints = new ArrayList<>();
        endpoints.add(new Endpoint(Listeners.KAFKA, config.advertisedHost(), port));
        for (AdditionalListener additional : config.additionalListeners()) {
            int boundPort = server.listen(additional.name(), additional.host(), additional.port());
            endpoints.add(additional.endpoint(boundPort));
        }
        return new BrokerListeners(server, List.copyOf(endpoints));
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
