package io.taffrail.broker.hold;

import io.taffrail.broker.partition.PartitionId;
import io.taffrail.kernel.metadata.MetadataImage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** What a leader asks other nodes. A future fails within seconds if its result is unknown. */
public interface HoldSources {

    /**
     * @param leaderEpoch of the last consumed record, or -1
     */
    record Commit(long offset, int leaderEpoch) {}

    record Range(long startOffset, long endOffset) {}

    /** The controller's current metadata, once the partitions have been sent it. */
    CompletableFuture<MetadataImage> currentImage();

    /** Omits the partitions without a committed offset. Open transactions do not count. */
    CompletableFuture<Map<Integer, Commit>> commits(
            String group, UUID topicId, List<Integer> partitions);

    /** From the queue's first unfinished record, or else the log's start, to the log's end. */
    CompletableFuture<Range> unfinished(String group, PartitionId id);

    /** The batches from that offset on; the last can be incomplete. */
    CompletableFuture<ByteBuffer> read(PartitionId id, long offset);
}
