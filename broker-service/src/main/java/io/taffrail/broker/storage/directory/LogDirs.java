package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All log directories of a broker. A directory that cannot be opened or fails later is excluded,
 * and the broker serves the others. Thread-safe.
 */
public final class LogDirs {

    private final List<LogDirectory> directories;
    private final Map<Path, IOException> unopened;

    private LogDirs(List<LogDirectory> directories, Map<Path, IOException> unopened) {
        this.directories = directories;
        this.unopened = unopened;
    }

    /**
     * @param ids supplies the IDs of new directories
     * @param onOffline called once for each directory that fails after it was opened
     * @throws IOException if no directory can be opened
     */
    public static LogDirs open(
            Disk disk,
            List<Path> paths,
            int nodeId,
            String clusterId,
            Supplier<UUID> ids,
            Consumer<LogDirectory> onOffline)
            throws IOException {
        return open(
                disk,
                paths,
                nodeId,
                clusterId,
                ids,
                onOffline,
                Journal.Size.DEFAULT,
                VolumeLimits.none());
    }

    /** Opens the directories with explicit limits and journal size. */
    public static LogDirs open(
            Disk disk,
            List<Path> paths,
            int nodeId,
            String clusterId,
            Supplier<UUID> ids,
            Consumer<LogDirectory> onOffline,
            Journal.Size journalSize,
            VolumeLimits limits)
            throws IOException {
        var directories = new ArrayList<LogDirectory>(paths.size());
        var unopened = new LinkedHashMap<Path, IOException>();
        for (Path path : paths) {
            try {
                LogDirectory opened =
                        LogDirectory.open(
                                disk, path, nodeId, clusterId, ids, onOffline, journalSize, limits);
                directories.forEach(earlier -> opened.volume().shareSpaceWith(earlier.volume()));
                directories.add(opened);
            } catch (IOException e) {
                unopened.put(path, e);
            }
        }
        if (directories.isEmpty()) {
            var none =
                    new IOException(
                            "no log directory can be used: "
                                    + unopened.values().stream()
                                            .map(IOException::getMessage)
                                            .collect(Collectors.joining("; ")));
            unopened.values().forEach(none::addSuppressed);
            throw none;
        }
        return new LogDirs(List.copyOf(directories), unopened);
    }

    /** The directories that were opened, even if they have failed since. */
    public List<LogDirectory> directories() {
        return directories;
    }

    /** The directories that could not be opened, and why. */
    public Map<Path, IOException> unopened() {
        return Map.copyOf(unopened);
    }

    /** The directory that holds the partition, even if offline; null if there is none. */
    public @Nullable LogDirectory holderOf(PartitionName partition) {
        for (LogDirectory directory : directories) {
            if (directory.holds(partition)) {
                return directory;
            }
        }
        return null;
    }

    /**
     * The directory for a new partition: the one with free space and the fewest partitions; null if
     * all have failed.
     */
    public @Nullable LogDirectory leastUsed() {
        return leastUsed(List.of());
    }

    /**
     * @param chosen has a directory once for each log that is about to be created there
     */
    public @Nullable LogDirectory leastUsed(List<LogDirectory> chosen) {
        return directories.stream()
                .filter(directory -> !directory.isOffline())
                .min(
                        Comparator.comparing((LogDirectory each) -> each.volume().space().isLow())
                                .thenComparingInt(each ->
                                        each.partitionCount()
                                                + Collections.frequency(chosen, each)))
                .orElse(null);
    }

    /** Closes every directory, even if closing another one fails. */
    public void close(ToLongFunction<PartitionName> highWatermarkOf) throws IOException {
        IOException first = null;
        for (LogDirectory directory : directories) {
            try {
                directory.close(highWatermarkOf);
            } catch (IOException e) {
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
