package io.taffrail.simulation.group;

import io.taffrail.gateway.clusterclient.GatewayIncarnation;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.simulation.cluster.SimProcess;
import java.util.Set;

/** A group member of either protocol. */
interface SimConsumer {

    void onMetadata(MetadataImage next);

    void start();

    SimProcess process();

    /** Whether the member is a stream of that gateway incarnation, and ends with it. */
    default boolean runsOn(GatewayIncarnation incarnation) {
        return false;
    }

    /** The partitions that the member reads. */
    Set<TopicPartition> owned();

    /** Commits and then leaves the group, as a well-behaved client does. */
    void leave();
}
