package io.taffrail.gateway.app;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.taffrail.gateway.access.CallerPermissions;
import io.taffrail.gateway.app.signin.HttpAuthentication;
import io.taffrail.gateway.clusterclient.Accounts;
import io.taffrail.gateway.clusterclient.AuthorizedClients;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.http.route.RouteTable;
import io.taffrail.gateway.inbound.InboundResult;
import io.taffrail.gateway.rest.inbound.InboundAdministration;
import io.taffrail.gateway.rest.inbound.InboundIndex;
import io.taffrail.gateway.rest.inbound.InboundServices;
import io.taffrail.gateway.rest.inbound.InboundServlet;
import io.taffrail.gateway.rest.inbound.StrangerLimits;
import io.taffrail.gateway.rest.peer.PeerClient;
import io.taffrail.gateway.rest.write.WritePipeline;
import io.taffrail.kernel.memory.NodeMemory;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Inbound endpoints, their HTTP API and their metric. */
@Configuration(proxyBeanMethods = false)
class InboundConfiguration {

    @Bean
    InboundServices inboundServices(
            GatewayProperties properties,
            ClusterMetadata metadata,
            AuthorizedClients ports,
            WritePipeline pipeline,
            CallerPermissions permissions,
            HttpAuthentication authentication,
            GatewayTime time,
            MeterRegistry meters) {
        List<Counter> byOutcome =
                Stream.of(InboundResult.Outcome.values())
                        .map(outcome ->
                                Counter.builder("taffrail.inbound.requests")
                                        .description("Requests to inbound endpoints by outcome")
                                        .tag("outcome", outcome.label())
                                        .register(meters))
                        .toList();
        return new InboundServices(
                properties.nodeId(),
                metadata,
                new Accounts(metadata, ports),
                ports,
                pipeline,
                permissions,
                authentication::unauthenticated,
                time.clock(),
                outcome -> byOutcome.get(outcome.ordinal()).increment());
    }

    @Bean
    StrangerLimits strangerLimits(GatewayTime time) {
        var shares = new MemoryShares(NodeMemory.OF_PROCESS.heapBytes());
        return new StrangerLimits(
                shares.unverifiedBytes(), shares.unverifiedRequests(), time.clock());
    }

    @Bean
    InboundIndex inboundIndex(ClusterMetadata metadata, StrangerLimits limits, GatewayTime time) {
        var index = new InboundIndex(metadata, limits);
        metadata.listen(_ -> index.follow(time.clock().nowMs()));
        return index;
    }

    @Bean
    InboundAdministration inboundAdministration(
            InboundServices services, InboundIndex index, PeerClient peers) {
        return new InboundAdministration(services, index, peers);
    }

    @Bean
    ServletRegistrationBean<InboundServlet> inboundServlet(
            InboundServices services, InboundIndex index, StrangerLimits limits) {
        return new ServletRegistrationBean<>(
                new InboundServlet(services, index, limits), RouteTable.INBOUND + "/*");
    }
}
