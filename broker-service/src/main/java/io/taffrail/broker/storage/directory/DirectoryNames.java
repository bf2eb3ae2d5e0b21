package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.NameTakenException;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The partition that owns each directory name, on a file system that ignores letter case. A name is
 * claimed before its directory is touched, and released after the directory is gone. Thread-safe.
 */
final class DirectoryNames {

    private final Path path;
    private final boolean ignoresCase;
    private final Map<String, PartitionName> owners = new ConcurrentHashMap<>();

    /** The directory must be locked. */
    DirectoryNames(Disk disk, Path path) throws IOException {
        this.path = path;
        this.ignoresCase =
                disk.exists(path.resolve(LogDirectory.LOCK_FILE.toUpperCase(Locale.ROOT)));
    }

    boolean ignoresCase() {
        return ignoresCase;
    }

    /** Whether the name leads to the partition's directory. */
    boolean isOf(PartitionName partition, String name) {
        return ignoresCase
                ? name.equalsIgnoreCase(partition.directoryName())
                : name.equals(partition.directoryName());
    }

    void claim(PartitionName partition) throws NameTakenException {
        PartitionName owner = ignoresCase ? owners.putIfAbsent(folded(partition), partition) : null;
        if (owner != null && !owner.equals(partition)) {
            throw new NameTakenException(partition, owner, path);
        }
    }

    /** Does nothing unless the partition is the owner. */
    void release(PartitionName partition) {
        owners.remove(folded(partition), partition);
    }

    private static String folded(PartitionName partition) {
        return partition.directoryName().toLowerCase(Locale.ROOT);
    }
}
