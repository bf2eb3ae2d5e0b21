package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The {@code partition.metadata} file with the log's topic ID. It ensures that a topic that is
 * deleted and recreated under the same name never serves the old records.
 */
final class PartitionMetadata {

    private static final String TOPIC_ID = "topic_id: ";

    private PartitionMetadata() {}

    /**
     * Creates the partition's directory with this file. The caller must sync the parent directory.
     */
    static void create(Disk disk, Path directory, UUID topicId) throws IOException {
        disk.createDirectories(directory);
        String text = "version: 0\n" + TOPIC_ID + topicId + "\n";
        Checkpoint.replace(
                disk,
                directory.resolve(LogFiles.PARTITION_METADATA),
                text.getBytes(StandardCharsets.UTF_8));
    }

    /** The topic ID, or null if the file is missing or has no valid ID. */
    static @Nullable UUID read(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(LogFiles.PARTITION_METADATA);
        if (!disk.exists(file)) {
            return null;
        }
        String text = new String(Checkpoint.readAll(disk, file), StandardCharsets.UTF_8);
        int at = text.indexOf(TOPIC_ID);
        try {
            return at < 0 ? null : UUID.fromString(text.substring(at + TOPIC_ID.length()).strip());
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
