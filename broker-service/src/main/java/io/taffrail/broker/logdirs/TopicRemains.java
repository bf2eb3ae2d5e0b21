package io.taffrail.broker.logdirs;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.compact.NewSegment;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.broker.storage.directory.StrayLog;
import io.taffrail.broker.storage.journal.Journal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The places other than its replicas' segments in which a broker can have a topic's records. Reads
 * the disks, so do not use it on a partition's loop.
 */
public final class TopicRemains {

    /** Files that the broker is about to delete, which needs no explanation. */
    public static final String BEING_DELETED = "";

    private final LogDirs dirs;

    TopicRemains(LogDirs dirs) {
        this.dirs = dirs;
    }

    /**
     * Describes such a file and its remedy, apart from the journals. If there is none, their
     * deletion is durable.
     *
     * @param isReplica whether this broker has a replica of that partition
     */
    public @Nullable String find(UUID topicId, String topic, IntPredicate isReplica) {
        if (!dirs.unopened().isEmpty()) {
            return failed(dirs.unopened().keySet());
        }
        for (LogDirectory directory : dirs.directories()) {
            if (directory.isOffline()) {
                return failed(directory.path());
            }
            for (StrayLog stray : directory.strays().list()) {
                if (stray.mayHaveRecordsOf(topic)) {
                    return "%s can have the records: %s"
                            .formatted(
                                    stray.path(),
                                    stray.isLog()
                                            ? "adopt or remove it with `taffrail stray`"
                                            : "delete that directory");
                }
            }
            try {
                if (hasDeletedFiles(directory, topicId, topic, isReplica)) {
                    return BEING_DELETED;
                }
            } catch (IOException e) {
                // Also if a directory was removed meanwhile. The next check repeats it.
                return "%s cannot be checked: %s".formatted(directory.path(), e.getMessage());
            }
        }
        return null;
    }

    private static String failed(Object directories) {
        return "log directory %s has failed, and can have the records: restart the broker when the disk is repaired, or without that directory when the disk is destroyed"
                .formatted(directories);
    }

    private static boolean hasDeletedFiles(
            LogDirectory directory, UUID topicId, String topic, IntPredicate isReplica)
            throws IOException {
        for (String name : directory.volume().list(directory.path())) {
            if (PartitionName.ofDirectory(name) instanceof PartitionName log
                    && log.topic().equals(topic)) {
                UUID owner = directory.topicId(log);
                Path path = directory.path().resolve(name);
                if (owner == null || owner.equals(topicId)) {
                    List<String> files = directory.volume().list(path);
                    if (isReplica.test(log.partition())
                            ? files.stream().anyMatch(TopicRemains::isObsolete)
                            : !files.isEmpty()) {
                        return true;
                    }
                    directory.volume().syncDirectory(path);
                }
            } else if (name.contains(topicId.toString())
                    && !directory.volume().list(directory.path().resolve(name)).isEmpty()) {
                return true;
            }
        }
        directory.volume().syncDirectory(directory.path());
        return false;
    }

    private static boolean isObsolete(String file) {
        return file.endsWith(LogFiles.DELETED)
                || file.endsWith(LogFiles.COVERING)
                || file.endsWith(NewSegment.OF_REPAIR);
    }

    /**
     * Requests the erasure of all current frames of the journals.
     *
     * @return whether {@link LogDirStore#eraseDeleted} has done that
     */
    public BooleanSupplier eraseJournals() {
        List<BooleanSupplier> each =
                dirs.directories().stream()
                        .map(LogDirectory::journal)
                        .map(TopicRemains::erase)
                        .toList();
        return () -> each.stream().allMatch(BooleanSupplier::getAsBoolean);
    }

    private static BooleanSupplier erase(Journal journal) {
        long sequence = journal.requestErasure();
        return () -> journal.isErasedBefore(sequence);
    }
}
