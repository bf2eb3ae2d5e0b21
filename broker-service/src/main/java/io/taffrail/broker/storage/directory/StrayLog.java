package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.PartitionName;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A directory in a log directory that is not the log of a replica.
 *
 * @param partition the partition that it held, as far as its name shows: long topic names are
 *     shortened. Null for a directory that the broker did not set aside
 * @param baseOffset the first offset of its first segment, or -1 if it has none
 */
public record StrayLog(
        Path path, @Nullable PartitionName partition, long baseOffset, long sizeBytes) {

    /** Whether it has segments, so that it can be adopted or removed. */
    public boolean isLog() {
        return baseOffset >= 0;
    }
}
