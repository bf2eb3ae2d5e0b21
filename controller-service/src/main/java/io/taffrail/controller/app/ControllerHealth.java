package io.taffrail.controller.app;

import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.kernel.metadata.RulesLevels;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Reports UP while the metadata log has a leader. Without one, no metadata can change. */
public final class ControllerHealth implements HealthIndicator {

    private static final String NO_LEADER =
            "the quorum has no leader. A majority of its controllers, and all of them at the first start, must be running"
                    + " and reachable at the addresses in taffrail.controller.peers, with the same security settings";

    private final MetadataLog log;

    ControllerHealth(MetadataLog log) {
        this.log = log;
    }

    @Override
    public Health health() {
        Health.Builder health;
        if (log.leaderId() < 0) {
            health = Health.down().withDetail("reason", NO_LEADER);
        } else if (log.image().clusterId().isEmpty()) {
            health =
                    Health.down()
                            .withDetail(
                                    "reason", "this controller has not received the metadata yet");
        } else if (log.image().rulesLevel() < RulesLevels.SUPPORTED.min()) {
            // A rolling upgrade that started too early must not proceed to the next node.
            health = Health.down().withDetail("reason", RulesLevels.describeTooLow(log.image()));
        } else {
            health = Health.up();
        }
        return health.withDetail("leader", log.leaderId())
                .withDetail("isLeader", log.isLeader())
                .withDetail("appliedIndex", log.image().appliedIndex())
                .build();
    }
}
