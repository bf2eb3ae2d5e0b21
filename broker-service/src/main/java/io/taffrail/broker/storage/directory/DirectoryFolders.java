package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.PartitionName;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * The folders in a log directory. One is renamed before its files are deleted, so that after a
 * crash it is there whole or counts as deleted.
 */
final class DirectoryFolders {

    private static final String DELETED_SUFFIX = "-delete";

    private final Disk disk;
    private final Path path;

    DirectoryFolders(Disk disk, Path path) {
        this.disk = disk;
        this.path = path;
    }

    /** The partitions that are there, with the ids of their topics. Deletes what a crash left. */
    Map<PartitionName, UUID> load() throws IOException {
        Map<PartitionName, UUID> topicIds = new HashMap<>();
        for (String name : disk.list(path)) {
            if (name.endsWith(DELETED_SUFFIX)) {
                delete(path.resolve(name));
                continue;
            }
            PartitionName partition = PartitionName.ofDirectory(name);
            if (partition != null) {
                UUID topicId = PartitionMetadata.read(disk, path.resolve(name));
                if (topicId == null) {
                    // Made and not finished before a crash: no record can have been in it.
                    delete(path.resolve(name));
                } else {
                    topicIds.put(partition, topicId);
                }
            }
        }
        return topicIds;
    }

    /**
     * Removes a folder and its files.
     *
     * @param deletedName what it is called while its files go, without the suffix
     */
    void remove(String name, String deletedName) throws IOException {
        Path deleted = path.resolve(deletedName + DELETED_SUFFIX);
        if (disk.exists(deleted)) {
            delete(deleted);
        }
        disk.rename(path.resolve(name), deleted);
        disk.syncDirectory(path);
        delete(deleted);
    }

    private void delete(Path directory) throws IOException {
        for (String name : disk.list(directory)) {
            disk.delete(directory.resolve(name));
        }
        disk.delete(directory);
    }
}
