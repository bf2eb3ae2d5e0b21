package io.taffrail.gateway.api;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.access.ApiAuthorizer;
import io.taffrail.protocol.access.AuditTrail;
import io.taffrail.protocol.access.AuditedHandler;
import io.taffrail.protocol.access.ClientQuotas;
import io.taffrail.protocol.access.QuotaEnforcer;
import io.taffrail.protocol.api.IsolationCheck;
import io.taffrail.protocol.legacy.LegacyVersions;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.server.AdditionalListener;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.ApiVersionsHandler;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.ServerConfig;
import io.taffrail.protocol.server.SharedListener;
import io.taffrail.protocol.server.WireServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The gateway's listener for Kafka clients. It opens only once the gateway knows its cluster,
 * because clients would trust a response without nodes. A gateway in a broker's process shares the
 * broker's listener. A gateway without a listener coordinates no groups.
 */
public final class GatewayListener implements AutoCloseable {

    private final GatewayListenerConfig config;
    private final List<ApiHandler> coordinators;
    private final @Nullable SharedListener shared;
    private final Supplier<AccessRules> access;
    private final Clock clock;
    private final RequestObserver observer;
    private final NodeSecurity security;
    private volatile @Nullable WireServer server;
    private volatile List<Endpoint> endpoints = List.of();

    /**
     * @param coordinators the handlers of the gateway's coordinators, which reject requests while
     *     they are loading
     * @param shared the listener of another role in this process, or null
     * @param access this node's access rules
     * @param observer observes the requests if the gateway has its own listener
     * @param security the security that its own listener requires of clients
     */
    public GatewayListener(
            GatewayListenerConfig config,
            List<ApiHandler> coordinators,
            @Nullable SharedListener shared,
            Supplier<AccessRules> access,
            Clock clock,
            RequestObserver observer,
            NodeSecurity security) {
        this.config = config;
        this.coordinators = List.copyOf(coordinators);
        this.shared = shared;
        this.access = access;
        this.clock = clock;
        this.observer = observer;
        this.security = security;
        if (shared != null) {
            shared.register(this.coordinators);
        }
    }

    /**
     * Opens the listener once the link has discovered the cluster, which is before the gateway
     * registers.
     *
     * @return completes when the endpoints to register are known; fails if the port is in use
     */
    public CompletableFuture<Void> open(ControllerLink link, IsolationCheck isolation) {
        if (shared != null) {
            return shared.opened()
                    .thenAccept(at -> endpoints = at)
                    .thenCompose(_ -> link.discover(security));
        }
        CompletableFuture<Void> discovered = link.discover(security);
        return config.isEnabled() ? discovered.thenRun(() -> listen(link, isolation)) : discovered;
    }

    private void listen(ControllerLink link, IsolationCheck isolation) {
        var router = new ApiRouter();
        router.add(List.of(new ApiVersionsHandler(router, config.nodeId(), link::image)));
        Map<String, String> properties = config.brokerProperties();
        List<ApiHandler> handlers =
                GatewayHandlers.all(
                        config.nodeId(),
                        link,
                        image -> new EffectiveConfigs(image, config.nodeId(), properties),
                        access,
                        coordinators,
                        isolation);
        List<ApiHandler> audited = AuditedHandler.around(handlers, AuditTrail.through(link), clock);
        var quotas = new ClientQuotas(() -> link.image().access());
        router.add(
                LegacyVersions.wrap(
                        QuotaEnforcer.wrap(ApiAuthorizer.wrap(audited, link::image), quotas, clock),
                        clock));
        try {
            WireServer listening =
                    WireServer.start(
                            ServerConfig.on(config.host(), config.port()),
                            router,
                            clock,
                            observer,
                            access,
                            security::listener);
            listening.limitConnections(QuotaEnforcer.ofConnections(quotas, clock));
            server = listening;
            int port = config.advertisedPort() == 0 ? listening.port() : config.advertisedPort();
            List<Endpoint> all = new ArrayList<>();
            all.add(new Endpoint(Endpoint.KAFKA, config.advertisedHost(), port));
            for (AdditionalListener additional : config.additionalListeners()) {
                int boundPort =
                        listening.listen(additional.name(), additional.host(), additional.port());
                all.add(additional.endpoint(boundPort));
            }
            endpoints = List.copyOf(all);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The endpoints to register. Empty before the listener is open, or if there is none. */
    public List<Endpoint> endpoints() {
        return endpoints;
    }

    @Override
    public void close() {
        WireServer listening = server;
        if (listening != null) {
            listening.close();
        }
    }
}
