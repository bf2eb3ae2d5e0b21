package io.taffrail.broker.partition;

import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Loop;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What repair and compaction need of a partition.
 *
 * @param loop owns the log
 * @param log null while it is not open
 * @param assigned what the controller says of the partition
 * @param onChanged segments have come or gone: makes that durable, and shows it
 */
record PartitionParts(
        PartitionId id,
        PartitionPorts ports,
        Loop loop,
        PublishedView published,
        Supplier<@Nullable PartitionLog> log,
        Supplier<PartitionImage> assigned,
        Runnable onChanged) {}
