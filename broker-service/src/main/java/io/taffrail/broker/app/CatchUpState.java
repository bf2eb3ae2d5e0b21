package io.taffrail.broker.app;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;

/**
 * Whether a broker has everything again after its start. Who restarts brokers one after the other
 * waits for it, or the next one would take the last replica in sync along. Once it was there, the
 * broker is not judged by this any more: a slow disk later on must not take it out of service.
 */
final class CatchUpState {

    private boolean isDone;

    /** How many partitions the broker is still behind with; none once it has caught up. */
    synchronized int remaining(MetadataImage image, int brokerId) {
        if (isDone) {
            return 0;
        }
        int behind = 0;
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                // Without an ISR there is nothing to catch up with until an election.
                if (partition.hasReplica(brokerId)
                        && !partition.isr().isEmpty()
                        && !partition.isr().contains(brokerId)) {
                    behind++;
                }
            }
        }
        isDone = behind == 0;
        return behind;
    }
}
