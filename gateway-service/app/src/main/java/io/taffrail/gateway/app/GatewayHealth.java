package io.taffrail.gateway.app;

import io.taffrail.gateway.link.ClusterMetadata;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** A gateway is ready when it is registered: it knows the topics and their leaders. */
public final class GatewayHealth implements HealthIndicator {

    private final GatewayLifecycle lifecycle;
    private final ClusterMetadata cluster;

    GatewayHealth(GatewayLifecycle lifecycle, ClusterMetadata cluster) {
        this.lifecycle = lifecycle;
        this.cluster = cluster;
    }

    @Override
    public Health health() {
        var health =
                lifecycle.isReady()
                        ? Health.up()
                        : Health.outOfService()
                                .withDetail("reason", "it is not registered with a controller yet");
        return health.withDetail("cluster", cluster.image().clusterId())
                .withDetail("metadataIndex", cluster.image().appliedIndex())
                .build();
    }
}
