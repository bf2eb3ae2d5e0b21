package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The partition directories in a log directory. A directory is renamed before its files are
 * deleted, so that after a crash it is either complete or marked as deleted. Nothing else is ever
 * deleted here.
 */
final class PartitionDirectories {

    private static final String DELETED_SUFFIX = "-delete";
    private static final Pattern DELETED =
            Pattern.compile("(journal|.+-\\d+\\.[0-9a-f-]{36})" + DELETED_SUFFIX);

    /** With a partition, an id and a suffix, a name must fit into 255 bytes. */
    private static final int TOPIC_CHARS_MAX = 190;

    private final Disk disk;
    private final Path path;
    private final List<String> unrecognized = new ArrayList<>();

    PartitionDirectories(Disk disk, Path path) {
        this.disk = disk;
        this.path = path;
    }

    /** The name prefix of a partition directory that is deleted or set aside. */
    static String retiredName(PartitionName partition, UUID topicId) {
        return shortened(partition.topic()) + "-" + partition.partition() + "." + topicId;
    }

    static String shortened(String topic) {
        return topic.substring(0, Math.min(topic.length(), TOPIC_CHARS_MAX));
    }

    /** Lists the partitions with their topic IDs, and completes interrupted deletions. */
    Map<PartitionName, UUID> load() throws IOException {
        Map<PartitionName, UUID> topicIds = new HashMap<>();
        for (String name : disk.list(path)) {
            PartitionName partition = PartitionName.ofDirectory(name);
            UUID topicId =
                    partition == null ? null : PartitionMetadata.read(disk, path.resolve(name));
            if (partition != null && topicId != null) {
                topicIds.put(partition, topicId);
            } else if (DELETED.matcher(name).matches()) {
                delete(disk, path.resolve(name));
            } else if (!isExpected(name) && hasContent(disk, path.resolve(name))) {
                unrecognized.add(name);
            }
        }
        return topicIds;
    }

    private static boolean isExpected(String name) {
        return name.equals(Journal.DIRECTORY)
                || DamagedJournals.isUnreported(name)
                || name.equals("lost+found")
                || name.startsWith(".");
    }

    /**
     * False for a file, and for a partition directory whose creation was interrupted by a crash.
     */
    static boolean hasContent(Disk disk, Path directory) {
        try {
            return disk.list(directory).stream()
                    .anyMatch(
                            name -> !name.equals(LogFiles.PARTITION_METADATA + LogFiles.TEMPORARY));
        } catch (IOException notADirectory) {
            return false;
        }
    }

    /** The other directories that {@link #load} found. */
    List<String> unrecognized() {
        return unrecognized;
    }

    /**
     * Removes a directory and its files.
     *
     * @param deletedName its name during the deletion, without the suffix
     */
    void remove(String name, String deletedName) throws IOException {
        Path deleted = path.resolve(deletedName + DELETED_SUFFIX);
        if (disk.exists(deleted)) {
            delete(disk, deleted);
        }
        disk.rename(path.resolve(name), deleted);
        disk.syncDirectory(path);
        delete(disk, deleted);
    }

    static void delete(Disk disk, Path directory) throws IOException {
        boolean isEmpty = true;
        for (String name : disk.list(directory)) {
            // A log has no subdirectories, so these are not the broker's to delete.
            if (hasContent(disk, directory.resolve(name))) {
                isEmpty = false;
            } else {
                disk.deleteGradually(directory.resolve(name));
            }
        }
        if (isEmpty) {
            disk.delete(directory);
        }
    }
}
