package io.taffrail.gateway.app;

import io.taffrail.gateway.clusterclient.ClusterMetadata;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** A gateway is ready when it is registered, and is not isolated from the cluster. */
public final class GatewayHealth implements HealthIndicator {

    private final GatewayLifecycle lifecycle;
    private final ClusterMetadata cluster;

    GatewayHealth(GatewayLifecycle lifecycle, ClusterMetadata cluster) {
        this.lifecycle = lifecycle;
        this.cluster = cluster;
    }

    @Override
    public Health health() {
        String reason =
                !lifecycle.isReady()
                        ? "it is not registered with a controller yet"
                        : lifecycle.isIsolated()
                                ? "it cannot reach a controller, and the brokers have dropped it or cannot be reached: check the network"
                                : null;
        var health =
                reason == null ? Health.up() : Health.outOfService().withDetail("reason", reason);
        return health.withDetail("cluster", cluster.image().clusterId())
                .withDetail("metadataIndex", cluster.image().appliedIndex())
                .build();
    }
}
