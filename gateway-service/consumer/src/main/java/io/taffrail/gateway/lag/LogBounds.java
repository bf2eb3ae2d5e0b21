package io.taffrail.gateway.lag;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The start and end offsets of some partitions, as reported by their leaders. */
public final class LogBounds {

    private final Map<TopicPartition, CallResult<Long>> starts;
    private final Map<TopicPartition, CallResult<Long>> ends;

    private LogBounds(
            Map<TopicPartition, CallResult<Long>> starts,
            Map<TopicPartition, CallResult<Long>> ends) {
        this.starts = starts;
        this.ends = ends;
    }

    /** Sends each leader two requests, regardless of the number of partitions. */
    public static CompletableFuture<LogBounds> of(
            PartitionReader reader, Collection<TopicPartition> partitions) {
        return reader.offsets(partitions, PartitionReader.EARLIEST)
                .thenCombine(reader.offsets(partitions, PartitionReader.LATEST), LogBounds::new);
    }

    /** The log start offset, or null if it is unknown. */
    public @Nullable Long start(TopicPartition partition) {
        return value(starts.get(partition));
    }

    /** The offset after the last record, or null if it is unknown. */
    public @Nullable Long end(TopicPartition partition) {
        return value(ends.get(partition));
    }

    /** Why an offset is unknown; null if both are known or the partition no longer exists. */
    public @Nullable Rejection rejection(TopicPartition partition) {
        Rejection ofStart = errorOf(starts.get(partition));
        return ofStart != null ? ofStart : errorOf(ends.get(partition));
    }

    private static @Nullable Long value(@Nullable CallResult<Long> response) {
        return response instanceof CallResult.Success<Long> given ? given.value() : null;
    }

    private static @Nullable Rejection errorOf(@Nullable CallResult<Long> response) {
        if (response instanceof CallResult.Failure<Long> rejected) {
            boolean isGone = rejected.rejected().reason() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
            return isGone ? null : rejected.rejected();
        }
        return null;
    }
}
