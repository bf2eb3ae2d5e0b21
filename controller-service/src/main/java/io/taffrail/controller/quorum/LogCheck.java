package io.taffrail.controller.quorum;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.io.CorruptedFileException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the log files before Ratis opens them. Ratis tolerates a partial last entry only if the
 * file ends with it. After a power loss, zeros follow the partial entry, and Ratis would treat the
 * whole log as corrupt. Ratis also mistakes an emptied or missing last file for a shorter log.
 */
final class LogCheck {

    private static final Logger LOG = LoggerFactory.getLogger(LogCheck.class);

    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+).*");
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.\\d+_(\\d+)");
    private static final Pattern MEMBERS = Pattern.compile("raft-meta\\.conf");

    private final Path directory;

    /**
     * @param directory the Ratis storage directory, with one subdirectory per log
     */
    LogCheck(Path directory) {
        this.directory = directory;
    }

    /**
     * Truncates a torn write, which was not synced before a power loss and so never acknowledged.
     *
     * @throws CorruptedFileException for any other damage, with the file and position
     */
    void repair() throws IOException {
        long snapshotIndex =
                files(SNAPSHOT).stream().mapToLong(path -> index(SNAPSHOT, path)).max().orElse(-1);
        long lastIndex = snapshotIndex;
        for (Path path : files(SEGMENT)) {
            LogFile file = LogFile.of(Files.readAllBytes(path));
            if (file.isTorn() && isActiveSegment(path)) {
                truncate(path, file.validBytes());
                LOG.warn(
                        "{} ended with a write that was not synced when this controller stopped: truncated it at byte {}",
                        path,
                        file.validBytes());
            } else if (!file.isValid()) {
                throw new CorruptedFileException(
                        path.toFile(),
                        "the data at byte %d is not an entry with a valid checksum"
                                .formatted(file.validBytes()));
            }
            long firstIndex = index(SEGMENT, path);
            if (file.entries() == 0 && firstIndex <= snapshotIndex) {
                throw new CorruptedFileException(
                        path.toFile(),
                        "it is empty, but had at least the entries %d to %d"
                                .formatted(firstIndex, snapshotIndex));
            }
            lastIndex = Math.max(lastIndex, firstIndex + file.entries() - 1);
        }
        requireAppliedEntry(lastIndex);
    }

    /**
     * Every leader begins its term with an entry that lists the members. Ratis copies that entry to
     * {@code raft-meta.conf} when it applies it, which is after it was synced to this log. Only a
     * follower that stopped while it received a snapshot can have it earlier, and joins again.
     */
    private void requireAppliedEntry(long lastIndex) throws IOException {
        for (Path path : files(MEMBERS)) {
            long appliedIndex = appliedIndex(path);
            if (lastIndex < appliedIndex) {
                throw new CorruptedFileException(
                        requireNonNull(path.getParent()).toFile(),
                        "entry %d was applied, but the log ends at %d: its last file is truncated or missing"
                                .formatted(appliedIndex, lastIndex));
            }
        }
    }

    private static long appliedIndex(Path members) throws IOException {
        try {
            return LogEntryProto.parseFrom(Files.readAllBytes(members)).getIndex();
        } catch (InvalidProtocolBufferException e) {
            // Ratis ignores such a file too, and reads the members from the log.
            return -1;
        }
    }

    private static long index(Pattern name, Path path) {
        return Long.parseLong(name.matcher(path.getFileName().toString()).replaceFirst("$1"));
    }

    private List<Path> files(Pattern name) throws IOException {
        try (Stream<Path> all = Files.find(directory, 3, (path, _) -> isLogFile(path, name))) {
            return all.sorted().toList();
        }
    }

    private boolean isLogFile(Path path, Pattern name) {
        Path relative = directory.relativize(path);
        return relative.getNameCount() == 3
                && !relative.startsWith(JoinMarker.DAMAGED)
                && name.matcher(path.getFileName().toString()).matches();
    }

    /** The other segments were synced when they were closed. */
    private static boolean isActiveSegment(Path path) {
        return path.getFileName().toString().startsWith("log_inprogress_");
    }

    private static void truncate(Path path, int bytes) throws IOException {
        try (var channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
            channel.truncate(bytes);
            channel.force(true);
        }
    }
}
