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
     */
    static LogDisposition of(MetadataImage image, PartitionId id, int localId, boolean isVerified) {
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
        if (partition.hasReplica(localId)) {
            return new Keep();
        }
        String why = "it is assigned to other brokers";
        return isVerified && !partition.isr().isEmpty() ? new Delete(why) : new SetAside(why);
    }
}
