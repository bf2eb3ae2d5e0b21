package io.taffrail.broker.partition;

import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Loop;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The partition state that repair and compaction need.
 *
 * @param loop owns the log
 * @param log supplies null while the log is not open
 * @param assigned the partition's current metadata
 * @param onChanged syncs the log and publishes a new view after segments were added or removed
 */
record PartitionParts(
        PartitionId id,
        PartitionPorts ports,
        Loop loop,
        PublishedView published,
        Supplier<@Nullable PartitionLog> log,
        Supplier<PartitionImage> assigned,
        Runnable onChanged) {}
