package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.Finding.Impact;
import io.taffrail.gateway.dashboard.Finding.Page;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Optional;

/** Reports a passive cluster, which otherwise looks like an idle one. */
final class PassiveFinding {

    private PassiveFinding() {}

    static Optional<Finding> of(MetadataImage image) {
        return !PassiveMode.isOn(image)
                ? Optional.empty()
                : Optional.of(
                        Finding.of(
                                Impact.CLUSTER_PASSIVE,
                                "passive",
                                "the cluster is passive",
                                "The cluster is passive",
                                null,
                                "It rejects writes, and runs no queue, webhook, schedule or inbound endpoint.",
                                "Unless a standby has taken over, run taffrail cluster mode active.",
                                Page.of("brokers")));
    }
}
