package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The positions of the groups that this gateway coordinates. No future fails. */
public interface LocalPositions {
    /**
     * @param isComplete false while a coordinator partition is loading or unavailable
     */
    record Survey<T>(List<T> items, boolean isComplete) {}

    /** A share group's progress in a topic. */
    record Queue(String group, UUID topicId) {}

    /** A committed offset that has expired. */
    record Expired(String group, UUID topicId, int partition, long offset, long timeMs) {}

    /** Omits the topics to which a group's members no longer subscribe, unless they name it. */
    CompletableFuture<Survey<GroupPosition>> positions(Set<TopicPartition> partitions);

    /** A position at offset 0 for each partition in which the group has no offset or queue. */
    CompletableFuture<CallResult<List<GroupPosition>>> missing(
            String group, List<TopicImage> topics);

    CompletableFuture<Survey<Queue>> queues();

    /** Removes and returns the expired offsets of groups without members. */
    List<Expired> takeExpired(int countMax);
}
