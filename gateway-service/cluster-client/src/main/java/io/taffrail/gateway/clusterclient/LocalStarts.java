package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Tells monitors which records a leader would have to download from object storage. */
public final class LocalStarts {
    private final Map<TopicPartition, CallResult<Long>> starts;

    private LocalStarts(Map<TopicPartition, CallResult<Long>> starts) {
        this.starts = starts;
    }

    /** Sends no request for partitions without uploaded records. */
    public static CompletableFuture<LocalStarts> of(
            PartitionReader reader, MetadataImage image, Collection<TopicPartition> partitions) {
        List<TopicPartition> tiered =
                partitions.stream()
                        .filter(each ->
                                image.topic(each.topic()) instanceof TopicImage topic
                                        && !image.tier(topic.id(), each.partition()).isEmpty())
                        .toList();
        return tiered.isEmpty()
                ? CompletableFuture.completedFuture(new LocalStarts(Map.of()))
                : reader.offsets(tiered, PartitionReader.EARLIEST_LOCAL)
                        .thenApply(LocalStarts::new);
    }

    /** Also true if the leader of a tiered partition has not responded. */
    public boolean isRemote(TopicPartition partition, long offset) {
        CallResult<Long> start = starts.get(partition);
        return start != null && start.fold(first -> offset < first, _ -> true);
    }
}
