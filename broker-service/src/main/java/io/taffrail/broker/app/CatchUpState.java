package io.taffrail.broker.app;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;

/**
 * Tracks whether a broker has caught up after startup. A rolling restart waits for this, or
 * stopping the next broker could remove the last in-sync replica. Once caught up, the broker is not
 * checked again: a slow disk later on must not take it out of service.
 */
final class CatchUpState {

    private boolean isDone;

    /** The number of replicas that are not in sync yet; always 0 once the broker has caught up. */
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
