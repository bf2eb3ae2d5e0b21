package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.volume.FreeSpace;
import io.taffrail.broker.storage.volume.Volume;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The contents of a log directory other than replica logs: logs and parts of logs that the broker
 * has set aside instead of deleting them, and unrecognized directories. Only an operator removes
 * them. Thread-safe.
 */
public final class StrayLogs {

    private static final Logger LOG = LoggerFactory.getLogger(StrayLogs.class);
    private static final String SUFFIX = "-stray";
    private static final Pattern SET_ASIDE =
            Pattern.compile("(.+-\\d+)\\.[0-9a-f-]{36}(\\.\\d+)?" + SUFFIX);
    private static final UUID UNKNOWN_TOPIC = new UUID(0, 0);
    private static final int COPY_BYTES = 1 << 20;
    private static final long SEGMENT_BYTES = 1 << 30;

    private final Volume disk;
    private final Path path;
    private final Set<String> names = new ConcurrentSkipListSet<>();

    StrayLogs(Volume disk, Path path) {
        this.disk = disk;
        this.path = path;
    }

    void found(String name) {
        names.add(name);
        LOG.warn(
                "{} is not the log of a replica and is left untouched: see `taffrail stray list`",
                path.resolve(name));
    }

    /** The stray logs that still exist. */
    public List<StrayLog> list() {
        var strays = new ArrayList<StrayLog>();
        for (String name : names) {
            try {
                strays.add(describe(name));
            } catch (IOException removedByHand) {
                names.remove(name);
            }
        }
        return strays;
    }

    /** The size of {@link #list}, without reading the directories. */
    public int count() {
        names.removeIf(this::isGone);
        return names.size();
    }

    private boolean isGone(String name) {
        try {
            return !disk.exists(path.resolve(name));
        } catch (IOException unknown) {
            return false;
        }
    }

    /**
     * Unlists a name that a replica's log is taking, so that it cannot be removed as a stray log.
     */
    void forget(Predicate<String> isTaken) {
        names.removeIf(isTaken);
    }

    private StrayLog describe(String name) throws IOException {
        Path directory = path.resolve(name);
        long baseOffset = -1;
        long sizeBytes = 0;
        for (String file : disk.list(directory)) {
            baseOffset = baseOffset < 0 ? LogFiles.offsetOf(file, LogFiles.LOG) : baseOffset;
            sizeBytes += disk.size(directory.resolve(file));
        }
        var setAside = SET_ASIDE.matcher(name);
        return new StrayLog(
                directory,
                setAside.matches() ? PartitionName.ofDirectory(setAside.group(1)) : null,
                baseOffset,
                sizeBytes);
    }

    void adopted(StrayLog stray) {
        names.remove(String.valueOf(stray.path().getFileName()));
        LOG.info("adopted the stray log {} on request", stray.path());
    }

    /** Deletes one of {@link #list}. */
    public void remove(StrayLog stray) throws IOException {
        PartitionDirectories.delete(disk, stray.path());
        disk.syncDirectory(path);
        LOG.info("removed the stray log {} on request", stray.path());
    }

    /**
     * Renames a partition's directory.
     *
     * @param topicId null if it is not known
     */
    void setAside(PartitionName partition, @Nullable UUID topicId, String why) throws IOException {
        Path target = freePath(partition, topicId == null ? UNKNOWN_TOPIC : topicId);
        disk.rename(path.resolve(partition.directoryName()), target);
        added(target, why);
    }

    /** Copies the records that a truncation is about to remove. */
    void copyRecords(
            PartitionName partition, UUID topicId, LogView log, long fromOffset, String why)
            throws IOException {
        copy(
                partition,
                topicId,
                why,
                target -> {
                    var header = new BatchHeader();
                    long segment = fromOffset;
                    long segmentBytes = 0;
                    long next = fromOffset;
                    while (log.read(next, COPY_BYTES, log.endOffset(), true)
                                    instanceof LogSlice slice
                            && slice.file() != null) {
                        if (next == fromOffset || segmentBytes >= SEGMENT_BYTES) {
                            segment = slice.firstBatchBaseOffset();
                            segmentBytes = 0;
                        }
                        disk.space().admit(FreeSpace.Writer.REWRITE, slice.sizeInBytes());
                        ByteBuffer batches = ByteBuffer.allocate(slice.sizeInBytes());
                        slice.file().read(batches, slice.position());
                        for (int at = 0; at < slice.sizeInBytes(); at += header.sizeInBytes()) {
                            next = header.wrap(batches, at).nextOffset();
                        }
                        try (var file = disk.open(LogFiles.path(target, segment, LogFiles.LOG))) {
                            file.append(batches.flip());
                        }
                        segmentBytes += slice.sizeInBytes();
                    }
                });
    }

    /** Copies the segments of a closed log from a damaged one on, byte for byte. */
    void copySegments(PartitionName partition, UUID topicId, long fromBaseOffset, String why)
            throws IOException {
        Path source = path.resolve(partition.directoryName());
        copy(
                partition,
                topicId,
                why,
                target -> {
                    ByteBuffer bytes = ByteBuffer.allocate(COPY_BYTES);
                    for (String name : disk.list(source)) {
                        if (LogFiles.offsetOf(name, LogFiles.LOG) < fromBaseOffset) {
                            continue;
                        }
                        try (var from = disk.open(source.resolve(name));
                                var to = disk.open(target.resolve(name))) {
                            while (from.read(bytes.clear(), to.size()) > 0) {
                                disk.space().admit(FreeSpace.Writer.REWRITE, bytes.position());
                                to.append(bytes.flip());
                            }
                        }
                    }
                });
    }

    private interface Copy {
        void into(Path target) throws IOException;
    }

    private void copy(PartitionName partition, UUID topicId, String why, Copy copy)
            throws IOException {
        Path target = freePath(partition, topicId);
        try {
            PartitionMetadata.create(disk, target, topicId);
            copy.into(target);
            for (String name : disk.list(target)) {
                try (var file = disk.open(target.resolve(name))) {
                    file.sync();
                }
            }
            disk.syncDirectory(target);
        } catch (IOException e) {
            // The original is unchanged, and the caller retries.
            if (disk.exists(target)) {
                PartitionDirectories.delete(disk, target);
            }
            throw e;
        }
        added(target, why);
    }

    private Path freePath(PartitionName partition, UUID topicId) throws IOException {
        String name = PartitionDirectories.retiredName(partition, topicId);
        Path target = path.resolve(name + SUFFIX);
        for (int number = 2; disk.exists(target); number++) {
            target = path.resolve(name + "." + number + SUFFIX);
        }
        return target;
    }

    private void added(Path target, String why) throws IOException {
        disk.syncDirectory(path);
        names.add(String.valueOf(target.getFileName()));
        LOG.warn("set aside {}: {}. Adopt or remove it with `taffrail stray`", target, why);
    }
}
