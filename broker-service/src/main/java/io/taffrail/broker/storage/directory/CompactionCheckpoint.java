package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.read.Compacted;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The compaction progress of a directory's logs ({@code compaction-checkpoint}): lines of topic,
 * partition, clean offset, time and bytes saved.
 *
 * <p>Crash safety: see {@link Checkpoint}. An outdated file is safe; compaction only reads more.
 */
final class CompactionCheckpoint {

    private static final Logger LOG = LoggerFactory.getLogger(CompactionCheckpoint.class);
    private static final String FILE = "compaction-checkpoint";

    private final Disk disk;
    private final Path file;
    private final Map<PartitionName, Compacted> logs = new ConcurrentHashMap<>();
    private volatile boolean isDirty;

    private CompactionCheckpoint(Disk disk, Path file) {
        this.disk = disk;
        this.file = file;
    }

    static CompactionCheckpoint read(Disk disk, Path directory) {
        var checkpoint = new CompactionCheckpoint(disk, directory.resolve(FILE));
        try {
            for (String line : Checkpoint.read(disk, checkpoint.file)) {
                String[] fields = line.split(" ", -1);
                checkpoint.logs.put(
                        new PartitionName(fields[0], Integer.parseInt(fields[1])),
                        new Compacted(
                                Long.parseLong(fields[2]),
                                Long.parseLong(fields[3]),
                                Long.parseLong(fields[4])));
            }
        } catch (IOException | NumberFormatException | ArrayIndexOutOfBoundsException e) {
            LOG.warn(
                    "{} cannot be read, so logs are compacted from their start",
                    checkpoint.file,
                    e);
            checkpoint.logs.clear();
        }
        return checkpoint;
    }

    Compacted of(PartitionName partition) {
        return logs.getOrDefault(partition, Compacted.NEVER);
    }

    void note(PartitionName partition, Compacted compacted) {
        if (compacted != Compacted.NEVER && !compacted.equals(logs.put(partition, compacted))) {
            isDirty = true;
        }
    }

    /** Lowers the clean offset before the log is truncated there. Durable on return. */
    void lower(PartitionName partition, long offset) throws IOException {
        Compacted before = of(partition);
        if (offset < before.cleanOffset()) {
            logs.put(partition, before.truncatedTo(offset));
            isDirty = true;
        }
        // Write even if the offset is unchanged: an earlier attempt may have updated only the
        // memory.
        write();
    }

    void forget(PartitionName partition) {
        isDirty |= logs.remove(partition) != null;
    }

    void write() throws IOException {
        if (isDirty) {
            Checkpoint.write(disk, file, lines());
            isDirty = false;
        }
    }

    private List<String> lines() {
        return logs.entrySet().stream().map(CompactionCheckpoint::line).sorted().toList();
    }

    private static String line(Map.Entry<PartitionName, Compacted> each) {
        PartitionName name = each.getKey();
        Compacted compacted = each.getValue();
        return "%s %d %d %d %d"
                .formatted(
                        name.topic(),
                        name.partition(),
                        compacted.cleanOffset(),
                        compacted.endedMs(),
                        compacted.savedBytes());
    }
}
