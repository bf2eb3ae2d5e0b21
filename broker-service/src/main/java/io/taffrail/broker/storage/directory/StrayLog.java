package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.journal.Journal;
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

    /** Whether it is a log with the topic's name, or a damaged journal, which has any topic's. */
    public boolean mayHaveRecordsOf(String topic) {
        String name = String.valueOf(path.getFileName());
        PartitionName held = partition == null ? PartitionName.ofDirectory(name) : partition;
        return held == null
                ? name.startsWith(Journal.DIRECTORY + ".")
                : isLog()
                        && PartitionDirectories.shortened(held.topic())
                                .equals(PartitionDirectories.shortened(topic));
    }
}
