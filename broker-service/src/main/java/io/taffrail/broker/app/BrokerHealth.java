package io.taffrail.broker.app;

import io.taffrail.broker.BrokerNode;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Reports UP when the broker accepts requests and all its replicas have caught up since startup.
 */
final class BrokerHealth implements HealthIndicator {

    private final BrokerLifecycle lifecycle;
    private final CatchUpState catchingUp = new CatchUpState();

    BrokerHealth(BrokerLifecycle lifecycle) {
        this.lifecycle = lifecycle;
    }

    @Override
    public Health health() {
        BrokerNode node = lifecycle.node();
        boolean accepts =
                node != null && node.ready().isDone() && !node.ready().isCompletedExceptionally();
        if (node == null || !accepts) {
            return Health.outOfService()
                    .withDetail(
                            "reason",
                            "it is not registered with a controller yet, or is still opening its logs")
                    .build();
        }
        int behind = catchingUp.remaining(node.image(), node.nodeId());
        if (behind > 0) {
            return Health.outOfService()
                    .withDetail(
                            "reason",
                            behind
                                    + " of its replicas are not in sync yet; they need a reachable leader,"
                                    + " and those of tiered topics may need the object store")
                    .withDetail("partitions", behind)
                    .build();
        }
        return Health.up().withDetail("port", node.port()).build();
    }
}
