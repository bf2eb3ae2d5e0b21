package io.taffrail.broker.recovery;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.metadata.LogReport.Condition;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.RecoveryImage.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The {@code broker-checkpoint} file: the state of this run that the next start needs, identical in
 * every log directory. See {@code docs/formats/log-directory.md} for the format and {@link
 * Checkpoint} for crash safety.
 *
 * @param incarnations the latest processes that used the directory, oldest first
 * @param stopping the incarnations that have requested a controlled shutdown
 * @param absent the broker's directories that could not be opened in this run
 * @param topics the IDs of the topics in the offset checkpoints, which identify topics only by name
 * @param unsynced topics whose records were acknowledged without a sync in this run
 */
record BrokerCheckpoint(
        List<UUID> incarnations,
        Set<UUID> stopping,
        Set<UUID> absent,
        Seen seen,
        Set<UUID> topics,
        Set<UUID> unsynced,
        Map<Key, Doubt> doubts) {

    private static final String FILE = "broker-checkpoint";

    /** Metadata values that only increase. */
    record Seen(long index, long nodeEpoch, long nextProducerId, long timeMs) {

        static Seen of(MetadataImage image, int nodeId) {
            NodeImage node = image.node(nodeId);
            return new Seen(
                    image.appliedIndex(),
                    node == null ? -1 : node.epoch(),
                    image.nextProducerId(),
                    image.recovery().times().lastMs());
        }

        boolean isMissingFrom(MetadataImage image, int nodeId) {
            Seen other = of(image, nodeId);

            // An operator may have unregistered the node.
            return image.recovery().times().lacks(timeMs)
                    || nextProducerId > other.nextProducerId
                    || (other.nodeEpoch >= 0 && nodeEpoch > other.nodeEpoch);
        }
    }

    /** Null if the directory has none. */
    static @Nullable BrokerCheckpoint read(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        var incarnations = new ArrayList<UUID>();
        var stopping = new HashSet<UUID>();
        var absent = new HashSet<UUID>();
        var topics = new HashSet<UUID>();
        var unsynced = new HashSet<UUID>();
        var doubts = new HashMap<Key, Doubt>();
        Seen seen = null;
        for (String line : Checkpoint.read(disk, file)) {
            String[] fields = line.split(" ", -1);
            try {
                switch (fields[0]) {
                    case "incarnation" -> incarnations.add(UUID.fromString(fields[1]));
                    case "stopping" -> stopping.add(UUID.fromString(fields[1]));
                    case "absent" -> absent.add(UUID.fromString(fields[1]));
                    case "topic" -> topics.add(UUID.fromString(fields[1]));
                    case "unsynced" -> unsynced.add(UUID.fromString(fields[1]));
                    case "metadata" ->
                            seen =
                                    new Seen(
                                            Long.parseLong(fields[1]),
                                            Long.parseLong(fields[2]),
                                            Long.parseLong(fields[3]),
                                            Long.parseLong(fields[4]));
                    case "doubt" ->
                            doubts.put(
                                    new Key(
                                            UUID.fromString(fields[1]),
                                            Integer.parseInt(fields[2])),
                                    new Doubt(
                                            Condition.valueOf(fields[3]),
                                            Long.parseLong(fields[4])));
                    default -> throw new IllegalArgumentException("unknown line type");
                }
            } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
                throw new IOException(file + " has the invalid line '" + line + "'", e);
            }
        }
        return seen == null
                ? null
                : new BrokerCheckpoint(
                        incarnations, stopping, absent, seen, topics, unsynced, doubts);
    }

    void write(Disk disk, Path directory) throws IOException {
        var lines = new ArrayList<String>();
        lines.add(
                "metadata "
                        + seen.index
                        + " "
                        + seen.nodeEpoch
                        + " "
                        + seen.nextProducerId
                        + " "
                        + seen.timeMs);
        incarnations.forEach(id -> lines.add("incarnation " + id));
        new TreeSet<>(stopping).forEach(id -> lines.add("stopping " + id));
        new TreeSet<>(absent).forEach(id -> lines.add("absent " + id));
        new TreeSet<>(topics).forEach(id -> lines.add("topic " + id));
        new TreeSet<>(unsynced).forEach(id -> lines.add("unsynced " + id));
        new TreeMap<>(doubts)
                .forEach((key, doubt) ->
                        lines.add(
                                "doubt "
                                        + key.topicId()
                                        + " "
                                        + key.partition()
                                        + " "
                                        + doubt.condition()
                                        + " "
                                        + doubt.committedEnd()));
        Checkpoint.write(disk, directory.resolve(FILE), lines);
    }

    /**
     * An empty file shows that the broker could not write the checkpoint, which a missing file
     * would not.
     */
    static void blank(Disk disk, Path directory) throws IOException {
        try (var file = disk.open(directory.resolve(FILE))) {
            file.truncate(0);
            file.sync();
        }
        disk.syncDirectory(directory);
    }

    static boolean isBlank(Disk disk, Path directory) throws IOException {
        return disk.exists(directory.resolve(FILE)) && disk.size(directory.resolve(FILE)) == 0;
    }
}
