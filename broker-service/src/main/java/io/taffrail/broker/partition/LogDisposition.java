package io.taffrail.broker.partition;

import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Loop;
import org.jspecify.annotations.Nullable;

/**
 * What to do with a local log. It is deleted only if the metadata proves that it was deleted or
 * reassigned.
 */
sealed interface LogDisposition {

    record Keep() implements LogDisposition {}

    record Delete(String why) implements LogDisposition {}

    record SetAside(String why) implements LogDisposition {}

    /**
     * Call on the log's loop.
     *
     * @param open the log, if it is open
     */
    default void apply(LogStore store, PartitionId id, @Nullable PartitionLog open, Loop loop) {
        switch (this) {
            case Keep _ -> {}
            case Delete _ -> store.delete(id, open, loop);
            case SetAside(String why) -> store.setAside(id, open, loop, why);
        }
    }

    /**
     * @param isVerified whether the image is known not to be older than the log
     * @param mayBeOutdated whether the replica may have been removed and added again unnoticed. Its
     *     log may then have keys whose tombstones the other replicas have dropped since
     */
    static LogDisposition of(
            MetadataImage image,
            PartitionId id,
            int localId,
            boolean isVerified,
            boolean mayBeOutdated) {
        if (image.recovery().wasDeleted(id.topicId(), id.topic())) {
            return new Delete("its topic was deleted");
        }
        TopicImage topic = image.topic(id.topicId());
        PartitionImage partition =
                topic == null || !topic.name().equals(id.topic())
                        ? null
                        : topic.partition(id.partition());
        if (partition == null) {
            return new SetAside(
                    "the metadata neither contains "
                            + id
                            + " with topic id "
                            + id.topicId()
                            + " nor records its deletion");
        }
        // From level 6 on, a follower learns from an ExpiryMark that it has missed tombstones.
        boolean isOutdated =
                mayBeOutdated
                        && !image.hasReplicaReports()
                        && partition.addingReplicas().contains(localId)
                        && !partition.isEligible(localId);
        if (partition.hasReplica(localId) && !isOutdated) {
            return new Keep();
        }
        String why =
                isOutdated
                        ? "it may be left over from an earlier assignment"
                        : "it is assigned to other brokers";
        return isVerified && !partition.isr().isEmpty() ? new Delete(why) : new SetAside(why);
    }
}
