package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * One offset for each partition, in a file with lines of {@code topic partition offset}. Any thread
 * may read it. Changes and writes need the lock of {@link DirectoryCheckpoints}.
 */
final class OffsetCheckpoint {

    private final Disk disk;
    private final Path file;
    private final Map<PartitionName, Long> offsets = new ConcurrentHashMap<>();

    /** Null if an offset has changed since the last write. */
    private byte @Nullable [] encoded;

    private OffsetCheckpoint(Disk disk, Path file) {
        this.disk = disk;
        this.file = file;
    }

    static OffsetCheckpoint read(Disk disk, Path file) throws IOException {
        var checkpoint = new OffsetCheckpoint(disk, file);
        for (String line : Checkpoint.read(disk, file)) {
            String[] fields = line.split(" ", -1);
            try {
                checkpoint.put(
                        new PartitionName(fields[0], Integer.parseInt(fields[1])),
                        Long.parseLong(fields[2]));
            } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
                throw new IOException(
                        file
                                + ": '"
                                + line
                                + "' is not 'topic partition offset'; delete the file to force a full scan of the logs",
                        e);
            }
        }
        return checkpoint;
    }

    long getOrDefault(PartitionName partition, long fallback) {
        return offsets.getOrDefault(partition, fallback);
    }

    Set<PartitionName> partitions() {
        return offsets.keySet();
    }

    void put(PartitionName partition, long offset) {
        if (!(offsets.get(partition) instanceof Long known) || known != offset) {
            offsets.put(partition, offset);
            encoded = null;
        }
    }

    /** Returns whether the partition had an offset. */
    boolean remove(PartitionName partition) {
        if (offsets.remove(partition) == null) {
            return false;
        }
        encoded = null;
        return true;
    }

    /** Also writes unchanged offsets, which is how an idle broker notices a failed disk. */
    void write() throws IOException {
        if (encoded == null) {
            encoded =
                    Checkpoint.encode(
                            offsets.entrySet().stream()
                                    .map(OffsetCheckpoint::line)
                                    .sorted()
                                    .toList());
        }
        Checkpoint.replace(disk, file, encoded);
    }

    private static String line(Map.Entry<PartitionName, Long> each) {
        return each.getKey().topic() + " " + each.getKey().partition() + " " + each.getValue();
    }
}
