package io.taffrail.broker;

import io.taffrail.broker.BrokerEnvironment.KafkaListeners;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.access.ClientQuotas;
import io.taffrail.protocol.access.QuotaEnforcer;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.server.AdditionalListener;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.ServerConfig;
import io.taffrail.protocol.server.SharedListener;
import io.taffrail.protocol.server.WireServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The broker's Kafka listeners: the default listener and one for each additional advertised name.
 */
final class BrokerListeners implements KafkaListeners {

    private final WireServer server;
    private final List<Endpoint> endpoints;

    private BrokerListeners(WireServer server, List<Endpoint> endpoints) {
        this.server = server;
        this.endpoints = endpoints;
    }

    static BrokerListeners open(
            BrokerConfig config,
            ApiRouter router,
            ClientQuotas quotas,
            Supplier<AccessRules> access,
            Clock clock,
            RequestObserver observer,
            NodeSecurity security,
            SharedListener shared)
            throws IOException {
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
        shared.offerPipes(server, new NodeAddress(config.advertisedHost(), port));
        return new BrokerListeners(server, List.copyOf(endpoints));
    }

    @Override
    public List<Endpoint> endpoints() {
        return endpoints;
    }

    @Override
    public int port() {
        return server.port();
    }

    @Override
    public long heldRequestBytes() {
        return server.heldRequestBytes();
    }

    @Override
    public void closeWaiting(Predicate<Exchange> isStuck) {
        server.closeWaiting(isStuck);
    }

    @Override
    public void close() {
        server.close();
    }
}
